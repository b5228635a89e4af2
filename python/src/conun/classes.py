"""Sends classes without what Python has written into them: that has no text, and the workers' Python writes its own."""

import collections
import dataclasses
import enum
import inspect
import types
from typing import Any

from .remote import making

ANNOTATIONS = {"__annotations__", "__annotate_func__", "__annotations_cache__", "__classdictcell__"}
OF_DATACLASSES = {"__dataclass_fields__", "__dataclass_params__", "__slots__", "_abc_impl"}
FIELD = "default", "default_factory", "init", "repr", "hash", "compare", "kw_only", "metadata"
OPTIONS = "init", "repr", "eq", "order", "unsafe_hash", "frozen"


def portable(kind: type, reduced: tuple[Any, ...]) -> tuple[Any, ...]:
    """reduced: how cloudpickle would send it."""
    make, arguments, (written, slots), _, _, fill = reduced
    attributes = {name: one for name, one in written.items() if name not in ANNOTATIONS and not is_generated(one)}
    attributes["__qualname__"] = kind.__qualname__
    if "__dataclass_fields__" in vars(kind):
        return make, arguments, dataclass_state(kind, attributes), None, None, making.fill_dataclass
    if issubclass(kind, tuple) and "_fields" in vars(kind):
        fields, defaults = written["_fields"], list(written["_field_defaults"].values())
        added = {name: one for name, one in attributes.items() if name not in (*fields, "__orig_bases__")}
        definition = kind.__name__, fields, defaults, kind.__module__
        return making.named_tuple, definition, added, None, None, making.fill_class
    if issubclass(kind, enum.Enum):
        methods = types.FunctionType, classmethod, staticmethod, property
        attributes = {name: one for name, one in attributes.items() if name[0] != "_" or isinstance(one, methods)}
    return make, arguments, (attributes, slots), None, None, fill


def is_generated(attribute: Any) -> bool:
    function = attribute.__func__ if isinstance(attribute, (classmethod, staticmethod)) else attribute
    if not isinstance(function, types.FunctionType):
        return False
    code = getattr(inspect.unwrap(function), "__code__", function.__code__)
    is_special = function.__name__.startswith("__")
    makers = dataclasses.__file__, collections.__file__, enum.__file__
    return code.co_filename in makers or (is_special and code.co_filename == "<string>")


def dataclass_state(kind: Any, attributes: dict[str, Any]) -> tuple[Any, ...]:
    inherited = [one for base in kind.__bases__ for one in getattr(base, "__dataclass_fields__", {}).values()]
    declared = [one for one in kind.__dataclass_fields__.values() if one not in inherited]
    passing = [one.name for one in declared if one._field_type.name == "_FIELD_INITVAR"]
    fields = {
        one.name: {key: getattr(one, key) for key in FIELD if getattr(one, key) is not dataclasses.MISSING}
        for one in declared
        if one in dataclasses.fields(kind) or one.name in passing
    }
    options = {key: getattr(kind.__dataclass_params__, key) for key in OPTIONS}
    return {name: one for name, one in attributes.items() if name not in OF_DATACLASSES}, fields, passing, options
