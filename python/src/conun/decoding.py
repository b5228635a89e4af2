"""Makes values of what `remote.values` writes. It is a stranger's: each kind takes parts of known types alone."""

import base64
import collections
import datetime
import decimal
import enum
import fractions
import functools
import importlib
import inspect
import pathlib
import re
import struct
import sys
import uuid
import zoneinfo
from collections.abc import Callable, Iterable
from dataclasses import dataclass, field
from typing import Any

from .instances import empty_container, fill_container, immutable_of, set_attributes
from .limits import checked_keys, checked_numbers
from .records import Bunch, record_of
from .references import ReferenceBudget, unlabelled
from .remote.making import library_value
from .remote.objects import BASES, base_of, is_plain_own
from .remote.reducing import fill_reduced

UNKNOWN = "it holds an unknown kind of value"
# Gets an empty value and its remaining parts.
Filler = Callable[..., None]


def zone_of(key: str) -> zoneinfo.ZoneInfo:
    if not re.fullmatch(r"[\w+-]{1,40}(/[\w+-]{1,40}){0,3}", key):
        raise ValueError("it holds an unknown time zone")
    return zoneinfo.ZoneInfo(key)


def fill_dict(made: dict[Any, Any], *parts: Any) -> None:
    made.update(zip(checked_keys(parts[::2]), parts[1::2], strict=True))


CONTAINERS: dict[str, tuple[type, Filler]] = {
    "list": (list, lambda made, *items: made.extend(items)),
    "set": (set, lambda made, *items: made.update(checked_keys(items))),
    "dict": (dict, fill_dict),
}
# Kinds that can exist before they are filled, and so can contain themselves; with the number of parts that create them.
HEADS = {"list": 0, "set": 0, "dict": 0, "own": 2, "object": 2, "instance": 4}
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
    "PurePosixPath": (pathlib.PurePosixPath, [str]),
    "PureWindowsPath": (pathlib.PureWindowsPath, [str]),
    "timing": (lambda data: struct.unpack("<d", data)[0], [bytes]),
    "timezone": (
        lambda offset, name: datetime.timezone(offset) if name is None else datetime.timezone(offset, name),
        [datetime.timedelta, str | None],
    ),
    "ZoneInfo": (zone_of, [str]),
    "zoned": (
        lambda naive, zone, fold: naive.replace(tzinfo=zone, fold=fold),
        [datetime.datetime | datetime.time, datetime.tzinfo | None, int],
    ),
    "UUID": (uuid.UUID, [str]),
}


@dataclass(frozen=True)
class Decoder:
    """own: the requester's modules. sent: classes that went with the job, by module and name."""

    own: set[str]
    sent: dict[tuple[str, str], type]
    # Modules that an earlier process of the requester sent with the job. No other name in a result is ever imported.
    importable: set[str] = field(default_factory=set)
    # Whether results may run code here. Only for those of a pool that the requester trusts.
    allow_pickle: bool = False
    # For a job of another process: which of its definitions of a name the class here stands for.
    _versions: dict[tuple[str, str], str] = field(default_factory=dict)

    def find(self, module: str, name: str) -> type | None:
        """Any class that is sent or loaded."""
        kind: Any = self.sent.get((module, name))
        if kind is None and (module != "__main__" or module in self.importable):
            if module in self.importable and module.partition(".")[0] in self.own:
                importlib.import_module(module)
            kind = sys.modules.get(module)
            path, _, version = name.partition("#")
            for part in path.split("."):
                kind = inspect.getattr_static(kind, part, None)
            if kind is not None and version and self._versions.setdefault((module, path), version) != version:
                raise ValueError(f"the job has several classes named {path}, and this process has one")
        # A script that attaches to a job may have imported the classes of the script that posted it.
        return kind if isinstance(kind, type) and module in (kind.__module__, "__main__") else None


