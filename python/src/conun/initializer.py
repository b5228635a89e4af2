"""The initializer of an executor, and the variables that belong to it."""

import dis
import logging
import re
import types
from collections.abc import Callable, Iterable
from concurrent.futures.process import BrokenProcessPool
from typing import Any

from .context import LiveContext
from .edits import nested
from .errors import CannotTravel, TaskFailed
from .remote.captured import ObjectId
from .remote.initializing import InitializerFailed
from .sending import needs_identity

CHANGED = (
    "A variable or argument of the initializer has changed since the first call was submitted. "
    "Tasks see it as the initializer leaves it: pass values that change as arguments of the calls."
)


class Initializer:
    def __init__(self, function: Callable[..., object], arguments: Iterable[Any]) -> None:
        if not callable(function):
            raise TypeError("initializer must be a callable")
        if name := assigned_nonlocal(function):
            raise CannotTravel(f"Tasks would not see the initializer's `nonlocal {name}`: use a global variable.")
        self.function, self.arguments = function, tuple(arguments)


def assigned_nonlocal(function: object) -> str | None:
    if not isinstance(function, types.FunctionType):
        return None
    steps = [step for code in nested(function.__code__) for step in dis.get_instructions(code)]
    assigned = {step.argval for step in steps if step.opname == "STORE_DEREF"}
    return min(assigned.intersection(function.__code__.co_freevars), default=None)


def references_to(initializer: LiveContext) -> dict[int, ObjectId]:
    """The objects that the initializer may change, by id. Functions use these in place of copies."""
    found: dict[int, ObjectId] = {
        key: (place,) for key, (place, one) in initializer.memo.items() if needs_identity(one)
    }
    for holder, name, value in initializer.context.settings.used:
        if isinstance(holder, types.ModuleType) and needs_identity(value):
            found[id(value)] = holder.__name__, name
    return found


def is_initializer_failure(value: object) -> bool:
    return isinstance(value, TaskFailed) and bool(re.search(f"(?m)^{InitializerFailed.__name__}: ", value.args[1]))


def report_broken(failure: TaskFailed) -> BrokenProcessPool:
    """Logs the failure as the standard executors do."""
    logging.getLogger("concurrent.futures").critical("Exception in initializer:\n%s", failure.args[1])
    error = BrokenProcessPool(f"The initializer failed, so the executor is not usable anymore:\n{failure.args[1]}")
    error.__cause__ = failure
    return error
