"""Evaluates the functions in `params:`, `resources:` and `threads:` once the files that they read exist."""

import sys
from types import SimpleNamespace
from typing import Any

from snakemake.common.tbdstring import TBDString
from snakemake_interface_common.exceptions import WorkflowError

from .resources import DEFAULT_MIB

# The modules of the built-in functions that open or examine files and start programs.
SYSTEM_MODULES = {"posix", "io", "_io", "_posixsubprocess", "_sqlite3"}
PATH_FUNCTIONS = {"fspath", "getcwd", "_path_normpath", "_path_splitroot_ex"}


def default_sizes(rule: Any) -> set[str]:
    """Those that come from `--default-resources`. They usually depend on the inputs, and would split every group."""
    defaults = rule.workflow.resource_settings._parsed_default_resources
    return {name for name in ("mem_mb", "disk_mb") if name in defaults and rule.resources[name] == defaults[name]}


def resources_in_task(job: Any, resources: Any) -> Any:
    """A default size is unknown for an input from the same task. The task's own default then applies."""
    known = {**dict(resources.items()), "tmpdir": "/tmp"}
    for name in default_sizes(job.rule):
        if isinstance(known.get(name), TBDString):
            kind = name.removesuffix("_mb")
            known |= {kind: f"{DEFAULT_MIB} MB", name: DEFAULT_MIB, f"{kind}_mib": DEFAULT_MIB}
    return type(resources)(fromdict=known)


def expanded_params(job: Any, resources: Any) -> Any:
    """With those of them that Snakemake compares between runs."""
    in_task = SimpleNamespace(resources=resources_in_task(job, resources))
    return job.rule.expand_params(job.wildcards_dict, job.input, job.output, in_task)


def may_read_files(job: Any) -> bool:
    """Whether its functions use the file system or fail. A missing file need not raise, as in `os.path.exists`."""
    rule, system_calls = job.rule, []
    skipped = {"tmpdir", *default_sizes(rule)}

    def note_call(_: Any, event: str, function: Any) -> None:
        if event == "c_call" and function.__module__ in SYSTEM_MODULES and function.__name__ not in PATH_FUNCTIONS:
            system_calls.append(function)

    profiler = sys.getprofile()
    sys.setprofile(note_call)
    try:
        resources = rule.expand_resources(job.wildcards_dict, job.input, job.attempt, skipped)
        params, _ = expanded_params(job, resources)
    except Exception:  # `evaluate` reports the error if it remains once the files exist
        return True
    finally:
        sys.setprofile(profiler)
    # A command gets the size that a local run would give it.
    shown = [
        name for name in skipped - {"tmpdir"} if f"{{resources.{name.removesuffix('_mb')}" in (rule.shellcmd or "")
    ]
    values = [*params, *resources_in_task(job, resources), *(resources.get(name) for name in shown)]
    return bool(system_calls) or any(isinstance(value, TBDString) for value in values)


def evaluate(job: Any) -> None:
    """Replaces the values that Snakemake has kept, which may come from the files of an earlier run."""
    job._resources = None
    job._params, job._non_derived_params = expanded_params(job, job.resources)
    if any(isinstance(value, TBDString) for value in job.params):
        raise WorkflowError(f"A function in the params of rule {job.name} reads a file that does not exist.")


def evaluate_next_task(pending: list[Any]) -> list[Any]:
    """The jobs that one task can run now. One that may read another's output on this machine waits for a later task."""
    ready: list[Any] = []
    waiting: set[Any] = set()
    unfinished = set(pending)
    for job in pending:
        earlier = unfinished.intersection(job.dag.dependencies[job])
        if earlier and (earlier & waiting or may_read_files(job)):
            waiting.add(job)
            # Snakemake prints them with the group.
            job._params = type(job.rule.params)(toclone=job.rule.params, custom_map=TBDString)
        else:
            evaluate(job)
            ready.append(job)
    return ready
