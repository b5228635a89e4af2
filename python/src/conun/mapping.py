"""`conun.map`."""

import inspect
import operator
import os
import secrets
from collections.abc import Callable, Iterable, Sequence
from decimal import Decimal
from pathlib import Path
from typing import Any, Literal, TypedDict, TypeVar, Unpack, overload

from .errors import Caller, CannotTravel, TaskFailed
from .parcel import Parcel
from .results import Results
from .run import Choices, Run
from .trial import DEFAULT_SECONDS

A = TypeVar("A")
B = TypeVar("B")
R = TypeVar("R")
SEED_BITS = 256
MAX_TRIAL_SECONDS = 86_400


class Options(TypedDict, total=False):
    budget: float | Decimal | None
    network: str | None
    files: str | os.PathLike[str] | None
    ordered: bool
    progress: bool
    options: Sequence[str]
    seed: int | None
    trial: bool | float


@overload
def map(
    function: Callable[[A], R],
    first: Iterable[A],
    /,
    *,
    return_exceptions: Literal[False] = False,
    **options: Unpack[Options],
) -> Results[R]: ...
@overload
def map(
    function: Callable[[A, B], R],
    first: Iterable[A],
    second: Iterable[B],
    /,
    *,
    return_exceptions: Literal[False] = False,
    **options: Unpack[Options],
) -> Results[R]: ...
@overload
def map(
    function: Callable[..., R],
    first: Iterable[Any],
    second: Iterable[Any],
    third: Iterable[Any],
    /,
    *more: Iterable[Any],
    return_exceptions: Literal[False] = False,
    **options: Unpack[Options],
) -> Results[R]: ...
@overload
def map(
    function: Callable[..., R],
    first: Iterable[Any],
    /,
    *more: Iterable[Any],
    return_exceptions: bool,
    **options: Unpack[Options],
) -> Results[R | TaskFailed]: ...
def map(
    function: Callable[..., Any],
    first: Iterable[Any],
    /,
    *more: Iterable[Any],
    budget: float | Decimal | None = None,
    network: str | None = None,
    files: str | os.PathLike[str] | None = None,
    ordered: bool = True,
    return_exceptions: bool = False,
    progress: bool = True,
    options: Sequence[str] = (),
    seed: int | None = None,
    trial: bool | float = True,
) -> Results[Any]:
    """As Python's `map`, on other people's machines. The function, all that it uses, and the inputs are public.

    budget: the most that it may cost, in CON. Needed unless the network's CON is play money.
    network: its name; else the one that the command `conun` is configured with.
    files: a folder or a file that the function finds below /data.
    ordered: results come in the order of the inputs; else as they arrive.
    return_exceptions: a `TaskFailed` is given in the place of a result, and not raised.
    progress: False shows nothing but warnings.
    options: further ones of `conun job map`, such as ["--memory", "2048"].
    seed: makes random numbers reproducible; else each map draws new ones.
    trial: the function runs on the first two inputs in a fork of this process, side effects included, and a
        `ResultMayDiffer` warns if the sandbox gives other results: before paying, unless tasks take seconds and the
        warning is not an error. False for none, or a time limit in seconds.
    """
    if not callable(function):
        raise TypeError("The function comes first: conun.map(function, inputs).")
    if isinstance(options, str):
        raise TypeError('Give options as a list of words: options=["--memory", "2048"].')
    if inspect.iscoroutinefunction(function):
        raise CannotTravel("Tasks have no event loop: define the function without `async`. The loop may keep it.")
    if any(str(one).partition("=")[0] == "--seed" for one in options):
        raise TypeError("Give the seed as an argument of its own: seed=7.")
    chosen = secrets.randbits(SEED_BITS) if seed is None else operator.index(seed)
    if not 0 <= chosen < 2**SEED_BITS:
        raise ValueError(f"seed must be an integer from 0 to 2**{SEED_BITS} - 1.")
    if not 0 <= trial <= MAX_TRIAL_SECONDS:
        raise ValueError(f"trial must be True, False, or a time limit of at most {MAX_TRIAL_SECONDS} seconds.")
    flags = [*options, "--seed", str(chosen)]
    if budget is not None:
        flags += ["--budget", f"{Decimal(str(budget)):.18f}", "--yes"]
    if network is not None:
        flags += ["--network", network]
    if return_exceptions:
        flags.append("--allow-failures")
    data = None if files is None else Path(files).resolve(strict=True)
    parcel = Parcel(function, zip(first, *more, strict=False), data, chosen)
    caller = Caller()
    for text in filter(None, [*parcel.warnings, parcel.seed_warning if seed is None else None]):
        caller.warn(text)
    seconds = DEFAULT_SECONDS if trial is True else float(trial)
    choices = Choices(flags, ordered, not return_exceptions, progress, chosen, seconds)
    return Results(Run(parcel, choices, caller), lambda _, value: value)
