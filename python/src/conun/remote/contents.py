"""Reads one level of an object, or a sample of a large one, without changing it."""

import collections
import contextlib
import enum
import itertools
import math
import sys
import types
from typing import Any

from .objects import SENT_NAME, attributes_of, package_of
from .seeding import is_generator

MAX_PARTS, MAX_ITEMS, MAX_ELEMENTS = 64, 2**10, 2**16
SCALARS = {bool, int, float, complex, str, bytes, types.NoneType}
VALUE_PACKAGES = {"datetime", "decimal", "fractions", "pathlib"}
RECORD_PACKAGES = {"argparse", "collections", "types"}
# Reading or drawing their objects changes public attributes.
IGNORED_PACKAGES = {"conun", "matplotlib", "scipy", "sympy", "tqdm"}
# The private attributes in which torch and networkx keep the user's data.
LIBRARY_DATA = {"_modules", "_parameters", "_adj", "_node"}


class Contents:
    """summary: plain values to compare. cost: the time that reading took, counted in small objects.

    parts: the objects within, by their place, such as `[0]`, `.size`, or the name of a variable.
    """

    def __init__(self, summary: list[Any], parts: dict[str, Any] | None = None, cost: int = 0) -> None:
        self.summary, self.parts = summary, parts or {}
        self.cost = 1 + cost + len(summary) // MAX_PARTS + len(self.parts) // 4


def contents_of(value: Any, own: set[str]) -> Contents:
    """own: the requester's modules."""
    kind = type(value)
    if kind in SCALARS or issubclass(kind, enum.Enum) or package_of(kind) in VALUE_PACKAGES:
        return Contents([value])
    if kind is types.FunctionType:
        return Contents([], variables_of(value) if is_own_function(value, own) else {})
    if kind in (staticmethod, classmethod):
        return contents_of(value.__func__, own)
    if kind is types.MethodType:
        return Contents([], {".__self__": value.__self__})
    if kind is types.ModuleType:
        return Contents([], members_of(value) if value.__name__.partition(".")[0] in own else {})
    if issubclass(kind, type):
        return Contents([], members_of(value) if is_own_class(value, own) else {})
    return container_contents(value) or array_contents(value) or object_contents(value, own)


def is_own_class(kind: type, own: set[str]) -> bool:
    return package_of(kind) in own or SENT_NAME in vars(kind)


def is_own_function(function: types.FunctionType, own: set[str]) -> bool:
    """A function that was sent as text belongs to no imported module."""
    scope = function.__globals__
    return "__spec__" not in scope or scope["__name__"].partition(".")[0] in own


def names_in(code: types.CodeType) -> list[str]:
    inner = [name for one in code.co_consts if type(one) is types.CodeType for name in names_in(one)]
    return [*code.co_names, *inner]


def variables_of(function: types.FunctionType) -> dict[str, Any]:
    code, scope = function.__code__, function.__globals__
    variables = {name: scope[name] for name in names_in(code) if name in scope}
    for name, cell in zip(code.co_freevars, function.__closure__ or (), strict=True):
        with contextlib.suppress(ValueError):  # it has no value yet
            variables[name] = cell.cell_contents
    return variables


def members_of(holder: Any) -> dict[str, Any]:
    return {
        f"{holder.__name__}.{name}": one
        for name, one in itertools.islice(vars(holder).items(), MAX_ITEMS)
        if not name.startswith("__") or name in ("__init__", "__call__")
    }


def stride(size: int, limit: int) -> int:
    """It has no factor in common with the size, so that a sample of a matrix covers its columns."""
    step = size // limit + 1
    while math.gcd(step, size) > 1:
        step += 1
    return step


def items_contents(summary: list[Any], keys: Any, items: Any) -> Contents:
    if SCALARS.issuperset(map(type, items)):
        return Contents([*summary, *items])
    chosen = range(0, len(items), stride(len(items), MAX_PARTS))
    places = (f"[{keys[at]!r}]" if type(keys[at]) in SCALARS else f"[key {at}]" for at in chosen)
    return Contents(summary, {place: items[at] for place, at in zip(places, chosen, strict=True)})


