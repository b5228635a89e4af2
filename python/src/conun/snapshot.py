"""Tells whether functions and their data have changed, at a fraction of the cost of serializing them for workers."""

import enum
import functools
import sys
import types
from collections.abc import Container
from typing import Any

import cloudpickle
from cloudpickle.cloudpickle import _extract_code_globals, _should_pickle_by_reference

from .chunks import ChunkFile, ChunkStore
from .classes import is_generated
from .lazy import resolve_imports
from .remote.objects import package_of
from .remote.seeding import is_generator
from .sending import plainly


class Snapshot(cloudpickle.Pickler):  # type: ignore[misc]
    """A pickle that is only compared, never loaded.

    own: the requester's modules. ignored: the ids of global variables' values whose content does not count.
    """

    def __init__(self, value: Any, store: ChunkStore, own: set[str], ignored: Container[int] = ()) -> None:
        self.file = ChunkFile(store)
        super().__init__(self.file, protocol=5)
        self._own, self._ignored = own, ignored
        # The ids of objects that an equal one cannot replace. The pickler's memo keeps them alive.
        self._identities: list[int] = []
        self._is_complete = True
        try:
            self.dump(value)
        except Exception:  # sending it reports the error
            self._is_complete = False

    def matches(self, other: Snapshot) -> bool:
        is_equal = self._identities == other._identities and self.file.parts == other.file.parts
        return is_equal and self._is_complete and other._is_complete

    @functools.cached_property
    def places(self) -> dict[int, tuple[int, Any]]:
        """Each object with its position, by id."""
        return dict(self.memo.copy())

    def reducer_override(self, value: Any) -> Any:
        kind = type(value)
        state: Any = None
        if value is int:
            return NotImplemented
        if kind is types.FunctionType:
            state = None if _should_pickle_by_reference(value) else self._function_state(value)
        elif isinstance(value, type):
            state = None if _should_pickle_by_reference(value) else class_state(value)
        elif isinstance(value, functools._lru_cache_wrapper):
            state = value.__wrapped__ if value.__module__ == "__main__" else None
        elif isinstance(value, enum.Enum):
            state = kind, vars(value)
        # Tasks reseed a generator, so its state does not count.
        elif not isinstance(value, (types.CodeType, types.ModuleType)) and not is_generator(value):
            return self._data(value)
        self._identities.append(id(value))
        return int, (), state

    def _data(self, value: Any) -> Any:
        kind = type(value)
        if kind is object or package_of(kind) in self._own:
            self._identities.append(id(value))
        if (numpy := sys.modules.get("numpy")) and kind is numpy.memmap:
            return int, (), numpy.asarray(value)
        return plainly(value)

    def _function_state(self, function: types.FunctionType) -> tuple[Any, ...]:
        code, scope = function.__code__, function.__globals__
        used = [name for name in _extract_code_globals(code) if name in scope]
        resolve_imports(scope, used)
        variables = {name: id(scope[name]) if id(scope[name]) in self._ignored else scope[name] for name in used}
        return code, variables, function.__closure__, function.__defaults__, function.__kwdefaults__, vars(function)


def class_state(kind: type) -> tuple[Any, ...]:
    """Without what Python has written into the class."""
    written = {
        name: one
        for name, one in vars(kind).items()
        if (callable(one) or not name.startswith(("__", "_abc_"))) and not is_generated(one)
    }
    return kind.__bases__, written
