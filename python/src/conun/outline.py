"""Compares results of two interpreters, allowing for rounding. An outline is a value as plain JSON."""

import collections
import enum
import json
import math
import re
import sys
import types
from collections.abc import Callable, Iterator
from typing import Any

from .limits import MAX_DEPTH
from .remote.objects import attributes_of, is_plain_own

# Relative, by the kind of number.
TOLERANCES = {"float": 1e-6, "float32": 1e-3}
# Rounding errors of results that should be zero.
NEGLIGIBLE = 1e-12
# Values that are visited again through shared references.
MAX_REPEATED = 200_000
CHARACTERS_PER_VALUE = 100
# A range of any length takes a few bytes of a result.
MAX_RANGE = 10**7
NOT_COMPARED = ["not compared"]


def outline(value: Any, own: set[str]) -> Any:
    """Does not use the encoding of results, so that it also shows what gets lost in that."""
    try:
        return Outliner(own).visit(value, is_repeated=False)
    except OverflowError, RecursionError, MemoryError:
        return NOT_COMPARED


class Outliner:
    def __init__(self, own: set[str]) -> None:
        self._own = own
        # By id. Keeping the objects keeps their ids unique.
        self._seen: dict[int, Any] = {}
        self._enclosing: set[int] = set()
        self._repeated = 0

    def visit(self, value: Any, is_repeated: bool) -> Any:
        if self._repeated > MAX_REPEATED or len(self._enclosing) > MAX_DEPTH:
            raise OverflowError
        if id(value) in self._enclosing:
            return ["cycle"]
        is_repeated |= id(value) in self._seen
        if type(value) not in (int, float, str) or sys.getsizeof(value) > CHARACTERS_PER_VALUE:
            self._seen[id(value)] = value
        self._enclosing.add(id(value))
        outlined = outer_level(value, self._own, lambda values: [self.visit(one, is_repeated) for one in values])
        self._enclosing.remove(id(value))
        if is_repeated:
            text = outlined[-1] if isinstance(outlined, list) else outlined
            self._repeated += 1 + (len(text) // CHARACTERS_PER_VALUE if isinstance(text, str) else 0)
        return outlined


def outer_level(value: Any, own: set[str], each: Callable[[Any], list[Any]]) -> Any:
    kind, numpy, pandas = type(value), sys.modules.get("numpy"), sys.modules.get("pandas")
    if value is None or kind in (bool, str):
        return value
    if isinstance(value, enum.Enum):
        return ["enum", kind.__name__, repr(value._value_)]
    if numpy and isinstance(value, (numpy.ndarray, numpy.generic)):
        # Versions of pandas choose different units of time.
        uniform = value.astype(f"{value.dtype.kind}8[ns]") if value.dtype.kind in "mM" else value
        items = each(uniform.ravel().tolist())
        if value.dtype.kind in "fc" and numpy.finfo(value.dtype).bits < 64:
            items = narrowed(items)
        return ["array", str(value.shape), *items] if value.ndim else items[0]
    if pandas and isinstance(value, pandas.DataFrame):
        return [
            "frame",
            *each([value.index, value.columns, value.attrs, *[one.to_numpy() for _, one in value.items()]]),
        ]
    if pandas and isinstance(value, pandas.Series):
        return ["series", *each([value.index, value.name, value.attrs, value.to_numpy()])]
    if pandas and isinstance(value, pandas.RangeIndex) and len(value) > MAX_RANGE:
        raise OverflowError
    if pandas and isinstance(value, (pandas.Index, pandas.api.extensions.ExtensionArray)):
        return ["index", *each([value.to_numpy()])]
    if (sparse := sys.modules.get("scipy.sparse")) and sparse.issparse(value):
        entries = value.tocoo()
        return ["sparse", *each([value.shape, entries.row, entries.col, entries.data])]
    match value:
        case int():
            return value if value.bit_length() <= 64 else ["int", hex(value)]
        case float():
            return ["float", float(value)]
        case complex():
            return ["complex", *each([value.real, value.imag])]
        case set() | frozenset():
            return ["set", *sorted(each(value), key=json.dumps)]
        case dict() | frozendict():
            return ["dict", *sorted(each(value.items()), key=lambda pair: json.dumps(pair[1]))]
        case list() | tuple() | collections.deque():
            return ["sequence", *each(value)]
    if is_plain_own(kind, own) or isinstance(value, types.SimpleNamespace):
        return ["object", kind.__name__, *each([attributes_of(value)])]
    return ["object", kind.__name__, re.sub(r" at 0x[0-9a-fA-F]+", "", str(value))]


def narrowed(items: list[Any]) -> list[Any]:
    return ["float32" if one == "float" else narrowed(one) if isinstance(one, list) else one for one in items]


def differences(here: Any, there: Any) -> Iterator[tuple[Any, Any]]:
    """The smallest parts of two outlines that differ."""
    match here, there:
        case [str(first), float(one)], [str(second), float(other)]:
            tolerance = max(TOLERANCES[first], TOLERANCES[second])
            is_close = math.isclose(one, other, rel_tol=tolerance, abs_tol=NEGLIGIBLE)
            if not is_close and not (math.isnan(one) and math.isnan(other)):
                yield one, other
        case list(), list() if len(here) == len(there) and here[0] == there[0]:
            for pair in zip(here, there, strict=True):
                yield from differences(*pair)
        case _ if here != there:
            yield here, there


def is_reordered(here: Any, there: Any) -> bool:
    def unordered(one: Any) -> Any:
        return sorted(map(unordered, one), key=json.dumps) if isinstance(one, list) else one

    return json.dumps(unordered(here)) == json.dumps(unordered(there))
