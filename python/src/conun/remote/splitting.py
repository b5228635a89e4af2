"""Takes apart results that are more than numbers, texts and plain containers."""

import collections
import datetime
import enum
import os
import struct
from typing import Any

from .objects import BASES, FACTORIES, attributes_of, base_of, is_plain_own, is_special, name_of
from .parts import TIMINGS, BaseEncoder, Deferred, Unchecked

Parts = tuple[Any, ...]
# The parts that create a value, and those that fill it.
Split = tuple[Parts, Parts]
AS_TEXT = {"datetime.date", "decimal.Decimal", "uuid.UUID", "pathlib.PurePosixPath", "pathlib.PureWindowsPath"}


def split(value: Any, encoder: BaseEncoder) -> Split:
    kind = type(value)
    if kind is dict:
        return ("dict",), tuple(one for key, item in value.items() for one in (key, marked_timing(key, item, value)))
    if parts := standard_parts(value) or scientific_parts(value, encoder):
        return parts, ()
    if encoder.allow_pickle:
        from .reducing import reduced

        return reduced(value)
    return container_split(value, encoder) or own_split(value, encoder) or (nearest_parts(value, encoder), ())


def marked_timing(key: Any, value: Any, keys: Any) -> Any:
    """scikit-learn gives fit and score times together. One of these names alone may mean anything."""
    if type(key) is not str or key not in TIMINGS:
        return value
    is_paired = key == "refit_time_" or (key.replace("fit", "score") in keys and key.replace("score", "fit") in keys)
    plain = value.to_numpy() if public_name(value) == "pandas.NumpyExtensionArray" else value
    is_vector = public_name(plain) == "numpy.ndarray" and plain.dtype == "<f8" and plain.ndim == 1
    return Deferred(timing_node, plain) if is_paired and (type(plain) is float or is_vector) else value


def timing_node(value: Any, encoder: BaseEncoder) -> list[Any]:
    if type(value) is float:
        return ["timing", encoder.encode(Unchecked(struct.pack("<d", value)))]
    return ["numpy", "timings", encoder.encode(Unchecked(value.tobytes()))]


def public_name(value: Any) -> str:
    return f"{str(type(value).__module__).partition('.')[0]}.{type(value).__name__}"


def standard_parts(value: Any) -> Parts | None:
    match public_name(value):
        case "builtins.complex":
            return "complex", value.real, value.imag
        case "builtins.frozendict":
            return "frozendict", *(one for pair in value.items() for one in pair)
        case "builtins.range":
            return "range", value.start, value.stop, value.step
        case "builtins.bytearray":
            return "bytearray", bytes(value)
        case "fractions.Fraction":
            return "Fraction", value.numerator, value.denominator
        case "pathlib.PosixPath" | "pathlib.WindowsPath":
            return "Path", str(value)
        case "datetime.timedelta":
            return "timedelta", value.days, value.seconds, value.microseconds
        case "datetime.timezone":
            return "timezone", *(*value.__getinitargs__(), None)[:2]
        case "zoneinfo.ZoneInfo" if value.key:
            return "ZoneInfo", value.key
        case "datetime.datetime" | "datetime.time" if value.tzinfo is None and not value.fold:
            return type(value).__name__, str(value)
        case "datetime.datetime" | "datetime.time" if value.tzinfo is None or standard_parts(value.tzinfo):
            return "zoned", value.replace(tzinfo=None, fold=0), value.tzinfo, value.fold
        case name if name in AS_TEXT:
            return type(value).__name__, str(value)
    return None


def scientific_parts(value: Any, encoder: BaseEncoder) -> Parts | None:
    """None also if they would lose something that the value's pickle can keep."""
    parts = loss = None
    match str(type(value).__module__).split("."):
        case "numpy", *_:
            from .arrays import result_parts

            parts = result_parts(value)
        case "pandas", *_:
            from .frames import frame_loss, frame_parts

            if parts := frame_parts(value):
                loss = frame_loss(value, parts)
            # numpy has no such type, and the nearest one changes values, such as large integers beside missing ones.
            if parts and parts[1] == "column" and not hasattr(value, "_ndarray"):
                return None
            if parts and parts[1] == "frame":
                columns = zip(value.columns, parts[5:], strict=True)
                parts = *parts[:5], *[marked_timing(name, one, value.columns) for name, one in columns]
        case "scipy", "sparse", *_:
            from .sparse import sparse_parts

            parts = sparse_parts(value)
        case ["torch"] if type(value).__name__ == "Size":
            parts = "torch", "Size", *value
        case "torch", *_:
            from .tensors import is_dense, tensor_parts

            if is_dense(value):
                parts = tensor_parts(value)
                loss = "A tensor arrives without its attributes" if vars(value) else None
    if loss and encoder.allow_pickle:
        return None
    if loss:
        encoder.losses[loss] = None
    return parts


