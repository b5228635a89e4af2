"""Makes values of what `remote.values` writes. It is a stranger's: each kind takes parts of known types alone."""

import base64
import collections
import datetime
import decimal
import enum
import fractions
import importlib
import inspect
import pathlib
import sys
import types
import uuid
from collections.abc import Callable
from dataclasses import dataclass, field
from typing import Any

from .limits import MAX_FLAG_BITS, checked_keys, checked_numbers
from .records import Bunch, record_of
from .remote.making import library_value
from .remote.objects import is_plain_own

CONTAINERS: dict[str, Callable[[list[Any]], Any]] = {
    "list": list,
    "tuple": tuple,
    "set": lambda items: set(checked_keys(items)),
    "frozenset": lambda items: frozenset(checked_keys(items)),
}
# What makes a kind, and of which parts.
MAKERS: dict[str, tuple[Callable[..., Any], list[Any]]] = {
    "int": (lambda digits: int(digits, 16), [str]),
    "bytes": (base64.b64decode, [str]),
    "bytearray": (bytearray, [bytes]),
    "complex": (complex, [float, float]),
    "range": (lambda *ends: range(*checked_numbers(*ends)), [int, int, int]),
    "deque": (collections.deque, [list, int | None]),
    "Counter": (collections.Counter, [dict]),
    "OrderedDict": (collections.OrderedDict, [dict]),
    "Bunch": (Bunch, [dict]),
    "Record": (record_of, [dict, dict]),
    "date": (datetime.date.fromisoformat, [str]),
    "time": (datetime.time.fromisoformat, [str]),
    "datetime": (datetime.datetime.fromisoformat, [str]),
    "timedelta": (datetime.timedelta, [int, int, int]),
    "Decimal": (decimal.Decimal, [str]),
    "Fraction": (lambda *terms: fractions.Fraction(*checked_numbers(*terms)), [int, int]),
    "Path": (pathlib.Path, [str]),
    "UUID": (uuid.UUID, [str]),
}


@dataclass(frozen=True)
class Decoder:
    """own: the requester's modules. sent: classes that went with the job, by module and name."""

    own: set[str]
    sent: dict[tuple[str, str], type]
    # Modules that an earlier process of the requester sent with the job. No other name in a result is ever imported.
    importable: set[str] = field(default_factory=set)

    def value(self, written: Any) -> Any:
        if isinstance(written, dict):
            raise ValueError("it holds an unknown kind of value")
        if not isinstance(written, list):
            return written
        match list(map(self.value, written)):
            case str(kind), *parts if kind in CONTAINERS:
                return CONTAINERS[kind](parts)
            case str(kind), *parts if kind in MAKERS:
                make, wanted = MAKERS[kind]
                if len(parts) == len(wanted) and all(map(isinstance, parts, wanted)):
                    return make(*parts)
            case str("dict"), *parts:
                return dict(zip(checked_keys(parts[::2]), parts[1::2], strict=True))
            case str("numpy" | "pandas" as library), str(kind), *parts:
                return library_value(library, kind, *parts)
            case str("own"), str(module), str(name), state:
                return object_of(self._class(module, name), state)
        raise ValueError("it holds an unknown kind of value")

    def find(self, module: str, name: str) -> type | None:
        """Any class that is sent or loaded."""
        kind: Any = self.sent.get((module, name))
        if kind is None and (module != "__main__" or module in self.importable):
            if module in self.importable and module.partition(".")[0] in self.own:
                importlib.import_module(module)
            kind = sys.modules.get(module)
            for part in name.split("."):
                kind = inspect.getattr_static(kind, part, None)
        # A script that attaches to a job may have imported the classes of the script that posted it.
        return kind if isinstance(kind, type) and module in (kind.__module__, "__main__") else None

    def _class(self, module: str, name: str) -> type:
        if (kind := self.find(module, name)) and is_plain_own(kind, self.own):
            return kind
        raise ValueError(f"{module}.{name} is not one of your classes defined or imported outside of the function")


def object_of(kind: type, state: Any) -> Any:
    """Calls neither a constructor nor a setter."""
    if issubclass(kind, enum.Flag) and type(state) is int and state.bit_length() <= MAX_FLAG_BITS:
        # The class may have a `_missing_` of its own.
        combine = inspect.getattr_static(enum.Flag, "_missing_").__func__
        flag = kind._value2member_map_.get(state)
        return combine(kind, state) if flag is None else flag
    if issubclass(kind, enum.Enum) and type(state) is str:
        return kind.__members__[state]
    if issubclass(kind, tuple) and type(state) is tuple and len(state) == len(getattr(kind, "_fields", state)):
        return tuple.__new__(kind, state)
    if issubclass(kind, (enum.Enum, tuple)):
        raise ValueError(f"it is no {kind.__name__}")
    made: object = object.__new__(kind)
    for name, value in dict.items(state):
        # Libraries obey such names: numpy takes `__array_interface__` for an address.
        if str.startswith(name, "__"):
            continue
        slot = inspect.getattr_static(kind, name, None)
        if isinstance(slot, types.MemberDescriptorType):
            slot.__set__(made, value)
        else:
            object.__getattribute__(made, "__dict__")[name] = value
    return made
