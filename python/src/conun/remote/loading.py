"""Loads the function and the arguments of a task."""

import contextlib
import os
import pickle
import random
import sys
from typing import IO, Any

FUNCTION = "conun-function.pickle"
# An input is a seed of this length, the function if its file is empty, and the pickled arguments.
SEED_BYTES = 16
NO_SEED = bytes(SEED_BYTES)
# The program's excerpt of cloudpickle. Under its own name, it would hide the installed package.
HELPERS = "conun.remote.cloudpickle_excerpt"

# The function, the objects that inputs refer to, and the random generators.
Common = tuple[Any, list[Any], list[Any]]
_preloaded: Common | None = None


class Unpickler(pickle.Unpickler):
    shared: list[Any]

    def find_class(self, module: str, name: str) -> Any:
        return super().find_class(HELPERS if module == "cloudpickle.cloudpickle" else module, name)

    def persistent_load(self, number: int) -> object:
        return self.shared[number]


def preload(script: str) -> None:
    """Loads the function's file for all later tasks. After a failure, each task tries again and reports the error."""
    global _preloaded
    with contextlib.suppress(Exception, SystemExit):
        _preloaded = load_file(script)


def load_call(script: str) -> tuple[Any, tuple[Any, ...]]:
    """Reads the task's input, and seeds the random generators."""
    stdin = sys.stdin.buffer
    seed = stdin.read(SEED_BYTES)
    function, shared, generators = _preloaded or load_file(script) or load_common(stdin)
    unpickler = Unpickler(stdin)
    unpickler.shared = shared
    arguments = unpickler.load()
    seed_generators(seed, generators)
    return function, arguments


def load_file(script: str) -> Common | None:
    with open(os.path.join(os.path.dirname(os.path.dirname(script)), "data", FUNCTION), "rb") as file:
        return load_common(file) if file.peek(1) else None


def load_common(file: IO[bytes]) -> Common:
    load = Unpickler(file).load
    function, _ = load()
    for apply, *setting in load():
        apply(*setting)
    return function, load(), load()


def seed_generators(seed: bytes, generators: list[Any]) -> None:
    """Gives each generator a stream of its own."""
    if seed == NO_SEED:
        return
    random.seed(seed)
    sympy = getattr(sys.modules.get("sympy.core.random"), "rng", None)
    others: list[Any] = [sys.modules.get("numpy.random"), sympy, *generators]
    for place, one in enumerate(others):
        key = seed + place.to_bytes(4)
        if isinstance(one, random.Random):
            one.seed(key)
        elif hasattr(one, "set_state"):  # numpy.random, or a RandomState
            one.seed(list(key))
        elif one is not None:  # a BitGenerator
            one.__init__(list(key))
