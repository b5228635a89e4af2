"""Pickles a function and its inputs for another version of Python, and takes down what they need there."""

import ast
import dataclasses
import enum
import functools
import inspect
import io
import os
import pathlib
import pickle
import random
import re
import sys
import types
import typing
from collections.abc import Container
from typing import Any

import cloudpickle

from . import shared_memory
from .chunks import MAX_BYTES
from .classes import annotations_of, portable, sent_name
from .edits import SourceChanged, nested
from .errors import NO_SHARED_MEMORY, CannotTravel
from .functions import definition_of, imports_in, text_of
from .lazy import FunctionPickler
from .local_paths import local_paths_in
from .remote import making, restoring
from .remote.code import compiled
from .remote.objects import attributes_of, is_plain_own, library_parts, package_of
from .remote.seeding import is_generator, module_generator
from .task_file import File, SentFile

READS_HINTS = {"fields", "__dataclass_fields__", "__annotations__", "get_annotations", "get_type_hints", "signature"}
WITHOUT_IDENTITY = str, bytes, int, float, complex, tuple, frozenset, types.NoneType, types.CodeType, types.ModuleType


@dataclasses.dataclass
class Needs:
    # The requester's modules.
    own: set[str]
    # Statements, each with whether it may fail.
    imports: set[tuple[str, bool]] = dataclasses.field(default_factory=set)
    # What the pickles name of cloudpickle.
    helpers: set[str] = dataclasses.field(default_factory=set)
    # Classes that travel whole, by module and name.
    classes: dict[tuple[str, str], type] = dataclasses.field(default_factory=dict)
    # Classes of inputs, and objects that inputs share: they go once, with the function, and inputs have their numbers.
    shared: dict[int, tuple[int, Any]] = dataclasses.field(default_factory=dict)
    # Random generators that travel with the function. This and the next are keyed by id, as is `shared`.
    generators: dict[int, Any] = dataclasses.field(default_factory=dict)
    # Functions and classes that tasks import from the requester's modules.
    by_name: dict[int, Any] = dataclasses.field(default_factory=dict)
    # The definitions of all functions, and the names of variables and attributes in them.
    definitions: set[ast.AST] = dataclasses.field(default_factory=set)
    names: set[str] = dataclasses.field(default_factory=set)
    # The names of the functions and classes that tasks import, also from libraries.
    callables: set[str] = dataclasses.field(default_factory=set)
    # The ids of the objects within a value that was probed.
    held: set[int] = dataclasses.field(default_factory=set)
    # What tasks do not get as it is here.
    differences: set[str] = dataclasses.field(default_factory=set)
    # Whether type hints are sent. They would publish classes that the function does not otherwise use.
    has_hints: bool = False
    # Whether an array lies in a file, or in memory that other processes share.
    has_shared_memory: bool = False
    # The global variables of functions, each with the id of its dict; and those that are not sent.
    globals: set[tuple[int, str]] = dataclasses.field(default_factory=set)
    omitted: Container[tuple[int, str]] = ()
    # Those that name a file or folder of the requester's project.
    local_paths: dict[str, str] = dataclasses.field(default_factory=dict)
    # The ids of the objects that belong to an initializer.
    initialized: Container[int] = ()
    # The names of the requester's loaded modules, if they are known.
    loaded: list[str] | None = None
    is_native: bool = False

    def include(self, other: Needs) -> None:
        """Adds what the program and the decoder need for the other's pickles."""
        self.imports |= other.imports
        self.helpers |= other.helpers
        self.classes |= other.classes
        self.definitions |= other.definitions
        self.differences |= other.differences
        self.local_paths |= other.local_paths

    def packages(self) -> set[str]:
        return {re.split(r"[ .,]", statement)[1] for statement, _ in self.imports}

    def libraries(self) -> set[str]:
        """Packages that are neither the requester's nor Python's."""
        return self.packages() - self.own - sys.stdlib_module_names

    def share(self, value: Any) -> int:
        return self.shared.setdefault(id(value), (len(self.shared), value))[0]

    @functools.cached_property
    def variables(self) -> dict[int, list[restoring.Place]]:
        found = restoring.variables_of(self.own, self.loaded)
        return {key: places for key, places in found.items() if key not in self.initialized}


