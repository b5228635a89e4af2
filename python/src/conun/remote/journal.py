"""Keeps what a task with a checkpoint has printed, warned of and logged, for the run that continues it.

The worker copies /out with the checkpoint, and cuts an appended file back to its length at the save.
"""

import contextlib
import json
import os
import signal
from typing import Any

from . import capturing

PATH = "/out/.conun-messages"
# The worker sends it at a task's first save, and repeats it until it has no handler.
FLUSH_SIGNAL = 61


class Journal:
    """Around a task. One without a checkpoint never has the file."""

    def __enter__(self) -> None:
        self._process = os.getpid()
        if os.access(PATH, os.F_OK):
            replay()
            capturing.messages.on_kept = self._append
        self._previous = signal.signal(FLUSH_SIGNAL, self._begin) if FLUSH_SIGNAL < signal.NSIG else None

    def __exit__(self, *_: Any) -> None:
        if self._previous is not None:
            signal.signal(FLUSH_SIGNAL, self._previous)
        if capturing.messages.on_kept and os.getpid() == self._process:
            capturing.messages.on_kept = None
            with contextlib.suppress(OSError):
                os.unlink(PATH)

    def _begin(self, number: int, frame: Any) -> None:
        if frame and frame.f_globals is vars(capturing):
            return  # A message is half stored.
        signal.signal(number, signal.SIG_IGN)
        if not capturing.messages.on_kept:
            for message in capturing.peek():
                self._append(message)
            capturing.messages.on_kept = self._append

    def _append(self, message: list[Any]) -> None:
        # A forked child has a copy of the messages, and its own are not delivered.
        if os.getpid() == self._process:
            with open(PATH, "ab") as file:
                file.write(f"{json.dumps(message)}\n".encode())


def replay() -> None:
    with open(PATH, "rb") as file:
        for line in file:
            with contextlib.suppress(ValueError):  # A long line was half written.
                capturing.restore(*json.loads(line))
