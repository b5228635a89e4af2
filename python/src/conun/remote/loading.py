"""Loads the function and the arguments of a task."""

import abc
import contextlib
import functools
import os
import pickle
import random
import sys
from collections.abc import Callable
from typing import IO, Any

from .script_names import note_definition
from .seeding import OWN, SEED_BYTES, Seeds, read_seeds, seed_generator, seed_generators

FUNCTION = "conun-function.pickle"
# The program's excerpt of cloudpickle. Under its own name, it would hide the installed package.
HELPERS = "conun.remote.cloudpickle_excerpt"

# These complete a function or a class, which then has its name.
FILLERS = {
    ("cloudpickle.cloudpickle", "_function_setstate"),
    *[("conun.remote.making", f"fill_{kind}") for kind in ("class", "plain_class", "dataclass", "enum")],
}

# The function, the objects that inputs refer to, and the random generators.
Common = tuple[Any, list[Any], list[Any]]


class Unpickler(pickle.Unpickler):
    def __init__(self, file: IO[bytes], find: Callable[[Any], Any] | None = None) -> None:
        super().__init__(file)
        self._find = find

    def find_class(self, module: str, name: str) -> Any:
        found = super().find_class(HELPERS if module == "cloudpickle.cloudpickle" else module, name)
        return functools.partial(fill_definition, found) if (module, name) in FILLERS else found

    def persistent_load(self, key: Any) -> object:
        assert self._find
        return self._find(key)


def fill_definition(fill: Callable[[Any, Any], None], definition: Any, state: Any) -> None:
    fill(definition, state)
    note_definition(definition)


class Loader(abc.ABC):
    """Takes the place of the function in a job whose inputs bring their own."""

    @abc.abstractmethod
    def preload(self) -> None: ...

    @abc.abstractmethod
    def load(self, seeds: Seeds, calls: tuple[Any, ...]) -> tuple[Any, tuple[Any, ...]]: ...

    @abc.abstractmethod
    def define(self, seed: bytes, calls: tuple[Any, ...]) -> None:
        """Makes the functions and classes of these calls, and runs none."""


def preload(script: str) -> None:
    """Loads the function's file for all later tasks. After a failure, each task tries again and reports the error."""
    with contextlib.suppress(Exception, SystemExit):
        common = load_file(script)
        if common and isinstance(common[0], Loader):
            common[0].preload()


def load_call(script: str) -> tuple[Any, tuple[Any, ...]]:
    """Reads the task's input: its seeds, the function if its file is empty, and the pickled arguments."""
    stdin = sys.stdin.buffer
    seeds = read_seeds(stdin)
    # A run that resumes from /checkpoint must not draw the numbers of the earlier runs again.
    if resumed := os.environ.get("CONUN_RESUME_SEED"):
        seeds = [random.Random(resumed).randbytes(SEED_BYTES) for _ in seeds]
    return load_arguments(load_file(script) or load_common(stdin), seeds, stdin)


def load_arguments(common: Common, seeds: Seeds, file: IO[bytes]) -> tuple[Any, tuple[Any, ...]]:
    function, shared, generators = common
    arguments = Unpickler(file, shared.__getitem__).load()
    if isinstance(function, Loader):
        return function.load(seeds, arguments)
    seed_generators(seeds, generators)
    return function, arguments


def load_definitions(script: str, file: IO[bytes], process: str) -> None:
    """For a new interpreter that a task has started. It keeps its global generators. file: the task's input."""
    seed = read_seeds(file)[OWN] + process.encode()
    function, shared, generators = load_file(script) or load_common(file)
    arguments = Unpickler(file, shared.__getitem__).load()
    if isinstance(function, Loader):
        function.define(seed, arguments)
    for stream, one in enumerate(generators):
        seed_generator(one, seed, stream)


@functools.cache
def load_file(script: str) -> Common | None:
    """None if each input brings the function."""
    with open(os.path.join(os.path.dirname(os.path.dirname(script)), "data", FUNCTION), "rb") as file:
        return load_common(file) if file.peek(1) else None


def load_common(file: IO[bytes]) -> Common:
    load = Unpickler(file).load
    function, _ = load()
    for apply, *setting in load():
        apply(*setting)
    return function, load(), load()


def forget_classes() -> None:
    """cloudpickle would fill a class that it knows a second time, instead of making a new one."""
    getattr(sys.modules.get(HELPERS), "_DYNAMIC_CLASS_TRACKER_BY_ID", {}).clear()
