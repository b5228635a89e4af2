"""Which objects are plain data, in calls and in results."""

import collections
import enum
import types
from typing import Any

# A class that was sent has its name and a number in this attribute: a notebook may define a name several times.
SENT_NAME = "__conun_name__"
# Containers that return with their attributes, and as the requester's subclasses.
BASES: dict[str, Any] = {
    "Counter": collections.Counter,
    "OrderedDict": collections.OrderedDict,
    "defaultdict": collections.defaultdict,
    "deque": collections.deque,
    "SimpleNamespace": types.SimpleNamespace,
    "dict": dict,
    "list": list,
    "set": set,
    "tuple": tuple,
}
# What a worker may name as the factory of a defaultdict.
FACTORIES: dict[str, Any] = BASES | {"None": None, "bool": bool, "int": int, "float": float, "str": str}


def name_of(kind: type) -> tuple[str, str]:
    return kind.__module__, vars(kind).get(SENT_NAME, kind.__qualname__)


def package_of(kind: type) -> str:
    """In the type of Cython 3.0's functions, which pickles of numpy's generators name, `__module__` is no string."""
    return str(kind.__module__).partition(".")[0]


def base_of(kind: type, own: set[str]) -> str | None:
    """The one of BASES that a class is, or that only the requester's classes extend."""
    harmless = {*own, "abc", "typing"}
    foreign = tuple(base for base in kind.__mro__ if package_of(base) not in harmless)
    base = BASES.get(foreign[0].__name__)
    is_plain = base and foreign == base.__mro__ and not hasattr(kind, "__del__")
    return foreign[0].__name__ if is_plain else None


def is_special(name: object) -> bool:
    """Libraries obey attributes with such names: numpy takes `__array_interface__` for an address."""
    return isinstance(name, str) and str.startswith(name, "__")


def is_plain_own(kind: type, own: set[str]) -> bool:
    """Whether a class is the requester's, and its objects are no more than their attributes."""
    bases = [base for base in kind.__mro__ if package_of(base) not in own]
    is_plain = issubclass(kind, enum.Enum) or all(
        base in (object, tuple) or base.__module__ in ("abc", "typing") for base in bases
    )
    return is_plain and kind not in bases and not hasattr(kind, "__del__")


def attributes_of(value: object) -> dict[str, Any]:
    state: Any = object.__getstate__(value)
    return {**(state[0] or {}), **state[1]} if isinstance(state, tuple) else state or {}


def library_parts(value: Any) -> tuple[Any, ...] | None:
    """A value of numpy, pandas or torch. Their own pickles are bound to versions."""
    match str(type(value).__module__).partition(".")[0]:
        case "numpy":
            from .arrays import array_parts

            return array_parts(value)
        case "pandas":
            from .frames import frame_parts

            return frame_parts(value)
        case "torch":
            from .tensors import is_whole, tensor_parts

            return tensor_parts(value) if is_whole(value) else None
    return None
