"""The options that `map`, the executor and the joblib backend have in common."""

import dataclasses
import inspect
import itertools
import operator
from collections.abc import Sequence
from decimal import Decimal
from pathlib import Path
from typing import Unpack

from .budget import wei_of
from .errors import Caller, CannotTravel, ResultDiffers
from .files import Files, paths_of
from .flags import request_flags
from .generators import SEED_BITS, is_derived, new_system_seed, system_seed
from .network_pool import require_network_pool
from .packages import PACKAGE_FLAGS, packages_for
from .parcel import Parcel
from .reimport import IMPORT_SECONDS, describe_unsent
from .request import NEED_POOL, Request
from .trial import DEFAULT_SECONDS

MAX_TRIAL_SECONDS = 86_400
# A native result may be as large as the task's disk. Beside a smaller disk, this much is held in memory instead.
NATIVE_OUTPUT_MIB = 250


def check_function(function: object, usage: str, is_native: bool) -> None:
    if not callable(function):
        raise TypeError(f"The function comes first: {usage}.")
    if inspect.iscoroutinefunction(function):
        raise CannotTravel("Tasks have no event loop: define the function without `async`. The loop may keep it.")
    # In the sandbox, the local trial finds this.
    if is_native and inspect.isgeneratorfunction(function):
        raise CannotTravel("A generator cannot come back from a task: return a list instead of using `yield`.")


def chosen_seed(seed: int | None) -> int:
    if seed is None:
        return new_system_seed()
    if not 0 <= operator.index(seed) < 2**SEED_BITS and not is_derived(seed):
        raise ValueError(f"seed must be an integer from 0 to 2**{SEED_BITS} - 1, or a map's `seed`.")
    return operator.index(seed)


def check_allow_pickle(allow_pickle: object) -> None:
    if not isinstance(allow_pickle, bool):
        raise TypeError("allow_pickle= must be True or False.")


def require_pool(pool: str | int | None, flags: list[str]) -> None:
    """Refuses before payment. Results are unpickled only once the command has named the posted job's pool."""
    if not str(pool or "").partition("@")[0].strip("0 ") or any(one.partition("=")[0] == "--pool" for one in flags):
        raise TypeError(
            "allow_pickle=True lets workers run code on this machine, so it needs a pool that you trust: "
            'give pool="NAME" as an argument of its own.'
        )


@dataclasses.dataclass(frozen=True)
class JobOptions:
    # In wei.
    budget: int | None
    network_flags: list[str]
    files: tuple[Path, ...]
    progress: bool
    # The requester's further options of the command.
    flags: list[str]
    seed: int
    is_seeded: bool
    trial_seconds: float
    # The time limit for importing the requester's modules again; 0 if the requester has turned all comparisons off.
    import_seconds: float
    is_native: bool
    allow_pickle: bool
    # Whether the native calls of an executor may share a process.
    may_keep_process: bool = True

    @staticmethod
    def of(
        budget: float | Decimal | None = None,
        network: str | None = None,
        files: Files = None,
        progress: bool = True,
        options: Sequence[str] = (),
        seed: int | None = None,
        trial: bool | float = True,
        allow_pickle: bool = False,
        **request: Unpack[Request],
    ) -> JobOptions:
        if isinstance(options, str):
            raise TypeError('Give options as a list of words: options=["--memory", "2048"].')
        flags = [str(one) for one in options]
        if any(one.partition("=")[0] == "--seed" for one in flags):
            raise TypeError("Give the seed as an argument of its own: seed=7.")
        if "--native" in flags:
            raise TypeError("Give native=True as an argument of its own.")
        check_allow_pickle(allow_pickle)
        network_flags = [] if network is None else ["--network", network]
        needing = [name for name in NEED_POOL if request.get(name) and request.get("pool") is None]
        if allow_pickle and (not needing or any(one.partition("=")[0] == "--pool" for one in flags)):
            require_pool(request.get("pool"), flags)
        if needing:
            require_network_pool(needing[0], [*flags, *network_flags])
        is_native = bool(request.get("native"))
        if not 0 <= trial <= MAX_TRIAL_SECONDS:
            raise ValueError(f"trial must be True, False, or a time limit of at most {MAX_TRIAL_SECONDS} seconds.")
        return JobOptions(
            budget=None if budget is None else wei_of(budget),
            network_flags=network_flags,
            files=paths_of(files),
            progress=progress,
            flags=[*request_flags(request), *flags],
            seed=chosen_seed(seed),
            is_seeded=seed is not None,
            # This machine may lack the packages and the hardware of a native job.
            trial_seconds=0 if is_native else DEFAULT_SECONDS if trial is True else float(trial),
            import_seconds=IMPORT_SECONDS if trial is True else float(trial),
            is_native=is_native,
            allow_pickle=allow_pickle,
        )

    def with_tasks_per_child(self, most: int | None) -> JobOptions:
        """With any limit, each task has its own process."""
        if most is not None and operator.index(most) <= 0:
            raise ValueError("max_tasks_per_child must be >= 1")
        return dataclasses.replace(self, may_keep_process=most is None)

    @property
    def map_flags(self) -> list[str]:
        """For `conun job map`, without the budget."""
        given = dict(itertools.pairwise(word for flag in self.flags for word in flag.split("=", 1)))
        disk = given.get("--disk", "")
        has_small_disk = disk.isdecimal() and int(disk) < NATIVE_OUTPUT_MIB
        limit = [f"--max-output={NATIVE_OUTPUT_MIB}"] if has_small_disk and "--max-output" not in given else []
        return [*self.flags, *limit, "--seed", str(system_seed(self.seed)), *self.network_flags]

    def warn_of(self, parcel: Parcel, caller: Caller) -> list[str]:
        warnings = self.warnings_of(parcel)
        for text in warnings:
            caller.warn(text)
        return warnings

    def warnings_of(self, parcel: Parcel) -> list[str]:
        """Also chooses the packages of a native job, which can add warnings or refuse it. Raises ResultDiffers."""
        parcel.warnings.extend(self.accept(parcel.differences))
        parcel.has_own_packages = any(one.partition("=")[0] in PACKAGE_FLAGS for one in self.flags)
        if self.is_native and (packages := packages_for(parcel.imports(), self.flags)):
            parcel.packages = packages
            parcel.warnings.extend(packages.warnings)
            if self.progress:
                packages.announce()
        if self.import_seconds:
            changed, unknown = describe_unsent(parcel.computed, parcel.loaded_modules(), self.import_seconds)
            # In the sandbox, the comparison run still follows.
            parcel.warnings.extend([*self.accept(changed), *(unknown if self.is_native else [])])
        return parcel.warnings

    def accept(self, differences: list[str]) -> list[str]:
        """Known differences stop the job. With trial=False they are returned, as warnings."""
        if differences and self.import_seconds:
            raise ResultDiffers(*differences)
        return differences
