"""Values of pandas as parts, and back. Parts may be a stranger's."""

import datetime
import importlib
import re
from typing import Any

from .arrays import numpy

pandas = importlib.import_module("pandas")
Extension = pandas.api.extensions.ExtensionArray
NULLABLE = r"boolean|string|(U?Int|Float)\d+"


def frame_parts(value: Any) -> tuple[Any, ...] | None:
    parts = taken_apart(value)
    return parts and ("pandas", *parts)


def taken_apart(value: Any) -> tuple[Any, ...] | None:
    if value is pandas.NA or value is pandas.NaT:
        return "missing", value is pandas.NaT
    match value:
        case pandas.DataFrame():
            return "frame", value.index, value.columns, *[column.array for _, column in value.items()]
        case pandas.Series():
            return "series", value.array, value.index, value.name
        case pandas.RangeIndex():
            return "range", range(value.start, value.stop, value.step), value.name
        case pandas.MultiIndex():
            return "levels", list(value.names), *[value.get_level_values(at).array for at in range(value.nlevels)]
        case pandas.DatetimeIndex() | pandas.TimedeltaIndex() if value.freq:
            return "regular", value.array, value.name, value.freqstr
        case pandas.Index():
            return "index", value.array, value.name
        case pandas.Categorical():
            return "categories", value.codes, value.categories.array, value.ordered
        case pandas.Timestamp() | pandas.Timedelta() | pandas.Period() | pandas.Interval():
            return "first", pandas.Index([value]).array
        case pandas.arrays.PeriodArray():
            return "periods", value.asi8, value.freqstr
        case pandas.arrays.IntervalArray():
            return "intervals", value.left.array, value.right.array, value.closed
        case pandas.arrays.DatetimeArray() if value.tz:
            zone = value.tz.utcoffset(None)
            return "zoned", value.tz_convert(None).to_numpy(), str(value.tz) if zone is None else zone
        case Extension() if re.fullmatch(NULLABLE, str(value.dtype)):
            return "nullable", value.to_numpy(object, na_value=None), str(value.dtype)
        case Extension():
            return "column", numpy.asarray(value)
    return None


def are_columns(*values: Any) -> bool:
    return all(isinstance(one, (numpy.ndarray, Extension)) and one.ndim == 1 for one in values)


def frame_of(*parts: Any) -> Any:
    match parts:
        case "missing", bool(is_time):
            return pandas.NaT if is_time else pandas.NA
        case "range", range() as values, name:
            return pandas.Index(values, name=name)
        case "frame", pandas.Index() as index, pandas.Index() as names, *columns:
            if are_columns(*columns) and all(len(one) == len(index) for one in columns):
                return pandas.DataFrame(dict(enumerate(columns)), index).set_axis(names, axis=1)
        case "levels", list(names), *levels if are_columns(*levels):
            return pandas.MultiIndex.from_arrays(levels, names=names)
        case kind, values, *rest if are_columns(values):
            return of_column(values, kind, *rest)
    raise ValueError("it is no frame")


def of_column(values: Any, *parts: Any) -> Any:
    match parts:
        case ["column"]:
            return values
        case ["first"]:
            return pandas.Index(values)[0]
        case "series", pandas.Index() as index, name if len(index) == len(values):
            return pandas.Series(values, index, name=name)
        case "index", name:
            return pandas.Index(values, name=name, tupleize_cols=False)
        case "regular", name, str(step):
            kind = pandas.DatetimeIndex if values.dtype.kind == "M" else pandas.TimedeltaIndex
            try:
                return kind(values, name=name, freq=step)
            except ValueError:  # a calendar of one's own, or another version's name for the step
                return kind(values, name=name)
        case "categories", names, bool(ordered) if are_columns(names):
            return pandas.Categorical.from_codes(values, names, ordered)
        case "periods", str(step):
            return pandas.arrays.PeriodArray(values, dtype=pandas.PeriodDtype(step))
        case "intervals", right, str(closed) if are_columns(right):
            return pandas.arrays.IntervalArray.from_arrays(values, right, closed)
        case "zoned", datetime.timedelta() as offset:
            return pandas.DatetimeIndex(values, tz="UTC").tz_convert(datetime.timezone(offset)).array
        # Other names than those of places have pandas open any file.
        case "zoned", str(zone) if re.fullmatch(r"[A-Z][\w/+-]*", zone):
            return pandas.DatetimeIndex(values, tz="UTC").tz_convert(zone).array
        case "nullable", str(name) if re.fullmatch(NULLABLE, name):
            return pandas.array(values, name)
    raise ValueError("it is no column")
