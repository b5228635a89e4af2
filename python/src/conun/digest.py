"""Hashes a value so that equal ones in two processes agree. Pickles differ in set order, addresses and padding."""

import copyreg
import functools
import hashlib
import pickle
import sys
import types
from typing import Any

from .remote.seeding import is_generator

PLAIN = str, bytes, int, float, bool, tuple, types.NoneType, pickle.PickleBuffer
NAMED = type, types.FunctionType, types.ModuleType


class Hasher(pickle.Pickler):
    def __init__(self) -> None:
        self.hash = hashlib.sha256()
        super().__init__(types.SimpleNamespace(write=self.hash.update), protocol=5)
        # Whether two equal strings are one object depends on cached bytecode, so `_seen` replaces the memo.
        self.fast = True
        self._seen: dict[int, tuple[int, Any]] = {}

    def persistent_id(self, value: Any) -> Any:
        if type(value) in PLAIN:
            return None
        if isinstance(value, NAMED):
            return f"{getattr(value, '__module__', '')} {getattr(value, '__qualname__', value.__name__)}"
        # Tasks reseed a generator, so its state does not count.
        if is_generator(value):
            return type(value).__name__
        if id(value) in self._seen:
            return self._seen[id(value)][0]
        self._seen[id(value)] = len(self._seen), value
        return tuple(sorted(map(hashed, value))) if isinstance(value, (set, frozenset)) else None

    def reducer_override(self, value: Any) -> Any:
        numpy, torch = sys.modules.get("numpy"), sys.modules.get("torch")
        if numpy and type(value) is numpy.ndarray and value.dtype.names:
            return tuple, (value.dtype.names, [value[name] for name in value.dtype.names])
        try:
            if torch and isinstance(value, torch.Tensor):
                content = value.detach().cpu().contiguous().reshape(-1).view(torch.uint8).numpy()
                return tuple, (str(value.dtype), tuple(value.shape), value.requires_grad, content)
            registered = copyreg.dispatch_table.get(type(value))
            reduction: Any = registered(value) if registered else value.__reduce_ex__(5)
        except Exception:  # such as a lock: the rest of its owner is still compared
            return type(value), ()
        if isinstance(reduction, str):
            return type(value), (reduction,)
        if len(reduction) > 2 and type(state := reduction[2]) is dict:
            state = {name: one for name, one in state.items() if not is_cached(type(value), name)}
            return *reduction[:2], state or None, *reduction[3:]
        return reduction


def is_cached(kind: type, name: object) -> bool:
    """Whether reading this attribute stores it, which is no change."""
    return isinstance(name, str) and isinstance(getattr(kind, name, None), functools.cached_property)


def hashed(value: Any) -> str:
    hasher = Hasher()
    hasher.dump(value)
    return hasher.hash.hexdigest()


def digest_of(value: Any) -> str | None:
    """None if it cannot be compared."""
    try:
        return hashed(value)
    except Exception:
        return None
