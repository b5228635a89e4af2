"""Lets a task write below its working folder as at home, and notes how each file relates to the requester's."""

import contextlib
import errno
import functools
import os
import pickle
import sys
from typing import Any

from . import capturing
from .loading import FUNCTION

# The task has made the file without regard to an earlier one.
ANEW = "anew"
# The file has only what the task has added to it.
APPENDED = "appended"
# The task has changed a file that it found.
UPDATED = "updated"
# The task may have meant to read or extend a file that it did not have.
UNSEEN = "unseen"
# In an empty stand-in for one of the requester's folders, so that no library takes it for an empty data set.
MARKER = ".conun-unsent"
IS_SANDBOX = sys.platform == "wasi"
# In the sandbox with files=, the working folder is the root, where these names are taken.
SYSTEM_FOLDERS = "out/", "tmp/"
# The sandbox would make any other folder of its root in /out.
ROOT_FOLDERS = "", "data", "dev", "out", "tmp", "usr"


class Writes:
    """One object serves all tasks of a process."""

    def __init__(self) -> None:
        self._folder: str | None = None
        self._manners: dict[str, str] = {}
        # The missing files that the task has tried to read.
        self._sought: set[str] = set()
        self._stand_ins: list[str] = []
        self._home: str | None = None
        self._own: set[str] = set()

    def watch(self) -> None:
        if self._folder is not None:
            return
        if IS_SANDBOX and set(os.listdir("/data")) <= {FUNCTION}:
            os.chdir("/out")
        self._folder = os.path.join(os.getcwd(), "")
        handlers = {
            "open": self._opens,
            "os.rename": self._renames,
            "os.remove": self._removes,
            "os.mkdir": self._makes_folder,
            "os.listdir": self._lists,
            "os.scandir": self._lists,
        }

        def hook(event: str, arguments: tuple[Any, ...]) -> None:
            if event in handlers:
                handlers[event](*arguments)  # type: ignore[operator]

        sys.addaudithook(hook)
        self._watch_tests()

    def start(self, own: set[str]) -> None:
        """Reads the rest of the task's input, which named_folders.py has written. own: the requester's modules."""
        self._own = own - {"conun"}
        rest = sys.stdin.buffer.read()
        folders, self._home = pickle.loads(rest) if rest else ({}, None)
        for name, has_content in folders.items():
            if self._folder == "/" and f"{name}/".startswith(SYSTEM_FOLDERS):
                continue
            with contextlib.suppress(OSError):
                os.mkdir(path := f"{self._folder}{name}")
                self._stand_ins.append(path)
                if has_content:
                    os.close(os.open(f"{path}/{MARKER}", os.O_CREAT | os.O_WRONLY))

    def finish(self) -> None:
        for path in reversed(self._stand_ins):
            remove_marker(path)
            with contextlib.suppress(OSError):
                os.rmdir(path)
        manners = {name: one for name, one in self._manners.items() if os.path.isfile(f"{self._folder}{name}")}
        if manners:
            capturing.messages.add("written", "", manners)
        self._stand_ins, self._sought, self._manners = [], set(), {}

    def _name_of(self, path: Any) -> str | None:
        """None outside the working folder."""
        whole = "" if path is None or isinstance(path, int) else os.path.abspath(os.fsdecode(path))
        return whole[len(self._folder) :] if self._folder and whole.startswith(self._folder) else None

    def _require_returnable(self, path: Any) -> None:
        """These paths can be written, but would not come back to their place."""
        given = "" if isinstance(path, int) else os.path.normpath(os.fsdecode(path))
        if self._home and f"{given}/".startswith(f"{self._home}/"):
            advice = "Give the path relative to your working folder"
        elif not IS_SANDBOX:
            return
        elif given.startswith("../") or (
            self._folder != "/" and os.path.isabs(given) and given.split("/")[1] not in ROOT_FOLDERS
        ):
            advice = "A task can write only below its working folder and in /tmp"
        elif self._folder == "/" and given.startswith(SYSTEM_FOLDERS):
            advice = "With files=, the sandbox reserves this folder's name: choose another, or use native=True"
        else:
            return
        raise OSError(errno.EROFS, advice, given)

    def _opens(self, path: Any, _mode: Any, flags: int) -> None:
        if flags & os.O_CREAT:
            self._require_returnable(path)
        name = self._name_of(path)
        if name is None:
            return
        only_appends = flags & os.O_APPEND and flags & os.O_WRONLY
        if not os.path.lexists(path):
            self._creates(name, flags, APPENDED if only_appends else ANEW if flags & os.O_TRUNC else UNSEEN)
        elif flags & os.O_TRUNC:
            self._replaces(name)
        elif self._manners.get(name) == APPENDED and not only_appends:
            self._sought.add(name)
            self._manners[name] = UNSEEN
        elif flags & (os.O_WRONLY | os.O_RDWR):
            self._manners.setdefault(name, UPDATED)

    def _creates(self, name: str, flags: int, manner: str) -> None:
        if flags & os.O_CREAT:
            self._make_parent(name)
            self._manners[name] = UNSEEN if name in self._sought else manner
        else:
            self._sought.add(name)

    def _replaces(self, name: str) -> None:
        if self._manners.get(name) in (APPENDED, UNSEEN) and name not in self._sought:
            self._manners[name] = ANEW
        self._manners.setdefault(name, UPDATED)

    def _removes(self, path: Any, *_: Any) -> None:
        if (name := self._name_of(path)) and not os.path.lexists(path):
            self._sought.add(name)

    def _watch_tests(self) -> None:
        """`exists` and its like have no audit event. Libraries test for a file also before they replace it."""
        stat = os.stat

        @functools.wraps(stat)
        def watched(path: Any, **options: Any) -> os.stat_result:
            try:
                return stat(path, **options)
            except FileNotFoundError:
                if (name := self._name_of(path)) and is_called_by(self._own):
                    self._sought.add(name)
                raise

        for functions in os.supports_dir_fd, os.supports_fd, os.supports_follow_symlinks:
            if stat in functions:
                functions.add(watched)
        os.stat = watched

    def _make_parent(self, name: str) -> None:
        """The requester may have that folder under a name that the function computes."""
        missing, parent = [], os.path.dirname(name)
        while parent and not os.path.lexists(f"{self._folder}{parent}"):
            missing.append(f"{self._folder}{parent}")
            parent = os.path.dirname(parent)
        for path in reversed(missing):
            with contextlib.suppress(OSError):
                os.mkdir(path)

    def _renames(self, _source: Any, target: Any, *_: Any) -> None:
        self._require_returnable(target)
        if (name := self._name_of(target)) and os.path.lexists(target):
            self._replaces(name)
        elif name:
            self._creates(name, os.O_CREAT, ANEW)

    def _makes_folder(self, path: Any, *_: Any) -> None:
        """A task that makes the folder itself may also list what it has written there."""
        self._require_returnable(path)
        if self._stand_ins and self._name_of(path):
            remove_marker(os.fsdecode(path))

    def _lists(self, path: Any) -> None:
        if self._stand_ins and self._name_of(path or ".") and os.path.exists(f"{os.fsdecode(path or '.')}/{MARKER}"):
            raise FileNotFoundError(errno.ENOENT, "The files of this folder were not sent", path)


def is_called_by(own: set[str]) -> bool:
    """Whether the requester's code has called `os.stat`, itself or through the modules for paths."""
    frame: Any = sys._getframe(2)
    while frame:
        package = str(frame.f_globals.get("__name__")).partition(".")[0]
        if package not in ("genericpath", "pathlib"):
            # A function that was sent by value has no module.
            return package in own or "__spec__" not in frame.f_globals
        frame = frame.f_back
    return False


def remove_marker(folder: str) -> None:
    with contextlib.suppress(OSError):
        os.unlink(f"{folder}/{MARKER}")


writes = Writes()
