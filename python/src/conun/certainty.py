"""Tells a wrong result from an equally valid one. Only the first kind of difference stops a job."""

import enum
import json
import math
import re
import sys
import time
from typing import Any

from .outline import differences
from .parcel import Parcel
from .trial_child import Report

INT32_LIMITS = 2**31 - 1, -(2**31)
# Floats this close differ by accumulated rounding, whatever has computed them.
ROUNDING = {"rel_tol": 1e-3, "abs_tol": 1e-6}
NUMBER = re.compile(r"0x[0-9a-f]+|-?\d+(?:\.\d+)?(?:e[-+]?\d+)?")
# With these and with other people's packages, last bits and encoded bytes depend on the build. An iteration can
# amplify the difference to any size.
INEXACT_MODULES = {"cmath", "math", "random", "statistics", "bz2", "gzip", "lzma", "pickle", "zipfile", "zlib"}
MEASURING_MODULES = {"resource", "time", "timeit", "tracemalloc"}
MAKING_INTEGERS = {"int", "round", "microseconds", "monotonic_ns", "perf_counter_ns", "process_time_ns", "time_ns"}
# The sandbox's clock starts between these Unix times, in the year 2000.
SANDBOX_YEAR = 946_684_800, 978_307_200
# In seconds, from a nanosecond to a year.
TIME_UNITS = 1e-9, 1e-6, 1e-3, 1, 60, 3600, 86_400, 7 * 86_400, 30.44 * 86_400, 365.25 * 86_400
# These describe the machine, the process or the interpreter, and so differ within any cluster.
DESCRIBING_PLACE = {
    *("getpid", "getppid", "get_ident", "get_native_id", "current_process", "current_thread", "hash", "getsizeof"),
    *("gethostname", "getfqdn", "getuser", "uname", "cpu_count", "process_cpu_count", "sched_getaffinity"),
    *("getcwd", "cwd", "abspath", "realpath", "__file__", "__version__", "version_info", "format_exc"),
}

Pair = tuple[Any, Any]


class Kind(enum.Enum):
    """What differs between two parts of outlines."""

    ROUNDING = enum.auto()
    FLOAT = enum.auto()
    INTEGER = enum.auto()
    # Whole numbers within a text.
    DIGITS = enum.auto()
    TEXT = enum.auto()
    BYTES = enum.auto()
    OTHER = enum.auto()


def kind_of(here: Any, there: Any) -> Kind:
    match here, there:
        case float(), float():
            return Kind.ROUNDING if math.isclose(here, there, **ROUNDING) else Kind.FLOAT
        case int(), int() if type(here) is type(there) is int:
            return Kind.INTEGER
        case str(), str():
            return kind_of_texts(here, there)
        # An iteration has taken another number of steps.
        case list(), list() if '["float' in json.dumps(here) and '["float' in json.dumps(there):
            return Kind.FLOAT
    return Kind.OTHER


def kind_of_texts(here: str, there: str) -> Kind:
    if here.startswith(("b'", 'b"', "bytearray(")):
        return Kind.BYTES
    if NUMBER.split(here) != NUMBER.split(there):
        return Kind.TEXT
    numbers = zip(NUMBER.findall(here), NUMBER.findall(there), strict=True)
    kinds = {kind_of_numerals(one, other) for one, other in numbers if one != other}
    return next(kind for kind in (Kind.FLOAT, Kind.DIGITS, Kind.ROUNDING) if kind in kinds)


def kind_of_numerals(here: str, there: str) -> Kind:
    if "x" in here + there:  # an address
        return Kind.ROUNDING
    return kind_of(float(here), float(there)) if re.search("[.e]", here + there) else Kind.DIGITS


def has_overflow(found: list[Pair]) -> bool:
    integers = [(one, other) for one, other in found if type(one) is int and type(other) is int]
    return any((one - other) % 2**32 == 0 or other in INT32_LIMITS for one, other in integers)


def has_date(found: list[Pair]) -> bool:
    """Whether two numbers are as far apart as today and the sandbox's date. A duration is about 0 in the sandbox."""
    most, least = (time.time() - start for start in SANDBOX_YEAR)
    numbers = [(one, other) for one, other in found if {type(one), type(other)} <= {int, float} and abs(other) >= 1]
    return any(least // unit <= abs(one - other) <= most / unit + 1 for one, other in numbers for unit in TIME_UNITS)


def is_unstable(floats: list[Any], report: Report, repeated: Report) -> bool:
    """Whether the repeated call has changed one of these parts, as with a chaotic iteration or a library's timing."""
    changed = [one for one, _ in differences(report.outline, repeated.outline)]
    # A list stands for a different number of steps, and cannot be matched with its items.
    if changed and any(isinstance(one, list) for one in [*floats, *changed]):
        return True
    return not set(map(repr, floats)).isdisjoint(map(repr, changed))


def is_certain(report: Report, found: list[Pair], parcel: Parcel, repeated: Report | None) -> bool:
    """found: the parts in which two values differ. repeated: the same local call, with another rounding."""
    if has_overflow(found):
        return True
    names, modules = parcel.names, parcel.used_modules()
    # Sleeping is the one thing that takes time in the sandbox.
    if "time" in modules and "sleep" not in names and has_date(found):
        return True
    describes_interpreter = "sys" in modules and names & {"executable", "platform", "version"}
    # Outside the sandbox, the function does not find the files below /data.
    if parcel.files or names & DESCRIBING_PLACE or "platform" in modules or describes_interpreter:
        return False
    kinds = {kind_of(*pair) for pair in found}
    is_inexact = modules & INEXACT_MODULES or modules - sys.stdlib_module_names - parcel.decoder.own
    if is_inexact and not report.reads_environment:
        floats = [one for one, other in found if kind_of(one, other) is Kind.FLOAT]
        if floats and repeated and is_unstable(floats, report, repeated):
            return False
        if not floats and kinds & {Kind.ROUNDING, Kind.BYTES}:
            return False
    kinds.discard(Kind.ROUNDING)
    if modules & MEASURING_MODULES or ("datetime" in modules and names & {"now", "utcnow"}):
        kinds -= {Kind.FLOAT, Kind.DIGITS, *([Kind.INTEGER] if names & MAKING_INTEGERS else [])}
    # Each process has another order in a set of texts, which decides ties.
    if parcel.makes_sets():
        kinds.discard(Kind.TEXT)
    return bool(kinds)
