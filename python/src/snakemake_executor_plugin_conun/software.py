"""Chooses a job's image."""

import hashlib
import os
import re
import sys
from importlib.metadata import version
from pathlib import Path
from typing import Any, NamedTuple

import yaml
from snakemake.common import MIN_PY_VERSION
from snakemake.sourcecache import infer_source_file
from snakemake_interface_common.exceptions import WorkflowError
from snakemake_interface_executor_plugins.settings import DeploymentMethod

from .imports import requirements_for
from .mentions import WORD
from .pins import pinned_list, python_version_in

PYTHON_VERSION = f"{sys.version_info.major}.{sys.version_info.minor}"
PYTHON = f"python={PYTHON_VERSION}"
# This comment in an environment file has the command install Python and psutil apart from its packages.
SIDE_PYTHON = f"# conun-side-python: {PYTHON_VERSION}\n"
SIDE = "/opt/side/bin"
# Programs that a rule finds on the user's machine without asking for them, and that images lack.
USUAL_PROGRAMS = {
    "python": r"python3?|\S+\.py",
    "perl": r"perl|\S+\.pl",
    **{name: name for name in ("bc", "make", "unzip", "zip")},
    "xz": "xz|unxz|xzcat",
    "snakemake": "snakemake",
}
# The place at which a package or a line of the pip section begins a relative path.
RELATIVE = re.compile(r"^((?:-[rcf]|--requirement|--constraint|--find-links)[ =]+(?![ /]|\w+:)|(?=\.\.?/))")


class Needs(NamedTuple):
    """What a task needs besides its rule's environment."""

    # The conda packages of its interpreter.
    packages: list[str]
    # The usual programs that its commands name. An environment file gets only Python, which Snakemake always has.
    programs: list[str]
    # The Python modules that it imports. They are added only if there is no environment file.
    modules: set[str]
    # Whether a command starts the Python in `SIDE`.
    has_side_python: bool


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


def programs_named_in(code: str) -> list[str]:
    """Their conda packages."""
    words = set(WORD.findall(code))
    return [name for name, command in USUAL_PROGRAMS.items() if any(re.fullmatch(command, word) for word in words)]


def interpreter_of(job: Any, packages: list[str]) -> str:
    """A Python with these packages. As in Snakemake, a pinned list's own Python runs scripts unless it is too old."""
    pinned = None if container_of(job) else pinned_list(job)
    if pinned is None:
        return "python"
    own = python_version_in(pinned) or (0, 0)
    is_fit = own == sys.version_info[:2] if PYTHON in packages else own >= MIN_PY_VERSION
    return "python" if is_fit and "psutil" not in packages else f"{SIDE}/python"


def names_in(dependencies: list[Any]) -> set[str]:
    return {re.split(r"[^\w.-]", str(one).rpartition("::")[2])[0] for one in dependencies}


def extended(environment: dict[str, Any], folder: str, packages: list[str]) -> dict[str, Any]:
    """With more packages, and without paths that are relative to its folder."""

    def absolute(entry: Any) -> Any:
        if isinstance(entry, dict):
            return {key: list(map(absolute, lines)) for key, lines in entry.items()}
        return RELATIVE.sub(lambda start: f"{start[0]}{folder}/", entry)

    def channel(name: str) -> str:
        return str(Path(folder, name)) if any(Path(folder, name).glob("*/repodata.json")) else name

    listed = environment.get("dependencies") or []
    names = names_in(listed) | ({"python"} if PYTHON in packages else set())
    missing = set(packages) - names
    # psutil's wheel fits every Python, whereas conda-forge builds it for a new one only months later.
    if "psutil" in missing and PYTHON in [*listed, *packages]:
        missing.remove("psutil")
        listed = with_wheel(listed, "psutil")
    return {
        **environment,
        "channels": list(map(channel, environment.get("channels", []))),
        "dependencies": [*map(absolute, listed), *sorted(missing)],
    }


def with_wheel(dependencies: list[Any], name: str) -> list[Any]:
    pip = [line for one in dependencies if isinstance(one, dict) for line in one.get("pip", [])]
    return [*(one for one in dependencies if not isinstance(one, dict)), {"pip": [*pip, name]}]


def default_environment(needs: Needs) -> dict[str, Any]:
    packages = {*needs.packages, *needs.programs}
    pip = requirements_for(needs.modules)
    if "snakemake" in packages:
        # conda-forge does not have it. It needs a package without a wheel, and an older `packaging` than conda's.
        pip.append(f"snakemake=={version('snakemake')}")
        packages |= {"connection_pool", f"packaging={version('packaging')}"}
    if not pip:
        return extended({}, "", list(packages))
    return extended({"dependencies": [PYTHON, {"pip": pip}]}, "", list(packages - {"snakemake", PYTHON}))


def software_flags(job: Any, default: str | None, needs: Needs, shared: Path) -> list[str]:
    """For `conun job map`: the first choice, and what Snakemake would try if a pinned list cannot be installed."""
    if image := container_of(job):
        return [f"--image={image}"]
    source = environment_of(job, default)
    if source is None:
        return [shared_flag(yaml.safe_dump(default_environment(needs)), "environment.yml", shared)]
    pinned = pinned_list(job)
    if pinned is None:
        return [solved_flag(job, source, needs, shared)]
    lacks_python = "python" in needs.programs and python_version_in(pinned) is None
    folder = os.path.dirname(source.get_path_or_uri(secret_free=True))
    listed = re.sub(r"(?m)^(?=\.\.?/)", lambda _: f"{folder}/", pinned)
    comment = SIDE_PYTHON if needs.has_side_python or lacks_python else ""
    return [shared_flag(comment + listed, "pins.txt", shared), solved_flag(job, source, needs, shared)]


def solved_flag(job: Any, source: Any, needs: Needs, shared: Path) -> str:
    name = source.get_path_or_uri(secret_free=True)
    packages = [] if needs.has_side_python else needs.packages
    if not needs.packages and "python" not in needs.programs and os.path.isfile(name):
        return f"--env={name}"
    try:
        with job.rule.workflow.sourcecache.open(source) as text:
            # This loader keeps a version such as 3.10 as it is written.
            environment = extended(yaml.load(text, yaml.BaseLoader), os.path.dirname(name), packages)
    except (yaml.YAMLError, AttributeError, TypeError) as error:
        raise WorkflowError(f"{name} is not a conda environment file.", error) from error
    lacks_python = "python" in needs.programs and "python" not in names_in(environment["dependencies"])
    comment = SIDE_PYTHON if needs.has_side_python or lacks_python else ""
    return shared_flag(comment + yaml.safe_dump(environment), "environment.yml", shared)


def shared_flag(text: str, name: str, shared: Path) -> str:
    """An environment that needs changes is written below `shared`, once for all jobs."""
    content = text.encode()
    file = shared / hashlib.sha256(content).hexdigest()[:16] / name
    if not file.exists() or file.read_bytes() != content:
        file.parent.mkdir(exist_ok=True)
        file.write_bytes(content)
    return f"--env={file}"
