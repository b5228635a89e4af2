"""Takes apart results that are more than numbers, texts and plain containers."""

import collections
import datetime
import enum
import os
from typing import Any


def is_plain_own(kind: type, own: set[str]) -> bool:
    """Whether a class is the requester's, and its objects are no more than their attributes."""
    bases = [base for base in kind.__mro__ if base.__module__.partition(".")[0] not in own]
    is_plain = issubclass(kind, enum.Enum) or all(
        base in (object, tuple) or base.__module__ in ("abc", "typing") for base in bases
    )
    return is_plain and kind not in bases and not hasattr(kind, "__del__")


def attributes_of(value: object) -> dict[str, Any]:
    state: Any = object.__getstate__(value)
    return {**(state[0] or {}), **state[1]} if isinstance(state, tuple) else state or {}


def library_parts(value: Any) -> tuple[Any, ...] | None:
    """A value of numpy or pandas. Their own pickles are bound to versions."""
    match str(type(value).__module__).partition(".")[0]:
        case "numpy":
            from .arrays import array_parts

            return array_parts(value)
        case "pandas":
            from .frames import frame_parts

            return frame_parts(value)
    return None


def parts_of(value: Any, own: set[str]) -> tuple[Any, ...]:
    kind = type(value)
    if is_plain_own(kind, own):
        name = kind.__module__, kind.__qualname__
        if isinstance(value, enum.Flag):
            return "own", *name, value._value_
        if isinstance(value, enum.Enum):
            # `_missing_` may make a member that the class does not list.
            if value._name_ not in kind.__members__:
                raise TypeError(f"{value!r} cannot come back, because its enum does not declare it: return its value.")
            return "own", *name, value._name_
        return "own", *name, tuple(value) if isinstance(value, tuple) else attributes_of(value)
    if parts := library_parts(value):
        return parts
    match value:
        case complex():
            return "complex", value.real, value.imag
        case range():
            return "range", value.start, value.stop, value.step
        case bytearray():
            return "bytearray", bytes(value)
        case collections.deque():
            return "deque", list(value), value.maxlen
        case dict() if kind in (collections.Counter, collections.OrderedDict):
            return kind.__name__, dict(value)
        case dict() if hasattr(kind, "__getattr__"):
            return "Bunch", dict(value)
        case dict():
            return "dict", *[one for pair in value.items() for one in pair]
        case tuple() if hasattr(kind, "_fields"):
            further = {name: getattr(value, name) for name in getattr(kind, "_extra_fields", ())}
            return "Record", dict(zip(kind._fields, value, strict=True)), further
        case tuple():
            return "tuple", *value
        case datetime.timedelta():
            return "timedelta", value.days, value.seconds, value.microseconds
        case os.PathLike():
            return "Path", os.fspath(value)
    if kind.__name__ in ("date", "time", "datetime", "Decimal", "UUID"):
        return kind.__name__, str(value)
    if kind.__name__ == "Fraction":
        return "Fraction", value.numerator, value.denominator
    raise TypeError(
        f"A {kind.__name__} cannot come back: return numbers, texts, containers, arrays, frames, "
        "or plain objects of your own classes."
    )
