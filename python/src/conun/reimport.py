"""Finds changed variables that tasks would not get, by importing the requester's modules again."""

import json
import subprocess
import sys
import tempfile
from pathlib import Path

from .computed import Computed, Location

IMPORT_SECONDS = 60
CHILD = "import json, sys; sys.path[:] = json.loads(input()); from conun.reimport_child import main; main()"
HAS_EFFECTS = "your modules could not be imported again without changing files, using the network or starting programs"
# The values that a new import has given in an earlier job.
_confirmed: set[tuple[Location, str | None]] = set()


def imported_digests(modules: list[str], locations: list[Location], seconds: float) -> tuple[list[str | None], bool]:
    """With whether the import was kept from doing something. Raises OSError or SubprocessError if it has failed."""
    with tempfile.TemporaryDirectory(prefix="conun-", ignore_cleanup_errors=True) as folder:
        answer = Path(folder, "digests.json")
        request = "\n".join(map(json.dumps, [list(map(str, sys.path)), [modules, locations, str(answer)]]))
        subprocess.run(
            [sys.executable, "-B", "-c", CHILD],
            input=request.encode(),
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            timeout=seconds,
        )
        digests, was_hindered = json.loads(answer.read_text())
        return digests, was_hindered


def describe_unsent(variables: list[Computed], modules: list[str], seconds: float) -> tuple[list[str], list[str]]:
    """The variables that have changed, and a warning of those for which that is unknown."""
    doubted = [one for one in variables if (one.location, one.digest) not in _confirmed]
    if not doubted:
        return [], []
    locations = sorted({one.location for one in doubted})
    try:
        digests, was_hindered = imported_digests(modules, locations, seconds)
        imported, obstacle = dict(zip(locations, digests, strict=True)), "their values cannot be compared"
        if was_hindered:
            # A module may have fallen back on another value.
            imported = {one.location: one.digest for one in doubted if one.digest == imported[one.location]}
            obstacle = HAS_EFFECTS
    except subprocess.TimeoutExpired:
        imported, obstacle = {}, f"importing your modules again took more than {seconds:g} s (trial=SECONDS)"
    except OSError:
        imported, obstacle = {}, HAS_EFFECTS
    known = [one for one in doubted if one.digest and imported.get(one.location)]
    _confirmed.update((one.location, one.digest) for one in known if one.digest == imported[one.location])
    changed = sorted({one.label for one in known if one.digest != imported[one.location]})
    advice = "Tasks get the value that its source gives it: pass it as an argument."
    differences = [f"{label} differs from a new import of its module, and is not sent. {advice}" for label in changed]
    warnings = []
    if unknown := sorted({one.label for one in doubted if one not in known}):
        warnings.append(
            f"Tasks do not get any changes that you have made to {', '.join(unknown)}. "
            f"Whether there are some is unknown, because {obstacle}. If there are none, pass trial=False."
        )
    return differences, warnings
