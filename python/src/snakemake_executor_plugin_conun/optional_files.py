"""A job that looks for a file under a computed name would go on without it. This guesses which files those are."""

import itertools
import os
import re
from collections.abc import Iterator
from typing import Any

from .mentions import is_below
from .steps import Step

# In Python, R and Julia, and in a shell.
EXISTENCE_TEST = re.compile(r"\b(\w*exists|is_?file|i?glob|FileNotFoundError)\b|(\[|\btest) +(! +)?-[efrs] ")
# The ending of `{sample}.cfg`, `%s.cfg` or `$sample.cfg`, or an ending alone.
COMPUTED_ENDING = re.compile(r"(?:^|[}%$].*?)(\.[A-Za-z]\w*)$")
MAX_SEARCHED = 20_000


def visible_files() -> Iterator[str]:
    for folder, inner, names in os.walk("."):
        inner[:] = sorted(name for name in inner if not name.startswith("."))
        yield from (os.path.normpath(os.path.join(folder, name)) for name in sorted(names))


def unsent_candidates(jobs: list[Any], steps: list[Step], sent: list[str]) -> list[str]:
    """The files in the working folder that end like a computed name, unless the workflow makes them."""
    names = [
        name
        for job, step in zip(jobs, steps, strict=True)
        if EXISTENCE_TEST.search(" ".join([step.text, *job.rule.run_func.__code__.co_names]))
        for name in step.mentions
    ]
    endings = tuple(found[1] for found in map(COMPUTED_ENDING.search, names) if found)
    if not endings:
        return []
    made = {os.path.abspath(path) for job in jobs[0].dag.jobs for path in [*job.output, *job.log]}
    files = (path for path in itertools.islice(visible_files(), MAX_SEARCHED) if path.endswith(endings))
    return [path for path in files if os.path.abspath(path) not in made and not is_below(path, sent)]
