"""Values of numpy as parts, and back. Parts may be a stranger's."""

import importlib
import io
import math
import sys
from collections.abc import Iterator
from typing import Any

from .preferences import HAS_SECTIONS

# A statement would choose the engine with numpy for every map.
numpy = importlib.import_module("numpy")
FLOATS = "float16", "float32", "float64"
# How many times larger than its fields a record may be.
MAX_PADDING = 8


def array_parts(value: Any) -> tuple[Any, ...] | None:
    kind = type(value).__name__
    if kind == "MaskedConstant":
        return "numpy", "masked"
    if kind == "MaskedArray":
        fill = numpy.asarray(value.fill_value)
        return "numpy", "masked", value.data, numpy.asarray(value.mask), fill, bool(value.hardmask)
    if kind in ("matrix", "recarray"):
        return "numpy", kind, numpy.asarray(value)
    if type(value) is not numpy.ndarray and not isinstance(value, numpy.generic):
        return None
    if value.dtype == object:
        return "numpy", "objects", value.shape, value.ravel().tolist()
    # The format of `numpy.save` has no place for the following.
    if value.dtype.kind == "T":
        missing = [value.dtype.na_object] if hasattr(value.dtype, "na_object") else []
        return "numpy", "strings", value.shape, value.ravel().tolist(), value.dtype.coerce, *missing
    if isinstance(value, numpy.bytes_) and value.endswith(b"\0"):
        return "numpy", "text", bytes.__bytes__(value)
    if isinstance(value, numpy.str_) and value.endswith("\0"):
        return "numpy", "text", str.__str__(value)
    file = io.BytesIO()
    numpy.save(file, value, allow_pickle=False)
    parts = "scalar" if isinstance(value, numpy.generic) else "array", file.getvalue()
    if value.dtype.char in "gG":
        return "numpy", "long", int(numpy.finfo(value.dtype).nmant), *parts
    if any(flags := alignment_of(value.dtype)):
        return "numpy", "aligned", flags, *parts
    return "numpy", *parts


def alignment_of(dtype: Any) -> list[bool]:
    """Whether it is an aligned structure, and then the same of each structure within it."""
    if dtype.base.names is None:
        return []
    inner = [flag for name in dtype.base.names for flag in alignment_of(dtype.base[name])]
    return [dtype.base.isalignedstruct, *inner]


def aligned(dtype: Any, flags: Iterator[Any]) -> Any:
    base = dtype.base
    if base.names is None:
        return dtype
    is_aligned, fields = next(flags) is True, [base.fields[name] for name in base.names]
    layout = {
        "names": base.names,
        "formats": [aligned(one[0], flags) for one in fields],
        "offsets": [one[1] for one in fields],
        "titles": [one[2] if len(one) > 2 else None for one in fields],
        "itemsize": base.itemsize,
    }
    made = numpy.dtype(layout, align=is_aligned)
    return numpy.dtype((made, dtype.shape)) if dtype.shape else made


def strings_of(shape: tuple[Any, ...], items: list[Any], coerces: bool, missing: list[Any]) -> Any:
    """missing: the value that stands for a missing one, if the type has such a value."""
    plain = str, float, type(None), type(getattr(sys.modules.get("pandas"), "NA", None))
    if any(type(size) is not int for size in shape) or any(type(one) not in plain for one in [*items, *missing]):
        raise ValueError("it is no array")
    dtype = numpy.dtypes.StringDType(coerce=coerces, **({"na_object": missing[0]} if missing else {}))
    return numpy.array(items, dtype).reshape(shape)


def result_parts(value: Any) -> tuple[Any, ...] | None:
    """As `array_parts`, in forms that show spot checks every float and no padding."""
    if isinstance(value, numpy.floating) and value.dtype.name in FLOATS:
        return "numpy", "floats", value.dtype.name, None, [float(value)]
    if type(value) not in (numpy.ndarray, numpy.void):
        return array_parts(value)
    if not HAS_SECTIONS and value.dtype.isnative and value.dtype.name in FLOATS:
        return "numpy", "floats", value.dtype.name, value.shape, value.ravel().tolist()
    if value.dtype.hasobject and value.dtype.kind not in "OT":
        return None
    if value.dtype.names and value.size:
        fields = [numpy.asarray(value)[name] for name in value.dtype.names]
        if 0 < value.nbytes <= MAX_PADDING * unpadded_bytes(numpy.asarray(value)) and value.itemsize <= 2**16:
            shape = None if type(value) is numpy.void else value.shape
            return "numpy", "fields", numpy.empty(0, value.dtype), shape, *fields
    return array_parts(value)


