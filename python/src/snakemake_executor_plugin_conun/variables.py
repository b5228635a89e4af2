"""The environment variables of a task: the workflow's `envvars:`, and those that its Snakefiles set."""

import functools
import os
import re
from typing import Any

ASSIGNMENT = re.compile(r"""environ(?:\[["'](\w+)["']\]\s*\+?=(?!=)|\.setdefault\(\s*["'](\w+))""")
# Their values are places on the user's machine.
LOCAL = re.compile(r"PATH$|^(HOME|TMP|TEMP|TMPDIR)$")
SECRET = re.compile(r"TOKEN|SECRET|PASS|KEY|CREDENTIAL|AUTH", re.IGNORECASE)


@functools.cache
def assigned_in(file: Any, cache: Any) -> set[str]:
    with cache.open(file) as text:
        return {assigned or defaulted for assigned, defaulted in ASSIGNMENT.findall(text.read())}


def set_by_snakefiles(workflow: Any) -> list[str]:
    names = {name for file in workflow.included for name in assigned_in(file, workflow.sourcecache)}
    return sorted(names & os.environ.keys())


def withheld_variables(workflow: Any, is_private: bool) -> list[str]:
    """Other users of the network can read a job that is not private."""
    names = set_by_snakefiles(workflow)
    return [name for name in names if LOCAL.search(name) or (SECRET.search(name) and not is_private)]


def task_variables(workflow: Any, is_private: bool) -> dict[str, str]:
    withheld = withheld_variables(workflow, is_private)
    own = {name: os.environ[name] for name in set_by_snakefiles(workflow) if name not in withheld}
    return {**own, **workflow.spawned_job_args_factory.envvars()}
