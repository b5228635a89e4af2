"""Turns Snakemake's resources into a task's limits."""

import math
from typing import Any

from snakemake_interface_common.exceptions import WorkflowError

from .machines import Machine, granted_threads

# Room for the shell and an interpreter, which a rule's figures do not count.
MIN_MIB = 256
DEFAULT_MIB = 2048
DISK_PER_INPUT = 4
# What `--default-resources` assumes for a job without inputs. It is more than many workers allow.
SNAKEMAKE_DISK_MB = 50_000
RESOURCES = {"--memory": "mem_mb", "--disk": "disk_mb", "--seconds": "runtime"}


def with_resource_names(message: str) -> str:
    """The command's advice names its own flags."""
    for flag, name in RESOURCES.items():
        message = message.replace(f"Raise it with {flag}", f"Raise the rule's resource {name}")
    return message.replace("with --models", "with the rule's resource conun_models").replace(
        "other files with --files", "other files as its inputs"
    )


def amount(job: Any, name: str, default: int = 0) -> int:
    value = job.resources.get(name)
    # A default for an input from the same task is still "<TBD>".
    if value is None or str(value) == "<TBD>":
        return default
    if not str(value).isdecimal():
        raise WorkflowError(f"The resource {name} of rule {job.name} must be a whole number, not {value!r}.")
    return int(value)


def disk_mb(job: Any, default: int) -> int:
    asked = amount(job, "disk_mb", default)
    return default if asked == SNAKEMAKE_DISK_MB and not job.input else asked


def model_flags(jobs: list[Any]) -> list[str]:
    lists = (str(job.resources.get("conun_models") or "") for job in jobs)
    return sorted({f"--models={name.strip()}" for names in lists for name in names.split(",") if name.strip()})


def resource_flags(jobs: list[Any], input_bytes: int, machines: list[Machine]) -> list[str]:
    """For jobs that run one after the other. An MB is granted as a MiB, since tools read `mem_mb` either way."""
    input_mib = math.ceil(input_bytes / 2**20)
    minutes = [amount(job, "runtime") for job in jobs]
    memory = max(MIN_MIB, *(amount(job, "mem_mb", DEFAULT_MIB) for job in jobs))
    gpus = max(amount(job, name) for job in jobs for name in ("gpu", "gpus", "nvidia_gpu"))
    limits = {
        "threads": granted_threads(max(job.threads for job in jobs), memory, gpus, machines),
        "memory": memory,
        "disk": input_mib + max(MIN_MIB, *(disk_mb(job, DEFAULT_MIB + DISK_PER_INPUT * input_mib) for job in jobs)),
        "seconds": 60 * sum(minutes) if all(minutes) else 0,
        "gpus": gpus,
        "gpu-memory": max(amount(job, "gpu_mem_mb") for job in jobs),
    }
    return [f"--{name}={value}" for name, value in limits.items() if value]
