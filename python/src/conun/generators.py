"""Random generators that tasks would otherwise copy, so that all of them would draw the same numbers."""

import hashlib
import random
import re
import sys
from typing import Any, Literal

from .edits import SCRIPT_SOURCE
from .modules import Source
from .remote.loading import NO_SEED, SEED_BYTES

# numpy takes 128 bits from the system for a generator without a seed.
UNSEEDED_BITS = 96

# With "index", the sandbox is seeded with the task's index, and the package reseeds no generator.
Seed = int | Literal["index"]


def task_seed(seed: Seed, index: int, arguments: bytes) -> bytes:
    """The package derives it, so that the local trial can draw the same numbers as its task."""
    if seed == "index":
        return NO_SEED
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


def describe_seeded(generators: list[Any], names: set[str], modules: list[Source]) -> str | None:
    """A warning if the requester may count on a seed that tasks replace. names: those in the function's code."""
    entropies = [getattr(getattr(one, "_seed_seq", None), "entropy", None) for one in generators]
    if not all(isinstance(one, int) and one.bit_length() > UNSEEDED_BITS for one in entropies):
        what = "A random generator is created outside the function"
    elif "random" in names and "seed" not in names and is_seeded_outside(modules):
        what = "random.seed is called outside the function"
    else:
        return None
    return (
        f"{what}. Each task gets its own stream, so a seed given there has no effect: "
        "pass seed= to conun.map for reproducible numbers."
    )


def is_seeded_outside(modules: list[Source]) -> bool:
    """A generator's state does not tell whether it was seeded, so this reads the script, notebook and modules."""
    cells = getattr(sys.modules.get("__main__"), "_ih", [])
    texts = [SCRIPT_SOURCE, *cells, *[one.content.decode(errors="replace") for one in modules]]
    return any(re.search(r"(?m)^[^#\n]*\brandom\.seed\([^)]", text) for text in texts)
