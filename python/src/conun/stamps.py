"""Tells whether files have changed, without reading them."""

import os
from collections.abc import Iterable
from pathlib import Path

# None for a path that does not exist.
Stamp = tuple[int, ...] | None


def stamp_of(path: str | Path) -> Stamp:
    try:
        status = os.stat(path)
    except OSError, ValueError:
        return None
    return status.st_ino, status.st_size, status.st_mtime_ns, status.st_ctime_ns


def stamps_below(paths: Iterable[Path]) -> dict[str, Stamp]:
    """Of these files and folders, and of all that the folders hold."""
    found: list[str] = []
    for path in paths:
        found.append(str(path))
        for parent, folders, files in os.walk(path):
            found += [os.path.join(parent, name) for name in (*folders, *files)]
    return {one: stamp_of(one) for one in found}
