"""Makes anew what has travelled as its definition, or as its parts."""

import collections
import dataclasses
import functools
import weakref
from typing import Any

from .script_names import note_definition

_filled: weakref.WeakKeyDictionary[type, set[str]] = weakref.WeakKeyDictionary()


def library_value(library: str, *parts: Any) -> Any:
    if library == "numpy":
        from .arrays import array_of

        return array_of(*parts)
    if library == "torch":
        from .tensors import tensor_of

        return tensor_of(*parts)
    if library == "scipy":
        from .sparse import sparse_of

        return sparse_of(*parts)
    from .frames import frame_of

    return frame_of(*parts)


def array(kind: Any, shape: tuple[int, ...], dtype: str, order: str, data: bytes | bytearray) -> Any:
    return kind(shape, dtype, bytearray(data) if type(data) is bytes else data, order=order)


def read_only(array: Any, kind: type) -> Any:
    array.flags.writeable = False
    return array.view(kind)


def named_tuple(name: str, fields: list[str], defaults: list[Any], module: str) -> type:
    return collections.namedtuple(name, fields, defaults=defaults, module=module)


def fill_class(kind: type, attributes: dict[str, Any]) -> None:
    for name, value in attributes.items():
        setattr(kind, name, value)


def fill_plain_class(kind: type, state: Any) -> None:
    fill, attributes, slots = state
    drop_others(kind, attributes)
    fill(kind, (attributes, slots))


def drop_others(kind: type, attributes: dict[str, Any]) -> None:
    """A kept process fills a class again for other calls, which must not see what only the last ones had."""
    for name in _filled.get(kind, set()) & vars(kind).keys() - attributes.keys():
        delattr(kind, name)
    _filled[kind] = set(attributes)


def fill_dataclass(kind: type, state: Any) -> None:
    attributes, fields, passing, options, types = state
    drop_others(kind, attributes)
    if "__dataclass_fields__" in vars(kind):
        fill_class(kind, attributes)
        return
    fill_class(kind, attributes | {name: dataclasses.field(**field) for name, field in fields.items()})
    kind.__annotations__ = {name: dataclasses.InitVar if name in passing else object for name in fields}
    made: Any = dataclasses.dataclass(**options)(kind)
    for name in fields.keys() - passing:
        made.__annotations__[name] = made.__dataclass_fields__[name].type = types.get(name, object)


def fill_enum(kind: Any, state: Any) -> None:
    attributes, members = state
    fill_class(kind, attributes)
    for name, own in members.items():
        vars(kind[name]).update(own)


def fill_object(value: object, attributes: dict[str, Any]) -> None:
    for name, one in attributes.items():
        object.__setattr__(value, name, one)


def cached(function: Any, options: dict[str, Any]) -> Any:
    return note_definition(functools.lru_cache(**options)(function))
