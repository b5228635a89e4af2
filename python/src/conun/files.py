"""The paths of `files=`. The command decides which of their files are sent, and where tasks find them."""

import os
from collections.abc import Sequence
from pathlib import Path

Files = str | os.PathLike[str] | Sequence[str | os.PathLike[str]] | None


def paths_of(files: Files) -> tuple[Path, ...]:
    """Absolute paths, in which links keep their own names. Raises OSError for one that does not exist."""
    given = [] if files is None else [files] if isinstance(files, str | os.PathLike) else files
    if not isinstance(given, Sequence) or not all(isinstance(one, str | os.PathLike) for one in given):
        raise TypeError('Give files as a path or a list of paths: files=["tables", "model.bin"].')
    for one in given:
        os.stat(one)
    return tuple(Path(os.path.abspath(one)) for one in given)
