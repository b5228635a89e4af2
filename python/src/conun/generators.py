"""Chooses the seeds of tasks. Without `seed=`, each generator of a task follows its counterpart in this process."""

import hashlib
import secrets
import sys
from collections.abc import Iterable
from typing import Any

from .generator_states import take_state
from .remote.seeding import SEED_BYTES, SEPARATE, SOURCE_BYTES, SOURCES

SEED_BITS = 256
SOURCE_BITS = 8 * SOURCE_BYTES
# A seed that is derived from generators has this bit, and below it a seed for each source of random numbers.
DERIVED = 1 << SOURCE_BITS * len(SOURCES)
# In the order of their sources.
GLOBAL_GENERATORS = (
    ("random", "_inst"),
    ("numpy.random.mtrand", "_rand"),
    ("sympy.core.random", "rng"),
    ("torch", "default_generator"),
)


def is_derived(seed: int) -> bool:
    return DERIVED <= seed < 2 * DERIVED


def new_system_seed() -> int:
    return secrets.randbits(SOURCE_BITS)


def system_seed(seed: int) -> int:
    """The seed of the job, from which the sandbox's `os.urandom` follows."""
    return seed % 2**SOURCE_BITS if is_derived(seed) else seed


def derived_seed(generators: Iterable[Any], system: int) -> int:
    """generators: those that the function has. Seeding one of them, or a global one, makes its part repeat."""
    sources = [[getattr(sys.modules.get(module), name, None)] for module, name in GLOBAL_GENERATORS]
    # Each request to the system lets another thread take over the interpreter, so all parts share one.
    fresh = secrets.token_bytes()
    parts = [seed_from(one, fresh + bytes([source])) for source, one in enumerate([*sources, generators])]
    return DERIVED | int.from_bytes(b"".join([*parts, system.to_bytes(SOURCE_BYTES)]))


def seed_from(generators: Iterable[Any], fresh: bytes) -> bytes:
    """fresh: takes the place of the generators' states if there are none."""
    states = [take_state(one) for one in generators if one is not None]
    return hashlib.sha256(b"".join(states or [fresh])).digest()[:SOURCE_BYTES]


def task_seed(seed: int, index: int, arguments: bytes) -> bytes:
    """The package derives it, so that the local trial can draw the same numbers as its task."""
    if is_derived(seed):
        return SEPARATE + index.to_bytes(8) + (seed - DERIVED).to_bytes(SOURCE_BYTES * len(SOURCES))
    return hashlib.sha256(seed.to_bytes(32) + index.to_bytes(8) + arguments).digest()[:SEED_BYTES]


class CallSeeds:
    """Derives the seed of each call of an executor when it is submitted."""

    def __init__(self) -> None:
        self._generators: list[Any] | None = None
        self._seed = self._index = 0

    def next(self, generators: list[Any], is_unchanged: bool = False) -> bytes:
        """is_unchanged: none of the requester's code has run since the last call. Reading the states takes long."""
        if is_unchanged and generators == self._generators:
            self._index += 1
        else:
            self._generators, self._seed, self._index = generators, derived_seed(generators, new_system_seed()), 0
        return task_seed(self._seed, self._index, b"")
