"""Values of numpy as parts, and back. Parts may be a stranger's."""

import importlib
import io
from typing import Any

# A statement would choose the engine with numpy for every map.
numpy = importlib.import_module("numpy")


def array_parts(value: Any) -> tuple[Any, ...] | None:
    if type(value) is not numpy.ndarray and not isinstance(value, numpy.generic):
        return None
    if value.dtype == object:
        return "numpy", "objects", value.shape, value.ravel().tolist()
    file = io.BytesIO()
    numpy.save(file, value, allow_pickle=False)
    return "numpy", "scalar" if isinstance(value, numpy.generic) else "array", file.getvalue()


def array_of(*parts: Any) -> Any:
    match parts:
        case "array", bytes(data):
            array = numpy.lib.format.read_array(io.BytesIO(data), allow_pickle=False)
            if array.size <= len(data):
                return array
        case "scalar", data:
            return array_of("array", data)[()]
        case "objects", tuple(shape), list(values) if all(type(size) is int for size in shape):
            return numpy.fromiter(values, object, len(values)).reshape(shape)
    raise ValueError("it is no array")
