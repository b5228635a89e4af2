"""Takes back the files that a job writes without declaring them."""

import contextlib
import os
import re
from pathlib import Path
from typing import Any, NamedTuple

from conun.placing import Origin, Placer, Returned
from conun.remote.writing import ANEW, APPENDED, UNSEEN, UPDATED

from .mentions import APPENDS_TO, is_below
from .paths import ROOT
from .results import mark_programs
from .sent_files import SentFiles, appended_by, written_by
from .steps import Step

# In a result. It stands for this machine's root.
FOLDER = "undeclared"
# In a shell, Python, R, Julia and Perl.
APPENDING = re.compile(r""">>|\btee +(-a|--append)|["']a[bt+]*["']\s*[,)]|\bappend\s*=\s*(T|true)""")
CODE_ENDINGS = ".py", ".R", ".r", ".sh", ".jl", ".pl"


class Expected(NamedTuple):
    """What a task's code says about the files that it writes. Paths are relative to the working folder."""

    origin: Origin
    sent: set[Path]
    named: set[str]
    # The names whose content is added to the user's file.
    appended: set[str]
    # Whether it appends to files in a way that does not show their names.
    may_append: bool

    def manner_of(self, path: str) -> str:
        if not self.sent.isdisjoint([Path(path), *Path(path).parents]):
            return UPDATED
        return APPENDED if path in self.appended else UNSEEN if self.may_append else ANEW


def may_append(jobs: list[Any], steps: list[Step], sent: SentFiles) -> bool:
    """Also looks into the scripts that the jobs name."""
    known = {os.path.relpath(path) for path in [*appended_by(steps), *written_by(jobs), *sent.paths]}

    def unless_known(found: re.Match[str]) -> str:
        return "" if os.path.relpath(found[1].removeprefix(ROOT)) in known else found[0]

    texts = [APPENDS_TO.sub(unless_known, step.text) for step in steps]
    paths = {*(path for step in steps for path in step.mentions), *(str(path) for job in jobs for path in job.input)}
    for path in paths:
        if path.endswith(CODE_ENDINGS) and is_below(path, sent.paths):
            with contextlib.suppress(OSError):
                texts.append(Path(path).read_text(errors="replace"))
    return any(map(APPENDING.search, texts))


def expected_of(jobs: list[Any], steps: list[Step], sent: SentFiles) -> Expected | None:
    """None if Snakemake itself would discard such files."""
    if all(job.is_shadow for job in jobs):
        return None
    appended = {os.path.relpath(path) for path in appended_by(steps)}
    named = {os.path.relpath(path) for step in steps for path in step.mentions}
    paths = {Path(os.path.relpath(path)) for path in sent.paths}
    return Expected(Origin.now(), paths, named, appended, may_append(jobs, steps, sent))


def take_undeclared(result: Path, expected: Expected | None, placer: Placer) -> str | None:
    """Returns the error message for files that did not get their place."""
    if expected is None or not (result / FOLDER).is_dir():
        return None
    mark_programs(result / FOLDER)
    root = os.path.relpath(os.sep, expected.origin.folder)
    problem = placer.place(Returned(result / FOLDER, expected.manner_of, expected.named, root), expected.origin)
    return problem and f"{problem}\nDeclare such a file in the rule's `output:`, or discard it with `shadow:`."
