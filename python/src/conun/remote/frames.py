"""Values of pandas as parts, and back. Parts may be a stranger's."""

import datetime
import importlib
import re
from typing import Any

from .arrays import numpy

pandas = importlib.import_module("pandas")
Extension = pandas.api.extensions.ExtensionArray
NULLABLE = r"boolean|string|(U?Int|Float)\d+"
ZONE = r"[A-Z][\w/+-]*"
# Characters of a frequency: pandas parses long ones in quadratic time.
MAX_STEP = 40


def frame_parts(value: Any) -> tuple[Any, ...] | None:
    parts = taken_apart(value)
    return parts and ("pandas", *parts)


def taken_apart(value: Any) -> tuple[Any, ...] | None:
    if value is pandas.NA or value is pandas.NaT:
        return "missing", value is pandas.NaT
    match value:
        case pandas.DataFrame():
            return (
                "frame",
                value.index,
                value.columns,
                dict(value.attrs),
                *[column.array for _, column in value.items()],
            )
        case pandas.Series():
            return "series", value.array, value.index, value.name, dict(value.attrs)
        case pandas.RangeIndex():
            return "range", range(value.start, value.stop, value.step), value.name
        case pandas.MultiIndex():
            return "levels", list(value.names), *zip(value.levels, value.codes, strict=True)
        case pandas.DatetimeIndex() | pandas.TimedeltaIndex() if value.freq:
            return "regular", value.array, value.name, value.freqstr
        case pandas.Index():
            return "index", value.array, value.name
        case pandas.Categorical():
            return "categories", value.codes, value.categories, value.ordered
        case pandas.Timestamp() | pandas.Timedelta() | pandas.Period() | pandas.Interval():
            return "first", pandas.Index([value]).array
        case pandas.arrays.PeriodArray():
            return "periods", value.asi8, value.freqstr
        case pandas.arrays.IntervalArray():
            return "intervals", value.left.array, value.right.array, value.closed
        case pandas.arrays.DatetimeArray() if value.tz:
            zone = value.tz.utcoffset(None)
            if zone is None and not re.fullmatch(ZONE, str(value.tz)):
                return None
            return "zoned", value.tz_convert(None).to_numpy(), str(value.tz) if zone is None else zone
        case pandas.arrays.SparseArray():
            return "sparse", value.to_dense(), value.fill_value
        case Extension() if str(value.dtype) == "str":
            return "text", value.to_numpy(object, na_value=None)
        case Extension() if re.fullmatch(NULLABLE, str(value.dtype)):
            return "nullable", value.to_numpy(object, na_value=None), str(value.dtype)
        case Extension():
            return "column", numpy.asarray(value)
    return None


def frame_loss(value: Any, parts: tuple[Any, ...]) -> str | None:
    """What the value's parts leave out."""
    if parts[1] == "regular" and (type(value.freq) is pandas.DateOffset or "Custom" in type(value.freq).__name__):
        return f"An index arrives without the calendar of its {type(value.freq).__name__}"
    return None


def are_columns(*values: Any) -> bool:
    return all(isinstance(one, (numpy.ndarray, Extension)) and one.ndim == 1 for one in values)


def are_scalars(values: Any) -> bool:
    """pandas converts other objects by calling their methods."""
    return all(one is None or type(one) in (bool, int, float, str) for one in values.tolist())


def is_level(values: Any, codes: Any) -> bool:
    """A range takes no room until pandas looks up its values."""
    is_small = not isinstance(values, pandas.RangeIndex) or len(values) <= max(len(codes), 2**16)
    are_codes = are_columns(codes) and codes.dtype.kind == "i"
    return isinstance(values, pandas.Index) and are_codes and is_small and values.is_unique


def kept_type(values: Any) -> Any:
    """pandas would take objects for text or dates, and turn None into NaN."""
    return object if values.dtype == object else None


def frame_of(*parts: Any) -> Any:
    match parts:
        case "missing", bool(is_time):
            return pandas.NaT if is_time else pandas.NA
        case "range", range() as values, name:
            return pandas.Index(values, name=name)
        case "frame", pandas.Index() as index, pandas.Index() as names, dict(attrs), *columns:
            if are_columns(*columns) and all(len(one) == len(index) for one in columns):
                series = {at: pandas.Series(one, dtype=kept_type(one)) for at, one in enumerate(columns)}
                frame = pandas.DataFrame(series, pandas.RangeIndex(len(index)))
                frame.index, frame.columns, frame.attrs = index, names, attrs
                return frame
        case "levels", list(names), *pairs if all(type(one) is tuple and len(one) == 2 for one in pairs):
            levels, codes = zip(*pairs, strict=True)
            if all(map(is_level, levels, codes)):
                return pandas.MultiIndex(levels, codes, names=names)
        case kind, values, *rest if are_columns(values):
            return of_column(values, kind, *rest)
    raise ValueError("it is no frame")


def of_column(values: Any, *parts: Any) -> Any:
    match parts:
        case ["column"]:
            return values
        case ["first"] if values.dtype != object:
            return pandas.Index(values)[0]
        case "series", pandas.Index() as index, name, dict(attrs) if len(index) == len(values):
            series = pandas.Series(values, index, kept_type(values), name)
            series.attrs = attrs
            return series
        case "index", name:
            return pandas.Index(values, kept_type(values), name=name, tupleize_cols=False)
        case "regular", name, str(step) if values.dtype.kind in "mM" and len(step) <= MAX_STEP:
            kind = pandas.DatetimeIndex if values.dtype.kind == "M" else pandas.TimedeltaIndex
            try:
                return kind(values, name=name, freq=step)
            except ValueError:  # a calendar of one's own, or another version's name for the step
                return kind(values, name=name)
        case "categories", names, bool(ordered) if is_level(names, values):
            return pandas.Categorical.from_codes(values, names, ordered)
        case "periods", str(step) if values.dtype.kind == "i" and len(step) <= MAX_STEP:
            return pandas.arrays.PeriodArray(values, dtype=pandas.PeriodDtype(step))
        case "intervals", right, str(closed) if are_columns(right) and {values.dtype.kind, right.dtype.kind} <= set(
            "iufmM"
        ):
            return pandas.arrays.IntervalArray.from_arrays(values, right, closed)
        case "zoned", datetime.timedelta() as offset if values.dtype.kind == "M":
            return pandas.DatetimeIndex(values, tz="UTC").tz_convert(datetime.timezone(offset)).array
        # Other names than those of places have pandas open any file.
        case "zoned", str(zone) if values.dtype.kind == "M" and re.fullmatch(ZONE, zone):
            return pandas.DatetimeIndex(values, tz="UTC").tz_convert(zone).array
        case "nullable", str(name) if re.fullmatch(NULLABLE, name) and are_scalars(values):
            return pandas.array(values, name)
        case ["text"] if are_scalars(values):
            # pandas 2 keeps text as objects.
            has_text = pandas.api.types.pandas_dtype("str") != numpy.dtype(str)
            return pandas.array(values, "str") if has_text else numpy.where(pandas.isna(values), numpy.nan, values)
        case "sparse", fill if values.dtype != object or are_scalars(values):
            if type(fill).__module__.partition(".")[0] in (
                "builtins",
                "numpy",
                "pandas",
            ) and pandas.api.types.is_scalar(fill):
                return pandas.arrays.SparseArray(values, fill_value=fill, dtype=values.dtype)
    raise ValueError("it is no column")
