"""A task that waits for its job, and its future."""

import contextvars
import sys
import threading
import traceback
from collections.abc import Callable, Hashable, Sequence
from concurrent.futures import Future
from typing import Any

from .capturing import Captured
from .errors import CannotTravel
from .placing import Origin
from .settings import interpreter_settings


class CallFuture(Future[Any]):
    """Stays pending until it has a result, so that it can be cancelled while its job runs."""

    def __init__(self, on_interrupt: Callable[[], None]) -> None:
        super().__init__()
        # Whether a value waits for the end of the job, when a wrong one has been replaced.
        self.waits_for_checks = False
        self.origin = Origin.now()
        self._on_interrupt = on_interrupt
        self._ending = threading.Lock()

    def result(self, timeout: float | None = None) -> Any:
        self.exception(timeout)
        return super().result()

    def exception(self, timeout: float | None = None) -> BaseException | None:
        try:
            return super().exception(timeout)
        except KeyboardInterrupt:
            self._on_interrupt()
            raise

    def cancel(self) -> bool:
        if is_cancelled := super().cancel():
            self._may_end()
        return is_cancelled

    def succeed(self, value: Any) -> None:
        if self._may_end():
            self.set_result(value)

    def fail(self, error: BaseException) -> None:
        if self._may_end():
            self.set_exception(error)

    def _may_end(self) -> bool:
        """True once at most. `wait` and `as_completed` hear of a cancelled future only through this."""
        return self._ending.acquire(blocking=False) and self.set_running_or_notify_cancel()


class Call:
    """parts: what the task calls, one after another. edition: that of their `Capturer`. name: the function's."""

    def __init__(
        self,
        parts: list[Captured | CannotTravel],
        future: CallFuture,
        edition: int,
        name: str = "",
        flags: Sequence[str] = (),
    ) -> None:
        self.parts = [one for one in parts if isinstance(one, Captured)]
        self.error = next((one for one in parts if isinstance(one, CannotTravel)), None)
        # Further options of its job.
        self.flags = flags
        self.future, self.name = future, name
        # Its place among the submitted calls, which chooses its seed.
        self.number = 0
        self.thread = threading.get_ident()
        # Calls can share a job if they have the same settings. The context holds those that belong to a thread.
        self.settings, self.context = repr([edition, *flags, *interpreter_settings()]), contextvars.copy_context()
        if decimal := sys.modules.get("decimal"):
            self.context.run(decimal.setcontext, decimal.getcontext().copy())

    @property
    def is_wanted(self) -> bool:
        return not self.error and not self.future.done()


def code_of(calls: list[Call]) -> frozenset[Hashable]:
    """Their functions, classes and imports, whatever data these have."""
    parts = [part for one in calls for part in one.parts]
    code: set[Hashable] = {name for one in parts for name in one.callables}
    for context in {one.context for one in parts}:
        code.update(context.needs.definitions, context.needs.callables, context.needs.imports)
    return frozenset(code)


def uncaught_interrupt() -> KeyboardInterrupt | None:
    """The last Ctrl-C that ended the script, or a notebook's cell while it waited for futures."""
    error = getattr(sys, "last_value", None)
    if not isinstance(error, KeyboardInterrupt):
        return None
    modules = {frame.f_globals.get("__name__") for frame, _ in traceback.walk_tb(error.__traceback__)}
    return error if Future.__module__ in modules or not threading.main_thread().is_alive() else None
