"""Separates a fork from the open files of the requester's process."""

import contextlib
import os
import stat
from collections.abc import Container


def release_descriptors(kept: Container[int]) -> None:
    """Otherwise it would write to the requester's logs and connections, and move the position in a file being read."""
    null = os.open(os.devnull, os.O_RDWR)
    for descriptor in {0, 1, 2, *map(int, os.listdir("/dev/fd"))}:
        if descriptor not in kept:
            os.dup2(null if descriptor < 3 else reopened(descriptor) or null, descriptor)


def reopened(descriptor: int) -> int | None:
    """On Linux, a regular file at the same position, for reading."""
    with contextlib.suppress(OSError):
        # The owner of the descriptor's link may write to it if the file is open for writing.
        link = f"/proc/self/fd/{descriptor}"
        if stat.S_ISREG(os.fstat(descriptor).st_mode) and not os.lstat(link).st_mode & stat.S_IWUSR:
            copy = os.open(link, os.O_RDONLY)
            os.lseek(copy, os.lseek(descriptor, 0, os.SEEK_CUR), os.SEEK_SET)
            return copy
    return None
