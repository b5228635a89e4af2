"""Collects what compiled libraries and child processes write to descriptors 1 and 2.

It uses files: a library that holds the interpreter's lock would block on a full pipe for ever.
"""

import contextlib
import fcntl
import functools
import os
import sys
import tempfile
from typing import Any, Self

from .capturing import MAX_CHARACTERS, messages

# The worker adds this file to the task's log as it grows, and deletes it afterwards unless it is empty.
LOG_FILE = "/tmp/.conun-stderr"
# Creating a file takes longer than a short task, so these serve one task after another while they stay empty.
FILES = {1: "/tmp/.conun-stdout", 2: LOG_FILE}


class Descriptors:
    def __init__(self) -> None:
        flush()
        self._stderr = sys.stderr
        self._saved = {number: os.dup(number) for number in (1, 2)}
        self._files = {number: open_empty(path) for number, path in FILES.items()}
        for number, file in self._files.items():
            os.dup2(file, number)
        self._log = sys.stderr = os.fdopen(os.dup(self._saved[2]), "w", buffering=1, errors="replace")

    def close(self) -> None:
        flush()
        self._log.close()
        sys.stderr = self._stderr
        # Tells the worker that it is complete, and comes before what follows on standard error.
        if os.fstat(self._files[2]).st_size:
            os.fchmod(self._files[2], 0o400)
        for number, kind in (1, "stdout"), (2, "stderr"):
            file = self._files[number]
            if size := os.fstat(file).st_size:
                # A character has up to four bytes.
                messages.add(kind, os.pread(file, 4 * MAX_CHARACTERS + 1, 0).decode(errors="replace"))
            if size and number == 1:
                os.write(self._saved[2], os.pread(file, MAX_CHARACTERS, max(0, size - MAX_CHARACTERS)))
                with contextlib.suppress(OSError):
                    os.unlink(FILES[number])
            os.dup2(self._saved[number], number)
            os.close(self._saved[number])
            os.close(file)

    def is_unused(self) -> bool:
        """Whether nothing has been written to the descriptors, and they still lead to their files."""
        flush()
        try:
            statuses = [(os.fstat(number), os.fstat(file)) for number, file in self._files.items()]
        except OSError:
            return False
        return all(os.path.samestat(now, own) and own.st_size == 0 and own.st_nlink > 0 for now, own in statuses)


class SharedDescriptors:
    """The calls of a bundle share one redirection until one uses it, because opening it is slow."""

    def __init__(self) -> None:
        self._open: Descriptors | None = None

    def open(self) -> Self:
        self._open = self._open or Descriptors()
        return self

    def close(self) -> None:
        """After a call."""
        if self._open and not self._open.is_unused():
            self._restore()

    def _restore(self) -> None:
        if self._open:
            self._open.close()
        self._open = None

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: Any) -> None:
        self._restore()


def create_files() -> None:
    """In the setup, so that forks find them."""
    for path in FILES.values():
        with contextlib.suppress(OSError):
            os.close(os.open(path, os.O_CREAT | os.O_EXCL, 0o600))


def open_empty(path: str) -> int:
    """For appending, because the worker cuts a large file. Its lock lasts while any process of the task has it open."""
    with contextlib.suppress(OSError):
        file = os.open(path, os.O_RDWR | os.O_APPEND | os.O_NOFOLLOW)
        if try_lock(file) and os.fstat(file).st_size == 0:
            return file
        os.close(file)
    file, temporary = tempfile.mkstemp(dir=os.path.dirname(path))
    fcntl.fcntl(file, fcntl.F_SETFL, os.O_APPEND)
    try_lock(file)
    os.replace(temporary, path)
    return file


def try_lock(file: int) -> bool:
    try:
        fcntl.flock(file, fcntl.LOCK_EX | fcntl.LOCK_NB)
    except OSError:
        return False
    return True


def flush() -> None:
    for stream in sys.__stdout__, sys.__stderr__:
        if stream and not stream.closed:
            stream.flush()
    if library := c_library():
        library.fflush(None)


@functools.cache
def c_library() -> Any:
    try:
        import ctypes
    except ImportError:
        return None
    return ctypes.CDLL(None)
