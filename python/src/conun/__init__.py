"""Runs a function on many inputs, on the CONUN market: `for result in conun.map(simulate, range(1000))`."""

from .errors import (
    CannotTravel,
    ConunError,
    FilesNotPlaced,
    ResultDiffers,
    ResultMayDiffer,
    ResultReplaced,
    TaskFailed,
    UnreadableResult,
)
from .executor import Executor
from .joblib_hook import register_backend
from .mapping import attach, map
from .results import Results
from .task_file import File

__all__ = [
    "CannotTravel",
    "ConunError",
    "Executor",
    "File",
    "FilesNotPlaced",
    "ResultDiffers",
    "ResultMayDiffer",
    "ResultReplaced",
    "Results",
    "TaskFailed",
    "UnreadableResult",
    "attach",
    "map",
]

register_backend()
