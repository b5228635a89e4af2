"""Values as they travel. Runs at both ends, which have other versions of Python, numpy and pandas; so it imports no sibling.

A result comes from a stranger: it names no function but `rebuild`, which makes nothing but data.
"""

import ast
import collections
import datetime
import decimal
import fractions
import io
import pickle
import sys
import types
from collections.abc import Callable
from typing import Any

PLAIN: dict[type, Callable[[Any], tuple[Any, ...]]] = {
    complex: lambda value: (value.real, value.imag),
    range: lambda value: (value.start, value.stop, value.step),
    collections.OrderedDict: lambda value: (list(value.items()),),
    collections.Counter: lambda value: (dict(value),),
    collections.deque: lambda value: (list(value), value.maxlen),
    decimal.Decimal: lambda value: (str(value),),
    fractions.Fraction: lambda value: (value.numerator, value.denominator),
    datetime.timedelta: lambda value: (value.days, value.seconds, value.microseconds),
    datetime.date: lambda value: (value.year, value.month, value.day),
}


def describe(value: Any) -> tuple[Any, ...] | None:
    """A value of numpy or pandas as arguments of `rebuild`; None for others."""
    numpy, pandas = sys.modules.get("numpy"), sys.modules.get("pandas")
    if numpy and (type(value) is numpy.ndarray or isinstance(value, numpy.generic)):
        if value.dtype == object:
            return "objects", value.shape, value.ravel().tolist()
        file = io.BytesIO()
        numpy.save(file, value, allow_pickle=False)
        return "array", file.getvalue(), isinstance(value, numpy.generic)
    if not pandas:
        return None
    if value is pandas.NA or value is pandas.NaT:
        return "missing", value is pandas.NaT
    if isinstance(value, pandas.DataFrame):
        return "frame", [value.iloc[:, at].array for at in range(value.shape[1])], value.index, value.columns
    if isinstance(value, pandas.Series):
        return "series", value.array, value.index, value.name
    if isinstance(value, pandas.RangeIndex):
        return "index", range(value.start, value.stop, value.step), value.name
    if isinstance(value, pandas.MultiIndex):
        return "levels", [value.get_level_values(at) for at in range(value.nlevels)]
    if isinstance(value, pandas.Index):
        return "index", value.array, value.name
    if isinstance(value, pandas.Categorical):
        return "categories", value.codes, value.categories, value.ordered
    if isinstance(value, pandas.Timestamp):
        return "moments", value.to_datetime64(), value.tz and str(value.tz)
    if isinstance(value, pandas.Timedelta):
        return "duration", value.to_timedelta64()
    if isinstance(value, pandas.arrays.DatetimeArray) and value.tz:
        return "moments", value.tz_convert(None).to_numpy(), str(value.tz)
    if isinstance(value, pandas.api.extensions.ExtensionArray):
        name = str(value.dtype)
        is_masked = name in ("boolean", "string") or name.startswith(("Int", "UInt", "Float"))
        return "column", value.to_numpy(object) if is_masked else value.to_numpy(), name if is_masked else None
    return None


def rebuild(kind: str, *parts: Any) -> Any:
    """What `describe` or `ResultWriter` has taken apart."""
    for plain in PLAIN:
        if kind == plain.__name__:
            return plain(*parts)
    if kind == "datetime":
        return datetime.datetime.fromisoformat(*parts)
    if kind == "dict":
        return dict(*parts)
    import numpy

    if kind == "array":
        array = numpy.load(io.BytesIO(parts[0]), allow_pickle=False)
        return array[()] if parts[1] else array
    if kind == "objects":
        return numpy.fromiter(parts[1], object, len(parts[1])).reshape(parts[0])
    import pandas

    def moments(values: Any, zone: str | None) -> Any:
        made = pandas.DatetimeIndex(values).array if values.ndim else pandas.Timestamp(values)
        return made.tz_localize("UTC").tz_convert(zone) if zone else made

    makers: dict[str, Callable[..., Any]] = {
        "missing": lambda is_time: pandas.NaT if is_time else pandas.NA,
        "frame": lambda arrays, index, names: pandas.DataFrame(dict(enumerate(arrays)), index).set_axis(names, axis=1),
        "series": lambda values, index, name: pandas.Series(values, index, name=name),
        "index": lambda values, name: pandas.Index(values, name=name, tupleize_cols=False),
        "levels": pandas.MultiIndex.from_arrays,
        "categories": pandas.Categorical.from_codes,
        "moments": moments,
        "duration": pandas.Timedelta,
        "column": lambda values, name: pandas.array(values, name) if name else values,
    }
    return makers[kind](*parts)


def compiled(source: str, path: list[str], file: str, line: int) -> types.CodeType:
    """The code of a function that has travelled as text, by the names of what it is wrapped in."""
    tree = ast.parse(source)
    function: Any = tree
    for _ in path:
        function = function.body[-1]
    code = compile(ast.increment_lineno(tree, max(0, line - function.lineno)), file, "exec")
    for name in path:
        code = next(one for one in code.co_consts if isinstance(one, types.CodeType) and one.co_name == name)
    return code


class ResultWriter(pickle.Pickler):
    """Writes a result. Objects of the requester's own classes go as their name and their attributes."""

    def __init__(self, file: io.BytesIO, own: set[str]) -> None:
        super().__init__(file, protocol=5)
        self.own = own

    def reducer_override(self, value: Any) -> Any:
        kind = type(value)
        if value is rebuild:
            return NotImplemented
        parts = describe(value)
        if kind in PLAIN:
            parts = kind.__name__, *PLAIN[kind](value)
        elif kind is datetime.datetime:
            parts = "datetime", value.isoformat()
        elif kind.__module__.partition(".")[0] in self.own and (isinstance(value, tuple) or hasattr(value, "__dict__")):
            parts = "own", kind.__module__, kind.__qualname__, tuple(value) if isinstance(value, tuple) else vars(value)
        elif parts is None and isinstance(value, dict):
            parts = "dict", list(value.items())
        if parts is None:
            raise TypeError(f"A {kind.__name__} cannot come back: return numbers, texts, lists, arrays, frames, or your own objects.")
        return rebuild, parts
