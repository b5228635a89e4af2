"""Gives the random generators of a task their seeds."""

import random
import sys
from typing import IO, Any

SEED_BYTES = 16
# A task has a seed for each of these: three global generators, the one of torch, the requester's own generators, and
# whatever else draws random numbers.
PYTHON, NUMPY, SYMPY, TORCH, OWN, SYSTEM = SOURCES = range(6)
SOURCE_BYTES = 8
# A header that begins like this goes on with the task's index and a seed for each source. Any other seeds all.
SEPARATE = b"\xff" * 8
# The random streams of numpy and sympy come before those of the requester's generators.
LIBRARY_STREAMS = 2

# By source.
Seeds = list[bytes]
# Generators within variables that are not sent, which the task's own imports have created.
imported_generators: list[Any] = []


def read_seeds(file: IO[bytes]) -> Seeds:
    header = file.read(SEED_BYTES)
    if not header.startswith(SEPARATE):
        return [header for _ in SOURCES]
    return [file.read(SOURCE_BYTES) + header[len(SEPARATE) :] for _ in SOURCES]


def seed_generators(seeds: Seeds, generators: list[Any]) -> None:
    """Gives each generator a stream of its own."""
    random.seed(seeds[PYTHON])
    seed_generator(sys.modules.get("numpy.random"), seeds[NUMPY], -2)
    seed_generator(getattr(sys.modules.get("sympy.core.random"), "rng", None), seeds[SYMPY], -1)
    if torch := sys.modules.get("torch"):
        torch.manual_seed(random.Random(seeds[TORCH]).getrandbits(63))
    for stream, one in enumerate(generators):
        seed_generator(one, seeds[OWN], stream)
    for stream, one in enumerate(imported_generators):
        seed_generator(one, seeds[OWN] + b"imported", stream)


def seed_generator(generator: Any, seed: bytes, stream: int) -> None:
    key = seed + (LIBRARY_STREAMS + stream).to_bytes(4)
    if isinstance(generator, random.Random):
        generator.seed(key)
    elif hasattr(generator, "manual_seed"):  # of torch
        generator.manual_seed(random.Random(key).getrandbits(63))
    elif hasattr(generator, "set_state"):  # numpy.random, or a RandomState
        generator.seed(list(key))
    elif generator is not None:  # a BitGenerator
        generator.__init__(list(key))


def is_generator(value: object) -> bool:
    """numpy's Generator keeps its state in a BitGenerator."""
    numpy = sys.modules.get("numpy.random")
    is_of_torch = type(value).__name__ == "Generator" and type(value).__module__ == "torch._C"
    return is_of_torch or isinstance(
        value, (random.Random, numpy.RandomState, numpy.BitGenerator) if numpy else random.Random
    )


def module_generator(value: object) -> tuple[Any, str] | None:
    """Where the generator behind `random.random`, `numpy.random.rand` or `torch.rand` is found, if it is that one."""
    for module, name in ("random", "_inst"), ("numpy.random.mtrand", "_rand"), ("torch", "default_generator"):
        if getattr(sys.modules.get(module), name, None) is value:
            return sys.modules[module], name
    return None
