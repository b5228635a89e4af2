"""Sends classes without what Python has written into them: that has no text, and the workers' Python writes its own."""

import annotationlib
import collections
import dataclasses
import enum
import inspect
import itertools
import types
import typing
import weakref
from typing import Any

from .remote import making
from .remote.objects import SENT_NAME

ANNOTATIONS = {"__annotations__", "__annotate_func__", "__annotations_cache__", "__classdictcell__"}
OF_DATACLASSES = {"__dataclass_fields__", "__dataclass_params__", "__slots__", "_abc_impl"}
FIELD = "default", "default_factory", "init", "repr", "hash", "compare", "kw_only", "metadata"
OF_MEMBERS = {"_name_", "_value_", "_sort_order_", "_inverted_", "__objclass__"}
OPTIONS = "init", "repr", "eq", "order", "unsafe_hash", "frozen"

_sent_names: weakref.WeakKeyDictionary[type, str] = weakref.WeakKeyDictionary()
_definitions: dict[str, itertools.count[int]] = collections.defaultdict(lambda: itertools.count(1))


def sent_name(kind: type) -> str:
    """The name by which results refer to it. No other class of this process gets the same."""
    name = kind.__qualname__
    return _sent_names.get(kind) or _sent_names.setdefault(kind, f"{name}#{next(_definitions[name])}")


def portable(kind: type, reduced: tuple[Any, ...], hints: dict[str, Any]) -> tuple[Any, ...]:
    """reduced: how cloudpickle would send it. hints: what is sent for its annotations."""
    make, arguments, (written, slots), _, _, fill = reduced
    attributes = {name: one for name, one in written.items() if name not in ANNOTATIONS and not is_generated(one)}
    attributes["__qualname__"] = kind.__qualname__
    attributes[SENT_NAME] = sent_name(kind)
    if "__dataclass_fields__" in vars(kind):
        return make, arguments, (*dataclass_state(kind, attributes), hints), None, None, making.fill_dataclass
    if hints:
        attributes["__annotations__"] = hints
    if issubclass(kind, tuple) and "_fields" in vars(kind):
        fields, defaults = written["_fields"], list(written["_field_defaults"].values())
        added = {name: one for name, one in attributes.items() if name not in (*fields, "__orig_bases__")}
        definition = kind.__name__, fields, defaults, kind.__module__
        return making.named_tuple, definition, added, None, None, making.fill_class
    if issubclass(kind, enum.Enum):
        # cloudpickle leaves out aliases, and the names of combined flags.
        values = {name: member._value_ for name, member in kind.__members__.items()}
        return (
            make,
            (*arguments[:3], values, *arguments[4:]),
            enum_state(kind, attributes),
            None,
            None,
            making.fill_enum,
        )
    return make, arguments, (fill, attributes, slots), None, None, making.fill_plain_class


def annotations_of(value: Any) -> dict[str, Any]:
    """One that cannot be evaluated, as with an import under `TYPE_CHECKING`, is given as its text."""
    try:
        return annotationlib.get_annotations(value)
    except Exception:
        found = annotationlib.get_annotations(value, format=annotationlib.Format.FORWARDREF)
        texts = annotationlib.get_annotations(value, format=annotationlib.Format.STRING)
        return {name: texts[name] if has_forward_reference(one) else one for name, one in found.items()}


def has_forward_reference(hint: Any) -> bool:
    parts = hint if isinstance(hint, list) else typing.get_args(hint)
    return isinstance(hint, annotationlib.ForwardRef) or any(map(has_forward_reference, parts))


def enum_state(kind: type[enum.Enum], attributes: dict[str, Any]) -> tuple[Any, ...]:
    methods = types.FunctionType, classmethod, staticmethod, property
    kept = {
        name: one
        for name, one in attributes.items()
        if name not in kind.__members__
        and (name[0] != "_" or name in ("_boundary_", SENT_NAME) or isinstance(one, methods))
    }
    members = {
        name: {key: one for key, one in vars(member).items() if key not in OF_MEMBERS}
        for name, member in kind.__members__.items()
    }
    return kept, members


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
