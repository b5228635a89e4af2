"""Gives input functions the `groupid` of a local run. Snakemake gives an executor's jobs other ids, or no inputs."""

from typing import Any

from snakemake.common import get_function_params
from snakemake.io import is_callable


def takes_group_id(item: Any) -> bool:
    """item: an entry of `input:`. A flag, such as `ancient()` or `unpack()`, wraps a function."""
    if not is_callable(item):
        return False
    wrapper = getattr(item, "_file", item)
    return "groupid" in get_function_params(getattr(wrapper, "callable", wrapper))


def rules_with_group_id(workflow: Any) -> list[Any]:
    return [rule for rule in workflow.rules if any(map(takes_group_id, rule.input))]


def fix_group_id(rule: Any) -> None:
    expand, local_id = rule.expand_input, rule.workflow.group_settings.local_groupid
    rule.expand_input = lambda wildcards, groupid=None: expand(wildcards, groupid=local_id)


async def plan_as_local_run(workflow: Any, rules: list[Any]) -> None:
    """That ignores `group:`. Groups would now share their inputs, and merge into one serial task."""
    dag = workflow.dag
    for rule in rules:
        fix_group_id(rule)
    for rule in workflow.rules:
        rule.expand_group = lambda _: None
    # Also those that have left the graph, and may return to it.
    for job in dag.job_factory.cache.values():
        job.group = None
    for job in [job for job in dag.jobs if job.rule in rules]:
        await dag.replace_job(job, await job.updated(), recursive=False)
    # These still describe the earlier jobs.
    dag._reason.clear()
    dag._seen_outputs.clear()
    await dag.postprocess()