def records_of(dtype: Any, shape: tuple[Any, ...], fields: list[Any]) -> Any:
    is_typed = all(type(size) is int for size in shape) and all(type(one) is numpy.ndarray for one in fields)
    if not is_typed or [(one.dtype, one.shape) for one in fields] != [
        (dtype[name].base, shape + dtype[name].shape) for name in dtype.names
    ]:
        raise ValueError("its fields do not fit its records")
    if not 0 < math.prod(shape) * dtype.itemsize <= MAX_PADDING * sum(unpadded_bytes(one) for one in fields):
        raise ValueError("its records are mostly padding")
    records = numpy.zeros(shape, dtype)
    for name, field in zip(dtype.names, fields, strict=True):
        records[name] = field
    return records


def unpadded_bytes(array: Any) -> int:
    names = array.dtype.names
    return int(array.nbytes) if names is None else sum(unpadded_bytes(array[name]) for name in names)


def is_complete(data: bytes) -> bool:
    """Whether the data holds what its header declares: numpy reserves that much memory before it reads."""
    file, npy = io.BytesIO(data), numpy.lib.format
    is_first_version = npy.read_magic(file) == (1, 0)
    shape, _, dtype = (npy.read_array_header_1_0 if is_first_version else npy.read_array_header_2_0)(file)
    return (
        min(shape, default=0) >= 0
        and math.prod(shape) * max(1, dtype.itemsize) <= len(data)
        and dtype.itemsize <= max(len(data), 2**16)
    )


def array_of(*parts: Any) -> Any:
    match parts:
        case "array", bytes(data) if is_complete(data):
            return numpy.lib.format.read_array(io.BytesIO(data), allow_pickle=False)
        case "long", int(bits), "array" | "scalar" as kind, data:
            if bits != numpy.finfo(numpy.longdouble).nmant:
                raise ValueError("longdouble has another format on workers than on your machine: use float64")
            return array_of(kind, data)
        case "aligned", list(flags), "array" | "scalar" as kind, data:
            array = array_of("array", data)
            array = array.view(aligned(array.dtype, iter(flags)))
            return array if kind == "array" else array[()]
        case "strings", tuple(shape), list(items), bool(coerces), *missing:
            return strings_of(shape, items, coerces, missing)
        case "text", bytes() | str() as text:
            return numpy.bytes_(text) if isinstance(text, bytes) else numpy.str_(text)
        case "fields", numpy.ndarray() as empty, None, *fields:
            return records_of(empty.dtype, (), fields)[()]
        case "fields", numpy.ndarray() as empty, tuple(shape), *fields:
            return records_of(empty.dtype, shape, fields)
        case "timings", bytes(data):
            return numpy.frombuffer(data, "<f8").copy()
        case ["masked"]:
            return numpy.ma.masked
        case "masked", numpy.ndarray() as data, numpy.ndarray() as mask, numpy.ndarray(ndim=0) as fill, bool(is_hard):
            if mask.dtype == numpy.ma.make_mask_descr(data.dtype) and mask.shape in ((), data.shape):
                # The default fill value of a narrow type does not fit into that type.
                made = numpy.ma.MaskedArray(data, mask if mask.ndim else mask[()], hard_mask=is_hard)
                made._fill_value = fill
                return made
        case "matrix" | "recarray" as kind, numpy.ndarray() as array:
            return array.view(getattr(numpy, kind))
        case "scalar", data:
            return array_of("array", data)[()]
        case "floats", str(name), None, [float(number)] if name in FLOATS:
            return numpy.dtype(name).type(number)
        case "floats", str(name), tuple(shape), list(items) if name in FLOATS:
            if all(type(size) is int for size in shape) and all(type(one) is float for one in items):
                return numpy.array(items, name).reshape(shape)
        case "objects", tuple(shape), list(items) if all(type(size) is int for size in shape):
            return numpy.fromiter(items, object, len(items)).reshape(shape)
    raise ValueError("it is no array")
