"""Runs a function on many inputs, on the CONUN market.

    for result in conun.map(simulate, range(1000)):
        print(result)
"""

from .errors import CannotTravel, ConunError, TaskFailed
from .job import Results, map

__all__ = ["CannotTravel", "ConunError", "Results", "TaskFailed", "map"]
