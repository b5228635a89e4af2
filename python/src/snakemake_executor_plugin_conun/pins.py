"""The files that Snakemake looks for beside a conda environment's file, locally or at its URL."""

import functools
import re
from typing import Any

from snakemake.sourcecache import infer_source_file

PLATFORMS = ["linux-64", "linux-aarch64"]
PYTHON = re.compile(r"/python-(\d+)\.(\d+)[^/]*$", re.MULTILINE)


@functools.cache
def file_beside(source: Any, ending: str, cache: Any) -> Any:
    """A failed download counts as a missing file, so all jobs must get the same answer."""
    file = source.replace_suffix([".yaml", ".yml"], ending)
    return file if file and cache.exists(file) else None


def file_beside_environment(job: Any, ending: str) -> Any:
    if not hasattr(job.conda_env_spec, "file"):
        return None
    return file_beside(infer_source_file(job.conda_env_spec.file), ending, job.rule.workflow.sourcecache)


@functools.cache
def text_of(file: Any, cache: Any) -> str:
    with cache.open(file) as text:
        return str(text.read())


def pinned_list(job: Any) -> str | None:
    """The text of its pin file."""
    file = next(filter(None, (file_beside_environment(job, f".{name}.pin.txt") for name in PLATFORMS)), None)
    return text_of(file, job.rule.workflow.sourcecache) if file else None


def python_version_in(pinned: str) -> tuple[int, int] | None:
    found = PYTHON.search(pinned)
    return (int(found[1]), int(found[2])) if found else None
