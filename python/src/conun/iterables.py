"""Recognizes inputs that can be read without checking the function for changes after each."""

import collections
import itertools
import sys
from typing import Any

EXAMPLES: list[Any] = [[], (), range(0), "", b"", set(), {}, {}.keys(), {}.values(), {}.items(), collections.deque()]
COMBINING = itertools.repeat, itertools.count, itertools.product, itertools.combinations, itertools.permutations
PASSIVE = {*map(type, EXAMPLES), *[type(iter(one)) for one in EXAMPLES], *COMBINING}
OF_LIBRARIES = ("numpy", "ndarray"), ("pandas", "Series"), ("pandas", "Index"), ("pandas", "RangeIndex")


def is_passive(iterable: Any) -> bool:
    """Whether reading it runs none of the requester's code, which could change the function or earlier inputs."""
    kind = type(iterable)
    if kind in (zip, enumerate):
        return all(type(one) is int or is_passive(one) for one in iterable.__reduce__()[1])
    return kind in PASSIVE or any(kind is getattr(sys.modules.get(module), name, None) for module, name in OF_LIBRARIES)