def own_split(value: Any, encoder: BaseEncoder) -> Split | None:
    kind = type(value)
    if not is_plain_own(kind, encoder.own):
        return None
    head = "own", *name_of(kind)
    if isinstance(value, enum.Flag):
        return (*head, value._value_), ()
    if isinstance(value, enum.Enum):
        # `_missing_` may make a member that the class does not list.
        if value._name_ not in kind.__members__:
            raise TypeError(f"{value!r} cannot come back, because its enum does not declare it: return its value.")
        return (*head, value._name_), ()
    if isinstance(value, tuple):
        return (*head, tuple(tuple.__iter__(value))), ()
    return head, (ordinary_attributes(value, encoder),)


def ordinary_attributes(value: Any, encoder: BaseEncoder) -> dict[str, Any]:
    attributes = attributes_of(value)
    if getattr(getattr(type(value), "__setstate__", None), "__module__", "dataclasses") != "dataclasses":
        encoder.losses[f"A {type(value).__name__} arrives with its attributes, but its __setstate__ is not called"] = (
            None
        )
    for name in filter(is_special, attributes):
        encoder.losses[f"A {type(value).__name__} arrives without its attribute {name}"] = None
    return {name: one for name, one in attributes.items() if not is_special(name)}


def container_split(value: Any, encoder: BaseEncoder) -> Split | None:
    """Reads a container through the methods of its base, with which the requester fills it."""
    kind = type(value)
    name = base_of(kind, encoder.own)
    if name is None or (name == "tuple" and not attributes_of(value)):
        return None
    base = BASES[name]
    argument: Any = None
    items: Any = None
    is_own_dict = getattr(value, "__dict__", None) is value if kind.__dictoffset__ else False
    if isinstance(value, dict):
        items = dict(base.items(value))
        if (is_own_dict or hasattr(kind, "__getattr__")) and any(map(is_special, items)):
            return None
    elif name == "tuple":
        argument = tuple(base.__iter__(value))
    elif name != "SimpleNamespace":
        items = set(value) if name == "set" else list(base.__iter__(value))
    if name == "deque":
        argument = value.maxlen
    if name == "defaultdict":
        argument = next((key for key, one in FACTORIES.items() if one is value.default_factory), None)
        if argument is None:
            encoder.losses[f"A {kind.__name__} arrives without its default_factory"] = None
    attributes: Any = None if is_own_dict else Deferred(optional_attributes, value)
    if name in ("SimpleNamespace", "list", "set"):
        attributes = ordinary_attributes(value, encoder)
    return ("instance", *name_of(kind), name, argument), (items, attributes)


def optional_attributes(value: Any, encoder: BaseEncoder) -> Any:
    """A dict, tuple or deque returns even if its attributes cannot."""
    known = len(encoder.seen)
    written = len(encoder.sections)
    try:
        return encoder.encode(ordinary_attributes(value, encoder))
    except TypeError:
        while len(encoder.seen) > known:
            encoder.seen.popitem()
        del encoder.sections[written:]
        encoder.losses[f"A {type(value).__name__} arrives without its attributes"] = None
        return ["dict"]


def nearest_parts(value: Any, encoder: BaseEncoder) -> Parts:
    """For a class that the requester cannot safely create: the parts of a similar value."""
    kind = type(value)
    fields = getattr(kind, "_fields", None) or getattr(kind, "__match_args__", ())
    parts: Parts
    match value:
        # These two say what they lack when it is used.
        case dict() if hasattr(kind, "__getattr__"):
            return "Bunch", dict(value)
        case tuple() if fields and len(fields) == len(value):
            further = {name: getattr(value, name) for name in getattr(kind, "_extra_fields", ())}
            return "Record", dict(zip(fields, value, strict=True)), further
        case datetime.datetime() | datetime.time() if kind.__module__ == "datetime":
            # pytz calculates with a fixed offset too. With any other zone that changes, sums would be wrong.
            zone: Any = value.tzinfo
            if zone.utcoffset(None) is None and not public_name(zone).startswith("pytz."):
                advice = "Use zoneinfo.ZoneInfo, or allow_pickle=True with a pool that you trust."
                raise TypeError(f"A {kind.__name__} in a zone of {public_name(zone)} cannot come back. {advice}")
            encoder.losses[f"A {kind.__name__} arrives with a fixed offset for its {public_name(zone)}"] = None
            return kind.__name__, str(value)
        case collections.Counter():
            parts = "Counter", dict(value)
        case collections.OrderedDict():
            parts = "OrderedDict", dict(value)
        case dict():
            parts = "dict", *[one for pair in value.items() for one in pair]
        case tuple():
            parts = "tuple", *value
        case collections.deque():
            parts = "deque", list(value), value.maxlen
        case complex():
            parts = "complex", value.real, value.imag
        case bytearray():
            parts = "bytearray", bytes(value)
        case datetime.timedelta():
            parts = "timedelta", value.days, value.seconds, value.microseconds
        case os.PathLike():
            parts = "Path", os.fspath(value)
        case _:
            is_typed = public_name(value).startswith(("numpy.", "pandas.")) and hasattr(value, "dtype")
            name = f"{kind.__name__} of type {value.dtype}" if is_typed else kind.__name__
            raise TypeError(
                f"A {name} cannot come back: return numbers, texts, containers, arrays, frames, "
                "or plain objects of your own classes. From a pool that you trust, allow_pickle=True returns others."
            )
    encoder.losses[f"A {kind.__name__} arrives as a plain {parts[0]}"] = None
    return parts
