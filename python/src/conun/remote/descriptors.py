"""Collects what compiled libraries and child processes write to descriptors 1 and 2.

It uses files: a library that holds the interpreter's lock would block on a full pipe for ever.
"""

import contextlib
import fcntl
import os
import sys
import tempfile

from .capturing import MAX_CHARACTERS, messages

# The worker adds this file to the task's log as it grows, and deletes it afterwards.
LOG_FILE = "/tmp/.conun-stderr"


class Descriptors:
    def __init__(self) -> None:
        flush()
        self._stderr = sys.stderr
        self._saved = {number: os.dup(number) for number in (1, 2)}
        self._files: dict[int, int] = {}
        for number in self._saved:
            self._files[number], path = tempfile.mkstemp(dir=os.path.dirname(LOG_FILE))
            # The worker cuts a large file.
            fcntl.fcntl(self._files[number], fcntl.F_SETFL, os.O_APPEND)
            # The second file takes the name from the first.
            os.replace(path, LOG_FILE)
            os.dup2(self._files[number], number)
        self._log = sys.stderr = os.fdopen(os.dup(self._saved[2]), "w", buffering=1, errors="replace")

    def close(self) -> None:
        flush()
        self._log.close()
        sys.stderr = self._stderr
        # Tells the worker that it is complete, and comes before what follows on standard error.
        os.fchmod(self._files[2], 0o400)
        for number, kind in (1, "stdout"), (2, "stderr"):
            file = self._files[number]
            if size := os.fstat(file).st_size:
                # A character has up to four bytes.
                messages.add(kind, os.pread(file, 4 * MAX_CHARACTERS + 1, 0).decode(errors="replace"))
            if size and number == 1:
                os.write(self._saved[2], os.pread(file, MAX_CHARACTERS, max(0, size - MAX_CHARACTERS)))
            os.dup2(self._saved[number], number)
            os.close(self._saved[number])
            os.close(file)


def flush() -> None:
    for stream in sys.__stdout__, sys.__stderr__:
        if stream and not stream.closed:
            stream.flush()
    with contextlib.suppress(ImportError):
        import ctypes

        ctypes.CDLL(None).fflush(None)
