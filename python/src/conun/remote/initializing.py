"""Runs an executor's initializer before the first call of a process, and keeps its variables for all calls."""

import contextlib
import functools
import gc
import importlib
import io
import itertools
import sys
import types
from collections.abc import Iterable
from typing import Any

from . import restoring
from .captured import KeptRunner, Pieces, Sent
from .changes import observer
from .seeding import OWN, SYSTEM, TORCH, Seeds, is_generator, read_seeds, seed_generator, seed_generators
from .task import own_names

# Larger containers hold data, and are not searched for random generators.
SEARCHED_ITEMS = 100
SEARCHED_OBJECTS = 20_000


class InitializerFailed(Exception):
    """The requester recognizes its name."""


class InitializedRunner(KeptRunner):
    """seed: the same for all processes, so that they give the same results."""

    def __init__(self, common: bytes, initializer: Pieces, seed: bytes) -> None:
        super().__init__(common, None)
        self._initializer, self._seeds = initializer, read_seeds(io.BytesIO(seed))
        self._has_run = False
        self._before: dict[restoring.Variable, Any] = {}
        self._error: BaseException | None = None
        # The global variables of its functions, with the names that they had when it returned.
        self._scopes: list[tuple[dict[str, Any], list[str]]] = []

    def load(self, seeds: Seeds, calls: tuple[Sent, ...]) -> tuple[Any, tuple[Any, ...]]:
        if not self._has_run:
            self._has_run = True
            try:
                self._initialize()
            except BaseException as error:
                self._error = error
        if (failure := self._error) is not None:
            raise InitializerFailed(f"{type(failure).__name__}: {failure}").with_traceback(failure.__traceback__)
        for stream, one in enumerate(self._own_generators):
            source = OWN if id(one) in self._sent_generators else SYSTEM
            seed_generator(one, seeds[source] + b"initializer", stream)
        return super().load(seeds, calls)

    def define(self, seed: bytes, calls: tuple[Sent, ...]) -> None:
        self._load_initializer()
        for stream, one in enumerate(self._generators):
            seed_generator(one, seed + b"initializer", stream)
        super().define(seed, calls)

    def _load_initializer(self) -> None:
        self._enter(self._initializer)
        self._objects = self._memo()

    def _initialize(self) -> None:
        observer.has_variables = False
        self._load_initializer()
        function, arguments = self._roots
        self._sent_generators = set(map(id, self._generators))
        seed_generators(self._seeds, self._generators)
        if torch := sys.modules.get("torch"):
            torch.manual_seed(int.from_bytes(self._seeds[TORCH][:7]))
        own = restoring.own_modules or own_names()
        before = self._before = module_variables(own)
        function(*arguments)
        after = module_variables(own)
        restoring.keep({place for place, value in after.items() if place not in before or before[place] is not value})
        scopes = [one for one in self._objects.values() if type(one) is dict and "__builtins__" in one]
        self._scopes = [(one, list(one)) for one in scopes]
        values = [value for scope in scopes for name, value in scope.items() if not name.startswith("__")]
        self._own_generators = generators_in([*self._generators, *self._roots, *values, *after.values()], own)

    def _enter(self, context: Pieces) -> None:
        kept = [(scope, {name: scope[name] for name in names if name in scope}) for scope, names in self._scopes]
        for scope, variables in kept:
            scope.clear()
            scope.update(variables)
        try:
            super()._enter(context)
        finally:
            for scope, variables in kept:
                scope.update(variables)

    def _find(self, key: Any) -> Any:
        match key:
            case [place]:
                return self._objects[place]
            case module, name:
                # The initializer may have given the variable another object since.
                holder = importlib.import_module(module)
                place = id(holder), name
                return self._before[place] if place in self._before else getattr(holder, name)
        return super()._find(key)


def module_variables(own: set[str]) -> dict[restoring.Variable, Any]:
    """Those of the requester's modules, and of the classes that they define."""
    names = sorted({module for found in restoring.variables_of(own - {"conun"}).values() for module, _ in found})
    holders: list[Any] = [sys.modules[name] for name in names]
    values = [one for module in holders for one in vars(module).values()]
    holders += [one for one in values if isinstance(one, type) and one.__module__ in names]
    return {(id(one), name): value for one in holders for name, value in vars(one).items() if not name.startswith("__")}


def generators_in(values: list[Any], own: set[str]) -> list[Any]:
    """Without a new seed, these would give each process the same numbers."""
    seen: dict[int, Any] = {}
    for value in itertools.islice(values, SEARCHED_OBJECTS):
        if id(value) not in seen:
            seen[id(value)] = value
            values.extend(children_of(value, own))
    return [one for one in seen.values() if is_generator(one)]


def children_of(value: Any, own: set[str]) -> Iterable[Any]:
    kind = type(value)
    if kind in (dict, list, tuple):
        return () if len(value) > SEARCHED_ITEMS else value.values() if kind is dict else value
    if kind is getattr(sys.modules.get("numpy.random"), "Generator", None):
        return [value.bit_generator]
    if kind in (types.MethodType, types.BuiltinMethodType, types.CellType, functools.partial):
        return gc.get_referents(value)
    if isinstance(value, (type, types.FunctionType)) and str(value.__module__).partition(".")[0] not in own:
        return ()
    if kind is types.FunctionType:
        return value.__closure__, value.__defaults__, value.__kwdefaults__, vars(value)
    with contextlib.suppress(Exception):  # it has no attributes
        return () if isinstance(value, types.ModuleType) else list(vars(value).values())
    return ()
