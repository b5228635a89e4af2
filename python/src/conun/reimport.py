"""Finds changed variables that a native job's tasks would not get. Such a job has no local trial to show them."""

import json
import subprocess
import sys
import tempfile
from pathlib import Path

from .computed import Computed, Location

IMPORT_SECONDS = 60
CHILD = "import json, sys; sys.path[:] = json.loads(input()); from conun.reimport_child import main; main()"
# The values that a new import has given in an earlier job.
_confirmed: set[tuple[Location, str | None]] = set()


def imported_digests(modules: list[str], locations: list[Location], seconds: float) -> list[str | None]:
    """Raises OSError or SubprocessError if the modules could not be imported."""
    with tempfile.TemporaryDirectory(prefix="conun-") as folder:
        answer = Path(folder, "digests.json")
        request = "\n".join(map(json.dumps, [list(map(str, sys.path)), [modules, locations, str(answer)]]))
        subprocess.run(
            [sys.executable, "-B", "-c", CHILD],
            input=request.encode(),
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            timeout=seconds,
        )
        return list(json.loads(answer.read_text()))


def describe_unsent(variables: list[Computed], modules: list[str], seconds: float) -> list[str]:
    doubted = [one for one in variables if (one.location, one.digest) not in _confirmed]
    if not doubted:
        return []
    locations = sorted({one.location for one in doubted})
    try:
        imported = dict(zip(locations, imported_digests(modules, locations, seconds), strict=True))
        obstacle = "their values cannot be compared"
    except subprocess.TimeoutExpired:
        imported, obstacle = {}, f"importing your modules again took more than {seconds:g} s (trial=SECONDS)"
    except OSError:
        imported, obstacle = {}, "your modules could not be imported again without changing files or starting a job"
    known = [one for one in doubted if one.digest and imported.get(one.location)]
    _confirmed.update((one.location, one.digest) for one in known if one.digest == imported[one.location])
    changed = sorted({one.label for one in known if one.digest != imported[one.location]})
    advice = "Tasks get the value that its source gives it: pass it as an argument."
    warnings = [f"{label} differs from a new import of its module, and is not sent. {advice}" for label in changed]
    if unknown := sorted({one.label for one in doubted if one not in known}):
        warnings.append(
            f"Tasks do not get any changes that you have made to {', '.join(unknown)}. "
            f"Whether there are some is unknown, because {obstacle}. If there are none, pass trial=False."
        )
    return warnings
