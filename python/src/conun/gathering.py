"""Collects the calls that are submitted close together, so that they form one job."""

import itertools
import time

from .call import Call

# A job starts when no call has come for the first time, or its first call has waited for the second.
QUIET_SECONDS = 0.2
GATHERING_SECONDS = 5
POLL_SECONDS = 0.02
MAX_CALLS_PER_JOB = 100_000


class Gathering:
    """Not thread-safe."""

    def __init__(self) -> None:
        self.calls: list[Call] = []
        self._first_at = self._last_at = 0.0
        self._capturing = 0

    def begin_capture(self) -> None:
        self._capturing += 1

    def end_capture(self, seconds: float) -> None:
        """The time of a capture does not count as waiting."""
        self._capturing -= 1
        self.note_activity()
        self._first_at = min(self._first_at + seconds, self._last_at)

    def note_activity(self) -> None:
        self._last_at = time.monotonic()

    def add(self, calls: list[Call]) -> None:
        if not self.calls:
            self._first_at = self._last_at
        self.calls += calls

    def seconds_left(self) -> float:
        """0 when the next job is due."""
        left = min(self._last_at + QUIET_SECONDS, self._first_at + GATHERING_SECONDS) - time.monotonic()
        if len(self.calls) >= MAX_CALLS_PER_JOB or (left <= 0 and not self._capturing):
            return 0
        return max(left, POLL_SECONDS)

    def next_job(self) -> list[Call]:
        """Its calls stay until they are removed."""
        settings = self.calls[0].settings
        return list(itertools.takewhile(lambda one: one.settings == settings, self.calls[:MAX_CALLS_PER_JOB]))

    def remove(self, count: int) -> None:
        del self.calls[:count]
