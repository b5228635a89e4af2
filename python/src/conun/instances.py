"""Makes objects of the requester's classes from untrusted parts. It calls neither a constructor nor a setter."""

import collections
import enum
import inspect
import types
from typing import Any

from .limits import MAX_FLAG_BITS
from .remote.objects import FACTORIES, is_special


def immutable_of(kind: type, state: Any) -> Any:
    if issubclass(kind, enum.Flag) and type(state) is int and state.bit_length() <= MAX_FLAG_BITS:
        # The class may have a `_missing_` of its own.
        combine = inspect.getattr_static(enum.Flag, "_missing_").__func__
        flag = kind._value2member_map_.get(state)
        return combine(kind, state) if flag is None else flag
    if issubclass(kind, enum.Enum) and type(state) is str:
        return kind.__members__[state]
    if issubclass(kind, tuple) and type(state) is tuple and len(state) == len(getattr(kind, "_fields", state)):
        return tuple.__new__(kind, state)
    raise ValueError(f"it is no {kind.__name__}")


def set_attributes(made: object, attributes: Any) -> None:
    for name, value in dict.items(attributes):
        if not isinstance(name, str):
            raise ValueError("one of its attributes has no name")
        if is_special(name):
            continue
        slot = inspect.getattr_static(type(made), name, None)
        if isinstance(slot, types.MemberDescriptorType):
            # This slot would let a worker choose what a missing key calls.
            if slot.__objclass__ is not collections.defaultdict:
                slot.__set__(made, value)
        else:
            object.__getattribute__(made, "__dict__")[name] = value


def empty_container(kind: type, base: Any, argument: Any) -> Any:
    if base is tuple:
        return immutable_of(kind, argument)
    made = base.__new__(kind)
    if base is collections.deque and type(argument) is int:
        base.__init__(made, (), argument)
    if base is collections.defaultdict and type(argument) is str:
        base.__init__(made, FACTORIES[argument])
    return made


def fill_container(base: Any, made: Any, items: Any, attributes: Any) -> None:
    """attributes: None for a dict that is its own `__dict__`."""
    if issubclass(base, dict) and type(items) is dict:
        if (attributes is None or hasattr(type(made), "__getattr__")) and any(map(is_special, items)):
            raise ValueError("one of its keys would be a special attribute")
        for key, item in items.items():
            base.__setitem__(made, key, item)
    elif base is set and type(items) is set:
        set.update(made, items)
    elif base in (list, collections.deque) and type(items) is list:
        base.extend(made, items)
    elif items is not None:
        raise ValueError(f"it is no {base.__name__}")
    if attributes is None:
        object.__setattr__(made, "__dict__", made)
    else:
        set_attributes(made, attributes)
