"""What tasks of an executor and of joblib run."""

import importlib
import sys
from collections.abc import Callable, Iterable
from typing import Any

from .changes import observer


def call_chunk(function: Callable[..., Any], chunk: Iterable[tuple[Any, ...]]) -> list[Any]:
    return [observer.call(function, arguments, {}) for arguments in chunk]


def call_batch(_check: object, calls: Iterable[tuple[Any, ...]]) -> list[Any]:
    """_check: a value that is unpickled before any of the calls, such as a reference to `require_sklearn`."""
    return [observer.call(*one) for one in calls]


def require_sklearn(version: str) -> None:
    """Estimators and the private functions that fit them change between minor versions."""
    here = getattr(sys.modules.get("sklearn"), "__version__", version)
    if here.split(".")[:2] != version.split(".")[:2]:
        advice = f"pip install scikit-learn=={here}"
        raise RuntimeError(f"Workers have scikit-learn {here} and you have {version}, so results may differ: {advice}")


def timed_fit_and_score(function: Callable[..., dict[str, Any]], /, *arguments: Any, **named: Any) -> dict[str, Any]:
    """Calls scikit-learn's `_fit_and_score`, and leaves out the paths of a traceback."""
    result = function(*arguments, **named)
    if trace := result.get("fit_error"):
        lines = [line for line in trace.splitlines() if line and not line.startswith(("  ", "Traceback"))]
        # scikit-learn would give the candidate the score of a failed fit, although it may be the best one.
        if any(line.partition(":")[0].endswith("MemoryError") for line in lines):
            raise MemoryError("A fit ran out of memory on a worker: raise memory= (--memory), in MiB.")
        result["fit_error"] = "\n".join(lines) + "\n"
    return result


def fit_and_score(function: Callable[..., dict[str, Any]], /, *arguments: Any, **named: Any) -> dict[str, Any]:
    """For the sandbox, whose clock does not measure time."""
    result = timed_fit_and_score(function, *arguments, **named)
    return result | {name: float("nan") for name in ("fit_time", "score_time") if name in result}


class Overdue(BaseException):
    """The function's own handlers must not catch it."""


def call_in_time(seconds: float, run: Callable[..., list[Any]], *arguments: Any) -> list[Any]:
    """For joblib's `timeout` in a container. The task's start and its imports do not count."""
    import signal

    def interrupt(*_: object) -> None:
        raise Overdue

    handler = signal.signal(signal.SIGALRM, interrupt)
    try:
        try:
            signal.setitimer(signal.ITIMER_REAL, seconds)
            return run(*arguments)
        finally:
            signal.setitimer(signal.ITIMER_REAL, 0)
    except Overdue:
        # A statement would choose the larger engine for every job in the sandbox.
        raise importlib.import_module("multiprocessing").TimeoutError(f"The call took over {seconds:g} s.") from None
    finally:
        signal.signal(signal.SIGALRM, handler)
