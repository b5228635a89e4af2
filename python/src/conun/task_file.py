"""`conun.File`."""

import hashlib
import os
from pathlib import Path


class File(os.PathLike[str]):
    """A local file or folder of any size for a native task, which gets a `pathlib.Path` to a read-only copy."""

    def __init__(self, path: str | os.PathLike[str]) -> None:
        os.stat(path)
        given = Path(path)
        # A link keeps its own name.
        self._path = str(given.resolve() if given.name in ("", "..") else given.parent.resolve() / given.name)

    def __fspath__(self) -> str:
        return self._path

    def __repr__(self) -> str:
        return f"conun.File({self._path!r})"


def name_in_task(path: str) -> str:
    """Below /in. Files of one folder stay side by side, where tools look for an index."""
    folder, name = os.path.split(path)
    return f"{hashlib.sha256(os.fsencode(folder)).hexdigest()[:16]}/{name}"
