"""`conun.File`."""

import hashlib
import os
from pathlib import Path
from typing import NamedTuple

from .errors import CannotTravel


class File(os.PathLike[str]):
    """A local file or folder of any size for a native task, which gets a `pathlib.Path` to a read-only copy."""

    def __init__(self, path: str | os.PathLike[str]) -> None:
        os.stat(path)
        given = Path(path)
        # A link keeps its own name.
        self._path = str(given.resolve() if given.name in ("", "..") else given.parent.resolve() / given.name)

    def __fspath__(self) -> str:
        return self._path

    __str__ = __fspath__

    def __repr__(self) -> str:
        return f"conun.File({self._path!r})"


class SentFile(NamedTuple):
    """A `File` as it was when its call was made. version: its size and modification time."""

    path: str
    version: tuple[int, int]

    @staticmethod
    def of(path: str) -> SentFile:
        try:
            status = os.stat(path)
        except OSError as error:
            raise CannotTravel(f"{path} cannot be read: {error.strerror}. Keep it until the results arrive.") from None
        return SentFile(path, (status.st_size, status.st_mtime_ns))

    @property
    def name(self) -> str:
        """Below /in. Files of one folder stay side by side, where tools look for an index."""
        folder, name = os.path.split(self.path)
        return f"{hashlib.sha256(os.fsencode(folder)).hexdigest()[:16]}/{name}"

    def require_unchanged(self) -> None:
        if SentFile.of(self.path) != self:
            raise CannotTravel(f"{self.path} has changed since it was passed to a call. Give each call its own file.")
