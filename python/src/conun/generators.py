"""Random generators that tasks would otherwise copy, so that all of them would draw the same numbers."""

import hashlib
import random
import sys
from typing import Any

from .remote.task import SEED_BYTES

# numpy takes 128 bits from the system for a generator without a seed.
UNSEEDED_BITS = 96


def task_seed(seed: int, index: int, arguments: bytes) -> bytes:
    """The package derives it, so that the local trial can draw the same numbers as its task."""
    return hashlib.sha256(seed.to_bytes(32) + index.to_bytes(8) + arguments).digest()[:SEED_BYTES]


def is_generator(value: object) -> bool:
    """numpy's Generator keeps its state in a BitGenerator."""
    numpy = sys.modules.get("numpy.random")
    return isinstance(value, (random.Random, numpy.RandomState, numpy.BitGenerator) if numpy else random.Random)


def module_generator(value: object) -> tuple[Any, str] | None:
    """Where the generator behind `random.random` or `numpy.random.rand` is found, if it is that one."""
    for module, name in (random, "_inst"), (sys.modules.get("numpy.random.mtrand"), "_rand"):
        if getattr(module, name, None) is value:
            return module, name
    return None


def describe_seeded(generators: list[Any]) -> str | None:
    """A warning, unless all are known to have no seed."""
    entropies = [getattr(getattr(one, "_seed_seq", None), "entropy", None) for one in generators]
    if all(isinstance(one, int) and one.bit_length() > UNSEEDED_BITS for one in entropies):
        return None
    return (
        "A random generator is created outside the function. Each task gets its own stream from it, so a seed that "
        "you gave the generator has no effect: pass seed= to conun.map for reproducible numbers."
    )
