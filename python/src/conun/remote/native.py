"""A task in a container."""

import os
import random
import sys

from . import task
from .descriptors import Descriptors


def reserve_stdout() -> int:
    """Libraries and child processes print to descriptor 1, where they would corrupt the result. Returns its copy."""
    reserved = os.dup(1)
    os.dup2(2, 1)
    return reserved


def main(script: str, stdout: int) -> None:
    sys.stdout.flush()
    sys.stdout = os.fdopen(stdout, "w")
    task.main(script, seed_torch, Descriptors)


def seed_torch() -> None:
    """Spot checks need the same random numbers again. The script has already imported what the function needs."""
    if torch := sys.modules.get("torch"):
        state = random.getstate()
        torch.manual_seed(random.getrandbits(63))
        random.setstate(state)