def container_contents(value: Any) -> Contents | None:
    """Its summary begins with its length. The methods of a subclass are not called."""
    kind = type(value)
    bases: tuple[Any, ...] = list, tuple, bytearray, dict, set, collections.deque
    if not issubclass(kind, bases):
        return None
    base = next(one for one in bases if issubclass(kind, one))
    size = base.__len__(value)
    if base is set:
        return Contents([size, set.copy(value) if size <= MAX_ITEMS else None])
    if base is collections.deque:
        return items_contents([size], range(size), list(itertools.islice(base.__iter__(value), MAX_ITEMS)))
    if base is not dict:
        step = stride(size, MAX_ITEMS)
        return items_contents([size], range(0, size, step), base.__getitem__(value, slice(None, None, step)))
    keys, items = (list(itertools.islice(view(value), MAX_ITEMS)) for view in (dict.keys, dict.values))
    if kind is collections.defaultdict:
        # Reading a missing key adds an empty value.
        filled = [type(one) not in (int, float, str, list, set, dict) or bool(one) for one in items]
        keys, items = (list(itertools.compress(one, filled)) for one in (keys, items))
        size = len(keys)
    return items_contents([size, *keys], keys, items)


def is_instance(value: Any, module: str, name: str) -> bool:
    return module in sys.modules and issubclass(type(value), getattr(sys.modules[module], name, ()))


def array_contents(value: Any) -> Contents | None:
    if is_instance(value, "numpy", "ndarray") or is_instance(value, "numpy", "generic"):
        return numpy_contents(sys.modules["numpy"].asarray(value))
    if is_instance(value, "pandas", "DataFrame"):
        names = value.columns[:MAX_PARTS].tolist()
        # The public accessors build a series for each column, and some versions cache it in the frame.
        columns = {f"[{name!r}]": value._get_column_array(at) for at, name in enumerate(names)}
        return Contents([value.shape, *columns], {".index": value.index, **columns})
    if is_instance(value, "pandas", "Series"):
        return Contents([], {".index": value.index, ".values": value._values})
    if is_instance(value, "pandas", "Index") or is_instance(value, "pandas.api.extensions", "ExtensionArray"):
        sample = value[:: stride(len(value), MAX_PARTS)].tolist()
        return Contents([len(value), *map(str, sample)], cost=len(sample) // 4)
    if is_instance(value, "torch", "Tensor"):
        return Contents(value.detach().view(-1)[:: stride(value.numel(), MAX_ITEMS)].tolist())
    return None


def numpy_contents(array: Any) -> Contents:
    if array.dtype.names:
        # The padding between fields has arbitrary bytes.
        return Contents([], {f"[{name!r}]": array[name] for name in array.dtype.names[:MAX_PARTS]})
    if array.dtype.kind in "OSTUV":
        places = range(0, array.size, stride(array.size, MAX_ITEMS))
        return items_contents([array.shape], places, list(map(array.item, places)))
    sample = array if array.size <= MAX_ELEMENTS else array.flat[:: stride(array.size, MAX_ELEMENTS)]
    return Contents([array.shape, hash(sample.tobytes())], cost=sample.size // MAX_ITEMS)


def object_contents(value: Any, own: set[str]) -> Contents:
    """Only for the requester's classes do new and private attributes count: libraries keep their caches there."""
    kind = type(value)
    classes = {one.__name__: one for one in kind.__mro__ if is_own_class(one, own)}
    packages = {package_of(one) for one in kind.__mro__ if not is_own_class(one, own)}
    libraries = packages - sys.stdlib_module_names
    if is_generator(value) or packages & IGNORED_PACKAGES or not (classes or libraries or packages & RECORD_PACKAGES):
        return Contents([])
    attributes = dict(itertools.islice(attributes_of(value).items(), MAX_ITEMS))
    public = {name for name in attributes if not name.startswith("_")}
    if libraries:
        # torch's `model.eval()` sets `training`.
        data = (public | LIBRARY_DATA) - {"training"}
        return Contents([], {f".{name}": one for name, one in attributes.items() if name in data} | classes)
    # A cached property stores its value under its own name.
    cached = {name for one in classes.values() for name in public if hasattr(type(vars(one).get(name)), "__get__")}
    return Contents([public - cached], {f".{name}": one for name, one in attributes.items()} | classes)
