"""The options that say where and how tasks run: in a pool, encrypted, or in containers."""

import os
import sys
from collections.abc import Mapping
from typing import Any, TypedDict


class Placement(TypedDict, total=False):
    pool: str | int | None
    private: bool
    native: bool
    base: str | os.PathLike[str] | None
    threads: int | None
    gpus: int | None
    # These three are in MiB.
    gpu_memory: int | None
    memory: int | None
    disk: int | None
    tolerance: float | None


SWITCHES = "private", "native"
NEED_POOL = SWITCHES
NEED_NATIVE = "base", "threads", "gpus", "gpu_memory", "disk", "tolerance"


def placement_flags(placement: Mapping[str, Any]) -> list[str]:
    """The options of `conun job map`, which checks their values."""
    if unknown := placement.keys() - Placement.__optional_keys__:
        raise TypeError(f"There is no option {min(unknown)}=.")
    given = {name: one for name, one in placement.items() if (one if name in SWITCHES else one is not None)}
    for name in given:
        if name in NEED_POOL and "pool" not in given:
            raise TypeError(f'{name}=True needs a pool of workers that you trust: add pool="NAME".')
        if name in NEED_NATIVE and "native" not in given:
            raise TypeError(f"{name}= applies only to containers: add native=True.")
    flags = [f"--{name}" if name in SWITCHES else f"--{name.replace('_', '-')}={one}" for name, one in given.items()]
    if "native" in given and "base" not in given:
        flags.append(f"--python={sys.version_info.major}.{sys.version_info.minor}")
    return flags
