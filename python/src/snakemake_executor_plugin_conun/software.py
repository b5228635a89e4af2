"""Chooses a job's image."""

import hashlib
import os
import re
from pathlib import Path
from typing import Any

import yaml
from snakemake.sourcecache import infer_source_file
from snakemake_interface_common.exceptions import WorkflowError
from snakemake_interface_executor_plugins.settings import DeploymentMethod

# The place at which a package or a line of the pip section begins a relative path.
RELATIVE = re.compile(r"^((?:-[rcf]|--requirement|--constraint|--find-links)[ =]+(?![ /]|\w+:)|(?=\.\.?/))")


def container_of(job: Any) -> str | None:
    """A rule that names both gets its conda environment, unless only containers were asked for."""
    methods = job.rule.workflow.deployment_settings.deployment_method
    if job.conda_env_spec and set(methods) != {DeploymentMethod.APPTAINER}:
        return None
    return str(job.container_img_url) if job.container_img_url else None


def environment_of(job: Any, default: str | None) -> Any:
    """The source file of its conda environment, or None."""
    if job.conda_env_spec:
        return infer_source_file(job.conda_env_spec.file)
    folders = [os.getcwd(), job.rule.workflow.basedir]
    usual = (f"{folder}/environment.{suffix}" for folder in folders for suffix in ("yml", "yaml"))
    path = default or next(filter(os.path.isfile, usual), None)
    return infer_source_file(os.path.abspath(path)) if path else None


def extended(environment: dict[str, Any], folder: str, packages: list[str]) -> dict[str, Any]:
    """With more packages, and without paths that are relative to its folder."""

    def absolute(entry: Any) -> Any:
        if isinstance(entry, dict):
            return {key: list(map(absolute, lines)) for key, lines in entry.items()}
        return RELATIVE.sub(lambda start: f"{start[0]}{folder}/", entry)

    def channel(name: str) -> str:
        return str(Path(folder, name)) if any(Path(folder, name).glob("*/repodata.json")) else name

    listed = environment.get("dependencies") or []
    names = {re.split(r"[^\w.-]", str(one).rpartition("::")[2])[0] for one in listed}
    return {
        **environment,
        "channels": list(map(channel, environment.get("channels", []))),
        "dependencies": [*map(absolute, listed), *sorted(set(packages) - names)],
    }


def software_flag(job: Any, default: str | None, packages: list[str], shared: Path) -> str:
    """For `conun job map`. An environment that needs changes is written below `shared`, once for all jobs."""
    if image := container_of(job):
        return f"--image={image}"
    environment = extended({}, "", packages)
    if source := environment_of(job, default):
        name = source.get_path_or_uri(secret_free=True)
        if not packages and os.path.isfile(name):
            return f"--env={name}"
        try:
            with job.rule.workflow.sourcecache.open(source) as text:
                # This loader keeps a version such as 3.10 as it is written.
                environment = extended(yaml.load(text, yaml.BaseLoader), os.path.dirname(name), packages)
        except (yaml.YAMLError, AttributeError, TypeError) as error:
            raise WorkflowError(f"{name} is not a conda environment file.", error) from error
    content = yaml.safe_dump(environment).encode()
    file = shared / hashlib.sha256(content).hexdigest()[:16] / "environment.yml"
    if not file.exists() or file.read_bytes() != content:
        file.parent.mkdir(exist_ok=True)
        file.write_bytes(content)
    return f"--env={file}"
