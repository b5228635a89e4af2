"""What cannot run in a task."""

import os
from typing import Any

from snakemake.common.tbdstring import TBDString
from snakemake.io import is_flagged
from snakemake_interface_common.exceptions import WorkflowError

from .pins import file_beside_environment
from .settings import ExecutorSettings
from .software import container_of


def require_usable_settings(workflow: Any, settings: ExecutorSettings) -> None:
    if os.name != "posix":
        raise WorkflowError("On Windows, run `snakemake --executor conun` in WSL.")
    if not 0 <= (settings.check or 0) <= 1:
        raise WorkflowError("--conun-check must be from 0 to 1.")
    if workflow.remote_execution_settings.immediate_submit:
        raise WorkflowError("--immediate-submit cannot work: Snakemake must stay to fetch each job's outputs.")
    if workflow.output_settings.benchmark_extended or workflow.remote_execution_settings.precommand:
        raise WorkflowError("CONUN supports neither --benchmark-extended nor --precommand.")
    if workflow.spawned_job_args_factory.envvars() and not settings.private:
        raise WorkflowError("Other users of the network could read the workflow's `envvars`. Add --conun-private.")


def software_obstacle(job: Any) -> str | None:
    if image := container_of(job):
        if image.endswith((".sif", ".simg")) or "://" in image.removeprefix("docker://"):
            return "an Apptainer image instead of an OCI image"
        return "`container:` together with `run:` or `benchmark:`" if job.is_run or job.benchmark else None
    if not job.conda_env_spec:
        return None
    if not hasattr(job.conda_env_spec, "file"):
        return "an installed conda environment instead of an environment file"
    script = file_beside_environment(job, ".post-deploy.sh")
    return f"the post-deploy script {script.get_path_or_uri(secret_free=True)}" if script else None


def waits_for_checkpoint_of_group(job: Any) -> bool:
    """Snakemake learns a checkpoint's outputs only after the whole group, and has placeholders until then."""
    earlier = [one for one in job.dag.dependencies[job] if one.is_checkpoint and job.dag.needrun(one)]
    if job.group is None or all(one.group != job.group for one in earlier):
        return False
    has_placeholder = any(is_flagged(path, "checkpoint_target") for path in job.input)
    return has_placeholder or any(isinstance(value, TBDString) for value in job.params)


def obstacle(job: Any) -> str | None:
    if job.is_notebook or job.is_cwl or job.is_template_engine:
        return "`notebook:`, `cwl:` or `template_engine:`"
    if str(job.rule.script).endswith((".Rmd", ".rs", ".xsh", ".hy")):
        return "a script that is not in Python, R, Julia or Bash"
    if any(path.is_storage for path in [*job.input, *job.output, *job.log]):
        return "a storage plugin"
    if any(is_flagged(path, flag) for path in job.output for flag in ("service", "update")):
        return "service() or update()"
    if waits_for_checkpoint_of_group(job):
        return "a function of a checkpoint that is in the same group"
    return software_obstacle(job)


def require_runnable(job: Any) -> None:
    if reason := obstacle(job):
        advice = "Change that, or add `localrule: True`."
        raise WorkflowError(f"Rule {job.name} cannot run on CONUN, because it uses {reason}. {advice}")
