"""Takes the files that a map's tasks have written from the command, and places them as their results are given."""

import dataclasses
import shutil
import tempfile
import time
import weakref
from collections.abc import Callable, Collection
from pathlib import Path
from typing import Any

from .errors import FilesNotPlaced, TaskFailed
from .placing import UNKNOWN, Origin, Placer, Returned, is_cache
from .receiving import as_text
from .remote.writing import ANEW, APPENDED, UNSEEN, UPDATED

FROM_STRANGER = (
    "Only tasks of your own jobs in a pool or a trusted lab can write to your folder. Return the data from the "
    "function, such as the file's bytes, and write it yourself. Make temporary files with the module tempfile, "
    'or choose workers that you trust with pool="NAME".'
)


def stranger_wrote(name: str) -> str:
    return f"The function wrote the file {name[:200]!r}. {FROM_STRANGER}"


def require_no_files(trial: dict[str, Any]) -> None:
    """Stops a job before payment. trial: the command's event."""
    for index, name in trial.get("unsaved", ()):
        if not is_cache(name):
            raise TaskFailed(index, f"{stranger_wrote(name)} No budget was used.")


class WrittenFiles:
    """For one run. named: the function's strings. origin_of: for an executor."""

    def __init__(
        self,
        named: Collection[str],
        origin_of: Callable[[int], Origin | None] | None,
        note: Callable[[str], None],
    ) -> None:
        # The local files that the command has sent for `files=`, by their paths below /data.
        self.sent: dict[str, str] = {}
        self._named, self._origin_of, self._placer = named, origin_of, Placer(note)
        # By task: the field `files` of its result until that is placed, and then its origin for a correction.
        self._waiting: dict[int, dict[str, Any]] = {}
        self._given: dict[int, tuple[str, Origin]] = {}

    def begin(self, is_new_job: bool) -> None:
        self._origin = Origin.now(may_change=is_new_job)
        # Unlike the command's own folder, it lasts until the last result is read.
        folder = tempfile.mkdtemp(prefix="conun-files-")
        weakref.finalize(self, shutil.rmtree, folder, ignore_errors=True)
        self.flag = f"--save-files={folder}"

    def add(self, index: int, files: dict[str, Any] | None) -> bool:
        """Returns whether they correct files that have been placed."""
        self._waiting.pop(index, None)
        if not files or (index in self._given and self._given[index][0] == files["digest"]):
            return False
        self._waiting[index] = files
        return index in self._given

    def place(self, index: int, value: Any, messages: list[Any]) -> Any:
        """Returns the task's value, or its failure."""
        files = self._waiting.pop(index, None)
        # A cancelled call has no origin.
        if not files or not (origin := self._origin_for(index)):
            return value
        if "folder" in files:
            manner_of = self._manners(messages, origin, is_correction=index in self._given)
            problem = self._placer.place(Returned(Path(files["folder"]), manner_of, self._named), origin)
            shutil.rmtree(files["folder"], ignore_errors=True)
            self._given[index] = files["digest"], dataclasses.replace(origin, time_ns=time.time_ns())
        else:
            problem = next((stranger_wrote(name) for name in files["names"] if not is_cache(name)), None)
        if problem is None:
            return value
        if isinstance(value, TaskFailed):
            value.add_note(as_text(problem))
            return value
        failure = FilesNotPlaced(index, as_text(problem))
        failure.value = value
        return failure

    def _origin_for(self, index: int) -> Origin | None:
        if index in self._given:
            return self._given[index][1]
        return self._origin_of(index) if self._origin_of else self._origin

    def _manners(self, messages: list[Any], origin: Origin, is_correction: bool) -> Callable[[str], str]:
        manners: dict[str, Any] = {}
        for message in messages:
            match message:
                case "written", _, dict(manners):
                    break

        def manner_of(name: str) -> str:
            manner = manners.get(name)
            if manner in (None, UPDATED) and self._was_received(name, origin, was_found=manner == UPDATED):
                return UPDATED
            if manner == APPENDED and not is_correction:
                return APPENDED
            return UNKNOWN if manner is None else ANEW if manner == ANEW else UNSEEN

        return manner_of

    def _was_received(self, name: str, origin: Origin, was_found: bool) -> bool:
        """A task has the sent files in its working folder. Only some tasks also find them in `data`."""
        source = self.sent.get(name) or (was_found and self.sent.get(name.removeprefix("data/")))
        return isinstance(source, str) and Path(source).resolve() == (origin.folder / name).resolve()
