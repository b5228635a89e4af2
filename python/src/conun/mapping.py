"""`conun.map` and `conun.attach`."""

import functools
import re
from collections.abc import Callable, Iterable, Sequence
from decimal import Decimal
from typing import Any, Literal, Unpack, overload

from .budget import con_text
from .command import ask
from .display import Display
from .errors import Caller, TaskFailed
from .files import Files
from .job_name import name_flags, name_of
from .options import JobOptions, check_allow_pickle, check_function
from .parcel import Parcel
from .program_key import program_key_flags
from .request import Request
from .results import Results
from .run import Choices, Posted, Run


class Options(Request, total=False):
    budget: float | Decimal | None
    network: str | None
    files: Files
    ordered: bool
    progress: bool
    options: Sequence[str]
    seed: int | None
    trial: bool | float
    allow_pickle: bool


@overload
def map[A, R](
    function: Callable[[A], R],
    first: Iterable[A],
    /,
    *,
    return_exceptions: Literal[False] = False,
    **options: Unpack[Options],
) -> Results[R]: ...
@overload
def map[A, B, R](
    function: Callable[[A, B], R],
    first: Iterable[A],
    second: Iterable[B],
    /,
    *,
    return_exceptions: Literal[False] = False,
    **options: Unpack[Options],
) -> Results[R]: ...
@overload
def map[R](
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
def map[R](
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
    files: Files = None,
    ordered: bool = True,
    return_exceptions: bool = False,
    progress: bool = True,
    options: Sequence[str] = (),
    seed: int | None = None,
    trial: bool | float = True,
    allow_pickle: bool = False,
    **request: Unpack[Request],
) -> Results[Any]:
    """As Python's `map`, on other people's machines. Unless `private`, the function, its data and inputs are public.

    budget: the most that it may cost, in CON. Needed unless the network's CON is play money or a lab's quota.
    network: its name; else the one that the command `conun` is configured with.
    files: a folder or a file that the function finds below /data, or a list of them, which keep their paths.
    exclude_files: names and patterns to leave out of those.
    allow_secret: files to send although they seem to hold secrets; "inputs" stands for the function's values.
    ordered: results come in the order of the inputs; else as they arrive.
    return_exceptions: a `TaskFailed` is given in the place of a result, and not raised.
    progress: False shows nothing but warnings.
    options: further ones of `conun job map`, such as ["--check", "0.1"].
    seed: fixes all random numbers; else they repeat if this process has seeded the generators that the function uses.
    trial: compares the tasks with this process, and raises `ResultDiffers` if they certainly differ. Your modules are
        imported again to find changed variables, and the function runs on the first two inputs in a fork that keeps no
        files. False for neither, or a time limit in seconds.
    pool: the name or number of the pool whose members alone may run the tasks. Native and private jobs
        default to a closed network's own.
    private: encrypts the function, files, inputs and results to the pool.
    native: runs the tasks in containers, with the declared packages, or else with your installed versions. Results
        then rest on trust in the pool and on spot checks, and there is no local trial.
    allow_pickle: returns any object, such as a fitted model. The pool's members can then run code on this machine.
    confidence: the probability that checks catch a worker that is wrong in a tenth of its results; 0.99 by default.
    memory, replicas, gpus and others: as the options of `conun job map`; see docs/reference/job-options.md.
    """
    check_function(function, "conun.map(function, inputs)", bool(request.get("native")))
    job = JobOptions.of(budget, network, files, progress, options, seed, trial, allow_pickle, **request)
    flags = [*name_flags(name_of(function), job.flags), *job.map_flags]
    if job.budget is not None:
        flags += ["--budget", con_text(job.budget), "--yes"]
    if return_exceptions:
        flags.append("--allow-failures")
    parcel = Parcel(function, zip(first, *more, strict=False), job.files, job.seed, job.is_native, job.is_seeded)
    caller = Caller()
    job.warn_of(parcel, caller)
    display = Display(progress, job.flags)
    key_flags = functools.partial(program_key_flags, job)
    choices = Choices(
        flags,
        ordered,
        not return_exceptions,
        display,
        job.trial_seconds,
        allow_pickle=allow_pickle,
        key_flags=key_flags,
    )
    return Results(Run(parcel, choices, caller), lambda _, value: value, job.network_flags, parcel.seed)


def attach(
    job: str,
    /,
    *,
    network: str | None = None,
    ordered: bool = True,
    return_exceptions: bool = False,
    progress: bool = True,
    options: Sequence[str] = (),
    allow_pickle: bool = False,
) -> Results[Any]:
    """The results of a job that `map` has posted, in this process or another. Leaving their loop does not cancel it.

    job: its id, or the beginning of it.
    options: further ones of `conun job get`, such as ["--check", "1"]. The others are those of `map`.
    """
    if not isinstance(job, str):
        raise TypeError(f'A job id is a string such as "0x6a39ed3a", as in `results.job`; got {type(job).__name__}.')
    if not re.fullmatch(r"(0x)?[0-9a-fA-F]{1,64}", job):
        raise ValueError(f"{job!r} is not a job id.")
    check_allow_pickle(allow_pickle)
    chosen = JobOptions.of(network=network, options=options)
    state = ask("describe", job, *chosen.network_flags)
    # A job of a lab's scheduler has no specification on the market.
    tasks = state["spec"]["taskCount"] if "spec" in state else state["tasks"]["total"]
    posted = Posted(state["jobId"], int(tasks))
    display = Display(progress, chosen.flags)
    choices = Choices(
        [*chosen.flags, *chosen.network_flags], ordered, not return_exceptions, display, allow_pickle=allow_pickle
    )
    return Results(Run(posted, choices, Caller()), lambda _, value: value, chosen.network_flags, None)
