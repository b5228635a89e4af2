"""Puts the files that a task of a pool has written where they would be after a local run, and loses no version."""

import dataclasses
import filecmp
import functools
import os
import re
import shutil
import tempfile
import threading
import time
from collections.abc import Callable, Collection
from pathlib import Path

from .remote.writing import ANEW, APPENDED, UNSEEN, UPDATED
from .request import VERSION_HISTORY
from .stamps import Stamp, stamp_of

# In the working folder. It has the versions that were replaced, and those that could not be placed.
KEPT = ".conun-kept"
CACHE = re.compile(
    r"(?i)(^|/)(__pycache__|\.(cache|ipynb_checkpoints|nv|snakemake|\w+_cache|DS_Store|conun-[^/]*))(/|$)"
)
# With the other spellings that Windows accepts.
HISTORY = re.compile(rf"(?i)(^|/)({VERSION_HISTORY}|git~1)[. ]*(/|$)")
# What other programs load without being asked: a worker must not choose to add or change it.
LOADED = re.compile(r"(?i)(\.(pyc?|pyd|so|smk)|snakefile|environment\.ya?ml)$|^\.|(^|/)(profiles|site-packages)/")
# The manner of a file that another process, a compiled library or a stopped task has written.
UNKNOWN = "unknown"
# Pictures, arrays and saved models, which programs do not extend.
WRITTEN_WHOLE = ".pdf", ".png", ".jpg", ".jpeg", ".svg", ".npy", ".npz", ".pt", ".pth", ".safetensors", ".rds"
# A smaller difference between a file system's clock and ours is only its tick.
MIN_CLOCK_OFFSET_NS = 50_000_000
MAX_REPORTED = 5

_placing = threading.RLock()
# The files that this process has placed, as it has left them.
_placed: dict[Path, Stamp] = {}


class Obstacle(Exception):
    """Says why a file cannot have its place."""


@dataclasses.dataclass(frozen=True)
class Origin:
    """Where and when a task was asked for. Without `may_change`, it was earlier, at an unknown time."""

    folder: Path
    time_ns: int
    may_change: bool = True

    @staticmethod
    def now(may_change: bool = True) -> Origin:
        try:
            folder = Path.cwd()
        except FileNotFoundError:  # Only a task that writes files needs it.
            folder = Path()
        return Origin(folder, time.time_ns(), may_change)


@dataclasses.dataclass(frozen=True)
class Returned:
    """A task's files, which lie in `source` as they did in `base` (a path from the working folder)."""

    source: Path
    # By a file's path from the working folder: how it was written, as in remote/writing.py, or UNKNOWN.
    manner_of: Callable[[str], str]
    # The paths, or their beginnings, that the user's code has in writing.
    named: Collection[str] = ()
    base: str = "."


def is_cache(name: str) -> bool:
    return CACHE.search(name) is not None


class Placer:
    """For one job or workflow. on_kept: hears once that replaced versions are kept."""

    def __init__(self, on_kept: Callable[[str], None]) -> None:
        self._on_kept = functools.cache(on_kept)
        self._name = f"{time.strftime('%Y-%m-%d_%H-%M-%S')}_{os.urandom(2).hex()}"
        # How many versions of each name are kept.
        self._versions: dict[str, int] = {}

    def place(self, returned: Returned, origin: Origin) -> str | None:
        """Moves all files out of their source. Returns the error message for those that did not get their place."""
        problems = []
        for path in sorted(returned.source.rglob("*")):
            in_task = origin.folder / returned.base / path.relative_to(returned.source)
            name = Path(os.path.relpath(in_task, origin.folder)).as_posix()
            if is_cache(name):
                continue
            with _placing:
                try:
                    self._place(path, name, returned, origin)
                except (Obstacle, OSError) as error:
                    if path.is_file():
                        problems.append(f"{name!r}: {error}. {self._rescue(path, name, origin)}")
        if not problems:
            return None
        more = [f"and {len(problems) - MAX_REPORTED} more, in the same folder"] if len(problems) > MAX_REPORTED else []
        return "\n  ".join(["The task wrote files that cannot be put in their place:", *problems[:MAX_REPORTED], *more])

    def set_aside(self, file: Path, name: str, origin: Origin) -> None:
        """Makes room for a task's version of this file."""
        with _placing:
            self._keep(file, f"replaced/{name}", origin)
        self._on_kept(f"The earlier versions of files that tasks replace are kept in {Path(KEPT, self._name)}.")

    def _place(self, source: Path, name: str, returned: Returned, origin: Origin) -> None:
        target = target_of(name, returned, origin)
        if source.is_dir():
            target.mkdir(parents=True, exist_ok=True)
            return
        manner = returned.manner_of(name)
        if manner == UNKNOWN:
            manner = ANEW if name.lower().endswith(WRITTEN_WHOLE) else UNSEEN
        if not os.path.lexists(target):
            move_whole(source, target)
        elif not target.is_file():
            raise Obstacle("a folder or a special file has that name")
        elif manner == APPENDED:
            append(source, target, origin)
        elif filecmp.cmp(source, target, shallow=False) or (manner == UNSEEN and not source.stat().st_size):
            return
        else:
            require_replaceable(target, manner, origin)
            shutil.copymode(target, source)
            move_whole(source, target, lambda: self.set_aside(target, name, origin))
        _placed[target] = stamp_of(target)

    def _rescue(self, file: Path, name: str, origin: Origin) -> str:
        try:
            return f"The task's version is {self._keep(file, f'unplaced/{name}', origin)}"
        except OSError:
            folder = tempfile.mkdtemp(prefix="conun-unplaced-")
            return f"The task's version is {shutil.move(file, folder)}"

    def _keep(self, file: Path, name: str, origin: Origin) -> Path:
        """No part of the new path leaves the folder or makes a repository."""
        path = Path(*(f"_{part}_" if part in ("", "..") or HISTORY.search(part) else part for part in name.split("/")))
        number = self._versions[str(path).lower()] = self._versions.get(str(path).lower(), 0) + 1
        kept = Path(KEPT, self._name, path if number == 1 else f"{path}.~{number}~")
        (origin.folder / kept).parent.mkdir(parents=True, exist_ok=True)
        (origin.folder / KEPT / ".gitignore").write_text("*\n")
        shutil.move(file, origin.folder / kept)
        return kept