class Reader:
    """Reads one value. sections: the bytes that follow its JSON. size: that of the whole result, in bytes."""

    def __init__(self, decoder: Decoder, written: Any, sections: Iterable[bytes] = (), size: int = 0) -> None:
        # What does not arrive as it was.
        self.losses: set[str] = set()
        self._decoder = decoder
        self._written = written
        self._sections = iter(sections)
        self._size = size
        self._shared: dict[int, Any] = {}
        self._classes: dict[tuple[str, str], type] = {}
        self._needs_budget = not decoder.allow_pickle

    def read(self) -> Any:
        return self._value(self._written)

    def read_printable(self) -> Any:
        """A value that is small enough to print with its references written out."""
        budget = ReferenceBudget(self._size, lambda *_: False)
        budget.charge(budget.measure(self._written))
        return self.read()

    def _value(self, written: Any) -> Any:
        """Takes one frame of the stack for each level."""
        if isinstance(written, dict):
            raise ValueError(UNKNOWN)
        if not isinstance(written, list):
            return written
        label, (kind, *rest) = unlabelled(written)
        if label is not None and self._needs_budget:
            self._needs_budget = False
            ReferenceBudget(self._size, self._has_identity).measure(self._written)
        is_immutable = kind not in HEADS or (kind == "own" and issubclass(self._class(*rest[:2]), (enum.Enum, tuple)))
        count = len(rest) if is_immutable else HEADS[kind]
        head = list(map(self._value, rest[:count]))
        made, fill = (self._whole(kind, head), None) if is_immutable else self._empty(kind, head)
        if label is not None:
            self._shared[label] = made
        if fill:
            fill(made, *map(self._value, rest[count:]))
        return made

    def _empty(self, kind: str, head: list[Any]) -> tuple[Any, Filler]:
        if kind in CONTAINERS:
            create, fill = CONTAINERS[kind]
            return create(), fill
        match kind, *head:
            case "own", str(module), str(name):
                return object.__new__(self._class(module, name)), set_attributes
            case "instance", str(module), str(name), str(base), argument if base in BASES:
                return self._container(module, name, base, argument)
            case "object", _, _ if self._decoder.allow_pickle:
                make, arguments = head
                return make(*arguments), fill_reduced
        raise ValueError(UNKNOWN)

    def _whole(self, kind: str, parts: list[Any]) -> Any:
        match kind, *parts:
            case "tuple", *_:
                return tuple(parts)
            case "frozenset", *_:
                return frozenset(checked_keys(parts))
            case "frozendict", *_:
                return frozendict(zip(checked_keys(parts[::2]), parts[1::2], strict=True))
            case "ref", int(label) if label in self._shared:
                return self._shared[label]
            case "last", *_, last:
                return last
            case "section", int(size) if len(section := next(self._sections, b"")) == size:
                return section
            case "own", str(module), str(name), state:
                return immutable_of(self._class(module, name), state)
            case "global", str(module), str(name):
                return self._global(module, name)
            # The remaining kinds would call the methods of a subclass.
            case _ if any(isinstance(one, (list, dict)) and type(one) not in (list, dict) for one in parts):
                pass
            case "numpy" | "pandas" | "scipy" | "torch", str(), *_:
                return library_value(kind, *parts)
            case _ if kind in MAKERS:
                make, wanted = MAKERS[kind]
                if len(parts) == len(wanted) and all(map(isinstance, parts, wanted, strict=True)):
                    return make(*parts)
        raise ValueError(UNKNOWN)

    def _container(self, module: str, name: str, base: str, argument: Any) -> tuple[Any, Filler]:
        kind = self._decoder.find(module, name)
        fill = functools.partial(fill_container, BASES[base])
        if kind and base_of(kind, self._decoder.own) == base:
            return empty_container(kind, BASES[base], argument), fill
        if not issubclass(BASES[base], (dict, collections.deque)):
            raise unknown_class(module, name)
        self.losses.add(f"A {name.partition('#')[0]}, whose class is not defined here, arrives as a plain {base}")
        # Its keys may have been attributes too.
        similar = Bunch if base == "dict" else BASES[base]
        return empty_container(similar, BASES[base], argument), lambda made, items, _: fill(made, items, {})

    def _global(self, module: str, name: str) -> Any:
        if not self._decoder.allow_pickle:
            raise ValueError("it holds a pickled object, which needs allow_pickle=True")
        if kind := self._decoder.find(module, name):
            return kind
        return functools.reduce(getattr, name.partition("#")[0].split("."), importlib.import_module(module))

    def _class(self, module: str, name: str) -> type:
        if (module, name) not in self._classes:
            kind = self._decoder.find(module, name)
            if not (kind and is_plain_own(kind, self._decoder.own)):
                raise unknown_class(module, name)
            self._classes[module, name] = kind
        return self._classes[module, name]

    def _has_identity(self, module: str, name: str) -> bool:
        kind = self._class(module, name)
        return all(getattr(kind, one) is getattr(object, one) for one in ("__hash__", "__eq__"))


def unknown_class(module: str, name: str) -> ValueError:
    path = name.partition("#")[0]
    return ValueError(f"{module}.{path} is not one of your classes defined or imported outside of the function")
