"""Random generators that tasks would otherwise copy, so that all of them would draw the same numbers."""

import hashlib
import linecache
import random
import re
import sys
from typing import Any, Literal

from .edits import SCRIPT_SOURCE
from .modules import Source, own_modules
from .notebook import notebook_cells
from .remote.loading import NO_SEED, SEED_BYTES

# numpy takes 128 bits from the system for a generator without a seed.
UNSEEDED_BITS = 96
# A call that may give numpy a seed of that length: its argument is anything but a short number.
LONG_SEED = r"\b(default_rng|SeedSequence|PCG64\w*|MT19937|Philox|SFC64)\((?!\s*(\w+=)?(\d{0,20}|None)\s*\))"
CONSTRUCTORS = {"Random", "RandomState", "default_rng", "Generator"}

# With "index", the sandbox is seeded with the task's index, and the package reseeds no generator.
Seed = int | Literal["index"]


def task_seed(seed: Seed, index: int, arguments: bytes) -> bytes:
    """The package derives it, so that the local trial can draw the same numbers as its task."""
    if seed == "index":
        return NO_SEED
    return hashlib.sha256(seed.to_bytes(32) + index.to_bytes(8) + arguments).digest()[:SEED_BYTES]


def module_generator(value: object) -> tuple[Any, str] | None:
    """Where the generator behind `random.random` or `numpy.random.rand` is found, if it is that one."""
    for module, name in (random, "_inst"), (sys.modules.get("numpy.random.mtrand"), "_rand"):
        if getattr(module, name, None) is value:
            return module, name
    return None


def describe_seeded(generators: list[Any], names: set[str], modules: list[Source]) -> str | None:
    """A warning if the requester may count on a seed that tasks replace. names: those in the function's code."""
    entropies = [getattr(getattr(one, "_seed_seq", None), "entropy", None) for one in generators]
    are_long = all(isinstance(one, int) and one.bit_length() > UNSEEDED_BITS for one in entropies)
    if generators and (not are_long or is_in_source(LONG_SEED, modules)):
        what = "A random generator is created outside the function"
    elif "random" in names and "seed" not in names and is_in_source(r"\brandom\.seed\([^)]", modules):
        what = "random.seed is called outside the function"
    else:
        return None
    return seed_warning(what)


def describe_initialized(names: set[str]) -> str | None:
    """names: those in the initializer's code."""
    is_seeding = names & {*CONSTRUCTORS, "manual_seed"} or {"random", "seed"} <= names
    return seed_warning("The initializer creates or seeds a random generator") if is_seeding else None


def seed_warning(what: str) -> str:
    return (
        f"{what}. Each task gets its own stream, so a seed given there has no effect: "
        "pass seed= to conun.map or the executor for reproducible numbers."
    )


def is_in_source(pattern: str, modules: list[Source]) -> bool:
    """A generator's state does not tell whether it was seeded, so this reads the script, notebook and their modules."""
    script = "\n".join([SCRIPT_SOURCE, *notebook_cells()])
    named = own_modules().keys() & re.findall(r"\w+", script)
    loaded = [one for name, one in list(sys.modules.items()) if name.partition(".")[0] in named]
    files = ["".join(linecache.getlines(getattr(one, "__file__", None) or "")) for one in loaded]
    texts = [script, *files, *[one.content.decode(errors="replace") for one in modules]]
    return any(re.search(rf"(?m)^[^#\n]*{pattern}", text) for text in texts)
