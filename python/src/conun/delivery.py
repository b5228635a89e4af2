"""Gives the futures of an executor their results, exceptions and corrections."""

import sys
import threading
from collections.abc import Mapping
from concurrent.futures import Future
from concurrent.futures.process import BrokenProcessPool
from typing import Any

from .call import CallFuture, uncaught_interrupt
from .errors import TaskFailed
from .exceptions import add_root_cause
from .initializer import is_initializer_failure, report_broken


class Delivery:
    def __init__(self, has_initializer: bool, stops_at_failure: bool) -> None:
        self._has_initializer, self._stops_at_failure = has_initializer, stops_at_failure
        self._lock = threading.RLock()
        self._unfinished: set[CallFuture] = set()
        self._last_interrupt: object = None
        self.broken: BrokenProcessPool | None = None
        self.replaced: dict[Future[Any], Any] = {}

    def expect(self, future: CallFuture) -> None:
        with self._lock:
            if not self._unfinished:
                self._last_interrupt = getattr(sys, "last_value", None)
            self._unfinished.add(future)
        future.add_done_callback(self._forget)

    @property
    def unfinished_count(self) -> int:
        return len(self._unfinished)

    def _forget(self, future: Any) -> None:
        with self._lock:
            self._unfinished.discard(future)

    def cancel(self) -> None:
        with self._lock:
            futures = list(self._unfinished)
        for future in futures:
            future.cancel()

    def cancel_if_interrupted(self) -> None:
        if (interrupt := uncaught_interrupt()) and interrupt is not self._last_interrupt:
            self._last_interrupt = interrupt
            self.cancel()

    def _breaks(self, value: Any) -> bool:
        return self._has_initializer and is_initializer_failure(value)

    def stops_at(self, failure: TaskFailed) -> bool:
        return self._stops_at_failure or self._breaks(failure)

    def waits_for_checks(self, future: CallFuture, value: Any) -> bool:
        """A worker's claim that the initializer has failed must not end the job before its spot checks."""
        return self._breaks(value) if isinstance(value, TaskFailed) else future.waits_for_checks

    def deliver(self, future: CallFuture, value: Any) -> None:
        if not isinstance(value, TaskFailed):
            future.succeed(value)
        elif self._breaks(value):
            with self._lock:
                self.broken = self.broken or report_broken(value)
                unfinished = list(self._unfinished)
            for one in unfinished:
                one.fail(self.broken)
        elif value.original is None:
            future.fail(value)
        else:
            add_root_cause(value.original, value)
            future.fail(value.original)

    def replace(self, futures: Mapping[int, CallFuture], index: int, value: Any) -> str | None:
        """Says where the correct value is, unless the wrong one was never delivered."""
        future = futures.get(index)
        if future and (future.cancelled() or not future.done()):
            return None
        # The requester may have dropped the future.
        self.replaced[future or Future()] = value
        return "`executor.replaced` has the correct one, by its future"