def target_of(name: str, returned: Returned, origin: Origin) -> Path:
    """With all links resolved."""
    folder, target = origin.folder.resolve(), Path(os.path.realpath(origin.folder / name))
    if not target.is_relative_to(folder):
        raise Obstacle("its place is outside the working folder")
    inner = target.relative_to(folder).as_posix()
    if HISTORY.search(inner) or HISTORY.search(name):
        raise Obstacle("its place is in version history")
    if LOADED.search(inner) and not any(name.startswith(one) and LOADED.search(one) for one in named_in(returned)):
        raise Obstacle("other programs may load such a file, and your code does not spell out its name")
    return target


def named_in(returned: Returned) -> list[str]:
    return [path for text in returned.named if (path := text.removeprefix("./")).strip("./")]


def require_replaceable(target: Path, manner: str, origin: Origin) -> None:
    is_from_task = _placed.get(target) == stamp_of(target)
    is_changed = has_changed(target, origin)
    if not origin.may_change and not (is_changed and is_from_task):
        raise Obstacle("your file differs, and may be newer than the job")
    if is_changed and not is_from_task:
        raise Obstacle("it has changed on this machine since the task was submitted")
    if manner == UPDATED and is_changed:
        raise Obstacle("another task has changed it too; give each task a file of its own")
    if manner == UNSEEN:
        advice = "give each task a file of its own, and remove or send those of earlier runs"
        raise Obstacle(f"the task may have meant to read or extend the existing file, and did not get it; {advice}")


def has_changed(target: Path, origin: Origin) -> bool:
    """A file server may have another time than this machine."""
    with tempfile.TemporaryFile(dir=target.parent, prefix=".conun-") as probe:
        offset = os.fstat(probe.fileno()).st_mtime_ns - time.time_ns()
    status = target.stat()
    changed = max(status.st_ctime_ns, status.st_mtime_ns if os.name == "nt" else 0)
    return changed - (offset if abs(offset) > MIN_CLOCK_OFFSET_NS else 0) > origin.time_ns


def append(source: Path, target: Path, origin: Origin) -> None:
    if not origin.may_change and not has_changed(target, origin):
        raise Obstacle("your file may already have what the task appended")
    with source.open("rb") as added, target.open("a+b") as file:
        file.seek(0)
        if target.suffix in (".csv", ".tsv") and added.readline() == file.readline() and added.read(1):
            raise Obstacle("appending would repeat the table's header; return the rows, and write them yourself")
        added.seek(0)
        shutil.copyfileobj(added, file)


def move_whole(source: Path, target: Path, make_room: Callable[[], None] = lambda: None) -> None:
    """The name never stands for a part of the file, also if the source is on another disk."""
    target.parent.mkdir(parents=True, exist_ok=True)
    draft = target.with_name(f".conun-{os.urandom(8).hex()}.partial")
    try:
        try:
            os.link(source, draft)
        except OSError:
            shutil.copy(source, draft)
        make_room()
        draft.replace(target)
    finally:
        draft.unlink(missing_ok=True)
    source.unlink()
