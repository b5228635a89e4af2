"""Runs a function on many inputs, on the CONUN market: `for result in conun.map(simulate, range(1000))`."""

from .errors import CannotTravel, ConunError, ResultMayDiffer, ResultReplaced, TaskFailed, UnreadableResult
from .mapping import map
from .results import Results

__all__ = [
    "CannotTravel",
    "ConunError",
    "ResultMayDiffer",
    "ResultReplaced",
    "Results",
    "TaskFailed",
    "UnreadableResult",
    "map",
]