@dataclasses.dataclass(frozen=True)
class Reference:
    """Arrives as the result of this call."""

    function: Any
    arguments: tuple[Any, ...]


class Sender(FunctionPickler):
    def __init__(self, needs: Needs, output: Any = None) -> None:
        """output: takes the place of `file`."""
        self.needs, self.file = needs, io.BytesIO()
        self.task_files: set[SentFile] = set()
        super().__init__(output or self.file, protocol=5)

    def pickled(self, value: Any, what: str) -> bytes:
        self.send(value, what)
        return self.file.getvalue()

    def send(self, value: Any, what: str) -> None:
        try:
            self.dump(value)
        except CannotTravel:
            raise
        except Exception as error:
            advice = "Open files, locks, generators and connections cannot be serialised: pass their data instead."
            raise CannotTravel(f"{what} cannot be sent: {error}{self._culprit(value)}. {advice}") from error

    def _culprit(self, value: Any) -> str:
        if value and isinstance(value[0], types.FunctionType):
            used = inspect.getclosurevars(value[0])
            for name, one in {**used.globals, **used.nonlocals}.items():
                try:
                    Sender(self.needs).dump(one)
                except Exception:
                    return f", in `{name}`"
        return ""

    def reducer_override(self, value: Any) -> Any:
        if isinstance(value, Reference):
            return value.function, value.arguments
        if isinstance(value, File):
            sent = SentFile.of(os.fspath(value))
            self.task_files.add(sent)
            return pathlib.Path, (f"/in/{sent.name}",)
        if isinstance(value, (type, types.FunctionType)):
            return self._definition(value)
        if isinstance(value, types.CodeType):
            if found := self._read(value):
                return compiled, text_of(value, *found)
            advice = "define it in a file, or in a notebook's cell"
            raise CannotTravel(f"The source of {value.co_name} cannot be found: {advice}.")
        shared_memory.refuse_shared(value)
        if type(value).__module__ == "itertools":
            maker = type(value).__name__.replace("_grouper", "groupby").lstrip("_")
            raise CannotTravel(f"An iterator of itertools.{maker} cannot be sent: pass a list of it.")
        if isinstance(value, types.ModuleType):
            self._need(value.__name__)
        elif shared_memory.is_shared_array(value):
            self.needs.has_shared_memory = True
            return making.read_only, (sys.modules["numpy"].array(value), type(value))
        elif shared_memory.is_shared_tensor(value):
            self.needs.differences.add(f"Tasks get a copy of a tensor in shared memory: clone it. {NO_SHARED_MEMORY}")
        elif layout := large_array(value):
            return making.array, layout
        elif parts := library_parts(value):
            self._need(parts[0])
            if parts[1] == "column" and not hasattr(value, "_ndarray"):
                # Containers have the same pandas, and so can read its own pickle.
                if self.needs.is_native:
                    return NotImplemented
                advice = "Convert it first, or give native=True."
                self.needs.differences.add(f"Tasks get a column of type {value.dtype} as {parts[2].dtype}. {advice}")
            return making.library_value, parts
        elif isinstance(value, sentinel):
            owner = value.__module__
            if owner == "__main__" or getattr(sys.modules.get(owner), value.__name__, None) is not value:
                return functools.partial(sentinel, repr=repr(value)), (value.__name__,)
            self._need(owner)
        elif isinstance(value, random.SystemRandom):
            return type(value), ()
        elif is_generator(value):
            if place := module_generator(value):
                return getattr, place
            self._generator(value)
        elif is_bare(value, self.needs.own) and (places := self.needs.variables.get(id(value))):
            return restoring.module_object, (places, type(value)), attributes_of(value), None, None, making.fill_object
        elif isinstance(value, functools._lru_cache_wrapper) and value.__module__ == "__main__":
            return making.cached, (value.__wrapped__, value.cache_parameters())
        elif callable(value) and isinstance(name := getattr(value, "__name__", None), str):
            self.needs.callables.add(name)
            # `from random import gauss` would take our generator along, and all tasks would draw the same.
            for module in sys.modules.get("random"), sys.modules.get("numpy.random"):
                if getattr(module, name, None) is value:
                    return getattr, (module, name)
            if isinstance(home := getattr(value, "__module__", None), str):
                self._need(home)
                if isinstance(value, functools._lru_cache_wrapper) and home.partition(".")[0] in self.needs.own:
                    self.needs.by_name[id(value)] = value
            elif type(value).__name__ == "ufunc":
                self._need(pickle.whichmodule(value, name))  # type: ignore[attr-defined]
        return plainly(value)

    def _generator(self, value: Any) -> None:
        self.needs.generators[id(value)] = value

    def _hints(self, value: Any) -> dict[str, Any]:
        return {name: self._hint(one) for name, one in annotations_of(value).items()} if self.needs.has_hints else {}

    def _hint(self, hint: Any) -> Any:
        """A type hint must not make tasks import a package that nothing else uses: its name is sent instead."""
        if isinstance(hint, type) and hint.__module__ != "__main__":
            return Reference(restoring.loaded_class, (hint.__module__.split("._")[0], hint.__name__))
        probe = Needs(self.needs.own)
        if probed(hint, probe) is not None and probe.packages() <= sys.stdlib_module_names | self.needs.packages():
            return hint
        return hint.__name__ if isinstance(hint, type) else repr(hint)

    def _definition(self, value: Any) -> Any:
        if typing.is_typeddict(value):
            return type, ({},)
        reduced = super().reducer_override(value)
        if reduced is NotImplemented:
            return self._by_name(value)
        if len(reduced) == 2:
            return reduced
        if isinstance(value, types.FunctionType):
            _, (_, names, *_), (_, slots), *_ = reduced
            slots["__annotations__"] = self._hints(value)
            used = {(id(value.__globals__), name): one for name, one in slots["__globals__"].items()}
            self.needs.globals.update(used)
            self.needs.local_paths.update(local_paths_in(slots["__globals__"]))
            slots["__globals__"] = {key[1]: one for key, one in used.items() if key not in self.needs.omitted}
            if "__file__" in names:
                names["__file__"] = os.path.basename(names["__file__"])
        else:
            self.needs.classes[value.__module__, sent_name(value)] = value
            return portable(value, reduced, self._hints(value))
        return reduced

    def _by_name(self, value: Any) -> Any:
        module, root = value.__module__, value.__module__.partition(".")[0]
        if root == "cloudpickle":
            if value.__name__ in cloudpickle.__all__:
                return getattr, (cloudpickle, value.__name__)
            self.needs.helpers.add(value.__name__)
            return NotImplemented
        self._need(module)
        if root != "conun":
            self.needs.callables.add(f"{module}.{value.__qualname__}")
        if root in self.needs.own:
            self.needs.by_name[id(value)] = value
            if isinstance(value, types.FunctionType):
                self._read(value.__code__)
        elif "._" in module:
            public, name = sys.modules[module.split("._")[0]], value.__qualname__
            if vars(public).get(name) is value:
                return getattr, (public, name)
        return NotImplemented

    def _read(self, code: types.CodeType) -> Any:
        for one in nested(code):
            texts = [text for text in one.co_consts if isinstance(text, str)] if "getattr" in one.co_names else []
            self.needs.names.update(one.co_names, texts)
        if found := definition_of(code):
            self.needs.definitions.add(found[0])
            self.needs.imports.update(imports_in(found[0]))
        return found

    def _need(self, module: str) -> None:
        root = module.partition(".")[0]
        if root not in ("__main__", "builtins", "conun"):
            # Packages name their inner modules in their own ways, from version to version.
            name = module if root in self.needs.own else ".".join(module.split("._")[0].split(".")[:2])
            self.needs.imports.add((f"import {name}", False))


