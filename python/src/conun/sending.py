"""Pickles a function and its inputs for another version of Python, and takes down what they need there."""

import dataclasses
import functools
import inspect
import io
import os
import pathlib
import pickle
import sys
import types
import typing
from typing import Any

import cloudpickle

from .classes import portable
from .errors import CannotTravel
from .functions import definition_of, imports_in, text_of
from .remote import making
from .remote.code import compiled
from .remote.objects import attributes_of, library_parts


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
    # Classes of inputs: they go once, with the function, and inputs have their numbers.
    shared: dict[type, int] = dataclasses.field(default_factory=dict)


class Sender(cloudpickle.Pickler):  # type: ignore[misc]
    def __init__(self, needs: Needs) -> None:
        self.needs, self.file = needs, io.BytesIO()
        super().__init__(self.file, protocol=5)

    def pickled(self, value: Any, what: str) -> bytes:
        try:
            self.dump(value)
        except CannotTravel:
            raise
        except Exception as error:
            advice = "Open files, locks, generators and connections cannot be serialised: pass their data instead."
            raise CannotTravel(f"{what} cannot be sent: {error}{self._culprit(value)}. {advice}") from error
        return self.file.getvalue()

    def _culprit(self, value: Any) -> str:
        if isinstance(value[0], types.FunctionType):
            used = inspect.getclosurevars(value[0])
            for name, one in {**used.globals, **used.nonlocals}.items():
                try:
                    Sender(self.needs).dump(one)
                except Exception:
                    return f", in `{name}`"
        return ""

    def reducer_override(self, value: Any) -> Any:
        if isinstance(value, (type, types.FunctionType)):
            return self._definition(value)
        if isinstance(value, types.CodeType):
            if found := self._read(value):
                return compiled, text_of(value, *found)
            advice = "define it in a file, or in a notebook's cell without %%time"
            raise CannotTravel(f"The source of {value.co_name} cannot be found: {advice}.")
        if isinstance(value, types.ModuleType):
            self._need(value.__name__)
        elif parts := library_parts(value):
            self._need(parts[0])
            return making.library_value, parts
        elif isinstance(value, functools._lru_cache_wrapper) and value.__module__ == "__main__":
            return making.cached, (value.__wrapped__, value.cache_parameters())
        elif callable(value) and isinstance(name := getattr(value, "__name__", None), str):
            # `from random import gauss` would take our generator along, and all tasks would draw the same.
            for module in sys.modules.get("random"), sys.modules.get("numpy.random"):
                if getattr(module, name, None) is value:
                    return getattr, (module, name)
            if isinstance(home := getattr(value, "__module__", None), str):
                self._need(home)
            elif type(value).__name__ == "ufunc":
                self._need(pickle.whichmodule(value, name))  # type: ignore[attr-defined]
        return plainly(value)

    def _definition(self, value: Any) -> Any:
        if typing.is_typeddict(value):
            return type, ({},)
        reduced = super().reducer_override(value)
        if reduced is NotImplemented:
            return self._by_name(value)
        if isinstance(value, types.FunctionType):
            _, (_, names, *_), (_, slots), *_ = reduced
            # Annotations would have modules imported that nothing uses.
            slots["__annotations__"] = {}
            if "__file__" in names:
                names["__file__"] = os.path.basename(names["__file__"])
        elif len(reduced) > 2:
            self.needs.classes[value.__module__, value.__qualname__] = value
            return portable(value, reduced)
        return reduced

    def _by_name(self, value: Any) -> Any:
        module, root = value.__module__, value.__module__.partition(".")[0]
        self._need(module)
        if root == "cloudpickle":
            self.needs.helpers.add(value.__name__)
        elif root in self.needs.own:
            if isinstance(value, types.FunctionType):
                self._read(value.__code__)
        elif "._" in module:
            public, name = sys.modules[module.split("._")[0]], value.__qualname__
            if vars(public).get(name) is value:
                return getattr, (public, name)
        return NotImplemented

    def _read(self, code: types.CodeType) -> Any:
        if found := definition_of(code):
            self.needs.imports.update(imports_in(found[0]))
        return found

    def _need(self, module: str) -> None:
        root = module.partition(".")[0]
        if root not in ("__main__", "builtins", "cloudpickle", "conun"):
            # Packages name their inner modules in their own ways, from version to version.
            name = module if root in self.needs.own else ".".join(module.split("._")[0].split(".")[:2])
            self.needs.imports.add((f"import {name}", False))


class InputSender(Sender):
    def persistent_id(self, value: Any) -> int | None:
        return self.needs.shared.setdefault(value, len(self.needs.shared)) if isinstance(value, type) else None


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
