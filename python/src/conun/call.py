"""A call that waits for its task, and its future."""

import contextvars
import hashlib
import io
import pickle
import sys
import threading
import types
from collections.abc import Callable
from concurrent.futures import Future
from typing import Any

from .settings import interpreter_settings

# Larger values are not watched for changes: that would take too long for each call.
WATCHED_ITEMS = 1000
WATCHED_BYTES = 2**16


class Call:
    """Its future stays pending until it has a result, so that it can be cancelled while its job runs."""

    def __init__(self, function: Callable[..., Any], arguments: tuple[Any, ...], named: dict[str, Any]) -> None:
        self.parts = function, arguments, named
        self.future: Future[Any] = Future()
        # Whether a value waits for the end of the job, when a wrong one has been replaced.
        self.waits_for_checks = False
        self.thread = threading.get_ident()
        # Calls can share a job if they have the same settings. The context holds those that belong to a thread.
        self.settings, self.context = repr(list(interpreter_settings())), contextvars.copy_context()
        if decimal := sys.modules.get("decimal"):
            self.context.run(decimal.setcontext, decimal.getcontext().copy())
        self._fingerprint = fingerprint(self.parts[1:])
        self._ending = threading.Lock()
        self.future.add_done_callback(lambda _: self._may_end())

    def has_changed(self) -> bool:
        return fingerprint(self.parts[1:]) != self._fingerprint

    def succeed(self, value: Any) -> None:
        if self._may_end():
            self.future.set_result(value)

    def fail(self, error: BaseException) -> None:
        if self._may_end():
            self.future.set_exception(error)

    def _may_end(self) -> bool:
        """True once at most. `wait` and `as_completed` hear of a cancelled future only through this."""
        if not self._ending.acquire(blocking=False):
            return False
        return self.future.set_running_or_notify_cancel()


class Watcher(pickle.Pickler):
    def persistent_id(self, value: Any) -> int | None:
        kind = type(value)
        if kind in (list, tuple, dict, set, str, bytes):
            return len(value) if len(value) > WATCHED_ITEMS else None
        is_large = kind.__module__ == "numpy" and getattr(value, "nbytes", 0) > WATCHED_BYTES
        return 0 if is_large or isinstance(value, (type, types.FunctionType, types.ModuleType)) else None


def fingerprint(value: Any) -> bytes | None:
    file = io.BytesIO()
    try:
        Watcher(file).dump(value)
    except Exception:  # sending it reports the error
        return None
    return hashlib.sha256(file.getvalue()).digest()