class InputSender(Sender):
    """common: ids of objects that the input refers to, and does not hold."""

    def __init__(self, needs: Needs, common: Container[int] = ()) -> None:
        super().__init__(needs)
        self._common = common
        # Objects whose identity may matter, by id.
        self.objects: dict[int, Any] = {}

    def persistent_id(self, value: Any) -> int | None:
        return self.needs.share(value) if isinstance(value, type) or id(value) in self._common else None

    def reducer_override(self, value: Any) -> Any:
        kind, reduced = type(value), super().reducer_override(value)
        if kind is types.FunctionType:
            has_identity = reduced is not NotImplemented
        else:
            compares_addresses = kind is sentinel or inspect.getattr_static(kind, "__eq__") is vars(object)["__eq__"]
            has_identity = compares_addresses or package_of(kind) in self.needs.own
        if has_identity and not isinstance(value, (enum.Enum, Reference, types.CellType, types.ModuleType)):
            self.objects[id(value)] = value
        return reduced

    def _generator(self, value: Any) -> None:
        """One that belongs to a single input keeps its state."""


def probed(value: Any, needs: Needs) -> bytes | None:
    """Takes down what a value would need, as far as it can be pickled. None if it cannot be sent."""
    sender = Sender(needs)
    try:
        pickled = sender.pickled((value,), "It")
    except SourceChanged:
        raise
    except Exception:
        return None
    needs.held.update(sender.memo.copy())
    return pickled


