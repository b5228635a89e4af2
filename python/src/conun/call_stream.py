"""The way by which further calls reach a command that appends to a task stream."""

import threading
import time
from collections.abc import Callable

from .appending import Appender
from .call import Call, CallFuture
from .resident import IDLE_SECONDS

# Of all executors together. Each has a command, and joblib never closes its backends.
MAX_IDLE_STREAMS = 4
# After the main thread has ended, a stream waits this long for the calls of other threads.
EXIT_SECONDS = 0.5

# When each open stream was last in use.
_used_at: dict[CallStream, float] = {}


class CallStream:
    """One thread offers calls, and the command's thread takes them. wake: tells the latter."""

    def __init__(self, appender: Appender, wake: Callable[[], None]) -> None:
        self._appender, self.wake = appender, wake
        self._lock = threading.Lock()
        self._accepted: list[tuple[CallFuture, bytes]] = []
        self.is_open = True
        self.note_use()

    def offer(self, calls: list[Call]) -> bool:
        """Accepts all or none."""
        inputs = calls[0].context.run(self._appender.inputs_of, calls)
        with self._lock:
            if inputs is None or not self.is_open:
                return False
            self._accepted += zip((one.future for one in calls), inputs, strict=True)
        self.wake()
        return True

    def take(self) -> list[tuple[CallFuture, bytes]]:
        with self._lock:
            accepted, self._accepted = self._accepted, []
        return accepted

    def note_use(self) -> None:
        _used_at[self] = time.monotonic()

    @property
    def has_expired(self) -> bool:
        used_at = _used_at[self]
        newer = sum(one > used_at for one in list(_used_at.values()))
        limit = IDLE_SECONDS if threading.main_thread().is_alive() else EXIT_SECONDS
        return self._appender.is_outdated or newer >= MAX_IDLE_STREAMS or time.monotonic() - used_at >= limit

    def close(self) -> None:
        """What it has accepted can still be taken."""
        with self._lock:
            self.is_open = False
        _used_at.pop(self, None)
