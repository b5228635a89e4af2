"""Says how a task's result differs from that of the local trial, and why."""

import dataclasses
import re
import sys
from collections.abc import Iterator
from typing import Any

from .certainty import has_overflow, is_certain
from .errors import TaskFailed
from .outline import NOT_COMPARED, differences, is_reordered, outline
from .parcel import Parcel
from .receiving import as_text
from .trial_child import Report, shown

NAMED = 5


@dataclasses.dataclass(frozen=True)
class Difference:
    text: str
    # False if both results may be equally valid, or if the task's own failure says what is wrong.
    is_certain: bool


def obstacle_in(report: Report, parcel: Parcel) -> str | None:
    """Why a difference would say nothing about the task."""
    if report.is_random:
        return "the function draws random numbers from the operating system"
    if report.error in ("ModuleNotFoundError", "ImportError"):
        return f"this interpreter lacks a module: {report.shown}"
    if report.error == "FileNotFoundError" and parcel.files:
        return "the function does not find the files of files= outside the sandbox"
    if report.error and re.search("PermissionError|Permission denied", report.shown):
        return f"the function may not change this machine's files: {report.shown}"
    return None


def describe_difference(report: Report, result: Any, parcel: Parcel, repeated: Report | None) -> Difference | None:
    """result: what the task gave in the sandbox. repeated: the local call with another rounding, if known."""
    if isinstance(result, TaskFailed):
        there = re.sub(r'(?m)^  File ".*\n', "", result.args[1])
        if there.startswith(f"{report.error}:"):
            return None
        details, found = [], []
        certain = result.original is not None and not isinstance(result.original, MemoryError)
    else:
        outlined = outline(result, parcel.decoder.own)
        if NOT_COMPARED in (outlined, report.outline):
            return None
        there = shown(result)
        found = [] if report.error else list(differences(report.outline, outlined))
        if not found and not report.error:
            return None
        # Large values may look the same.
        details = [
            f"  first difference: {shown(one)} and {shown(other)}"
            for one, other in found[:1]
            if shown(one) != report.shown
        ]
        if found and is_reordered(report.outline, outlined):
            likely = ["the order of a set or of a folder's files; sort them"]
            return Difference(message(report, there, details, likely), is_certain=False)
        certain = not parcel.files if report.error else is_certain(report, found, parcel, repeated)
    return Difference(message(report, there, details, list(causes(report, found, there, parcel))), certain)


def message(report: Report, there: str, details: list[str], likely: list[str]) -> str:
    lines = [
        f"Input {report.index} gives another result on workers than in this process.",
        f"  here:    {'raises ' if report.error else ''}{report.shown}",
        f"  workers: {there}",
        *details,
        f"Likely cause: {'; or '.join(likely)}.",
    ]
    return as_text("\n".join(lines))


def causes(report: Report, found: list[tuple[Any, Any]], there: str, parcel: Parcel) -> Iterator[str]:
    if "OverflowError" in there or has_overflow(found):
        yield "workers are 32-bit machines, where hash() and some numpy integers have 32 bits"
        return
    if report.variables:
        yield f"tasks do not get your environment ({', '.join(report.variables[:NAMED])})"
    if report.files:
        yield f"tasks do not have this machine's files ({', '.join(report.files[:NAMED])})"
    if report.reads_clock:
        yield "the clock of tasks starts in the year 2000, and does not measure time, unless you give native=True"
    if report.index > 0:
        yield "the function keeps state between calls, while each task starts afresh"
    if parcel.unverified:
        yield f"tasks import your modules afresh, without changes to {', '.join(parcel.unverified[:NAMED])}"
    if any(isinstance(one, float) for one, _ in found):
        yield "the function amplifies rounding errors, whose last bits differ between machines"
    version = f"{sys.version_info.major}.{sys.version_info.minor}"
    yield f"workers have other library settings, versions, clock or hash() than this Python {version}"