def large_array(value: Any) -> tuple[Any, ...] | None:
    """Arguments of `making.array`, which are pickled without copying the numbers."""
    if type(value) is not getattr(sys.modules.get("numpy"), "ndarray", None):
        return None
    if value.nbytes < MAX_BYTES or value.dtype.kind not in "biufc" or not value.flags.forc:
        return None
    order = "C" if value.flags.c_contiguous else "F"
    return type(value), value.shape, value.dtype.str, order, pickle.PickleBuffer(value)


def needs_identity(value: Any) -> bool:
    """Whether a task could tell it from a copy that was pickled separately."""
    if isinstance(value, (type, types.FunctionType)):
        return not cloudpickle.cloudpickle._should_pickle_by_reference(value)
    return type(value) not in (*WITHOUT_IDENTITY, bool, types.BuiltinFunctionType)


def is_bare(value: object, own: set[str]) -> bool:
    """Whether it is no more than its attributes, also by its own account."""
    kind = type(value)
    if kind is not object and (isinstance(value, (tuple, enum.Enum)) or not is_plain_own(kind, own)):
        return False
    methods = "__reduce_ex__", "__reduce__", "__getstate__", "__setstate__"
    return all(getattr(kind, name, None) is getattr(object, name, None) for name in methods)


def plainly(value: Any) -> Any:
    """Objects whose usual pickle is of no use there."""
    if isinstance(value, io.TextIOWrapper) and value not in (sys.stdout, sys.stderr):
        raise TypeError("an open file")  # cloudpickle would publish all that it holds
    if value is os.environ:
        return getattr, (os, "environ")  # the task's own: ours may hold secrets
    if isinstance(value, pathlib.Path):
        return pathlib.Path, (value.as_posix(),)
    if isinstance(value, functools.cached_property):
        return functools.cached_property, (value.func,), {"attrname": value.attrname}
    if dataclasses.is_dataclass(value) and getattr(value, "__slots__", None):
        return object.__new__, (type(value),), attributes_of(value), None, None, making.fill_object
    return NotImplemented
