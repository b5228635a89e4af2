"""A rule's `threads` is a maximum, as in a local run. It is reduced to what the pool's machines have."""

from typing import Any, NamedTuple


class Machine(NamedTuple):
    threads: int
    # Bytes.
    memory: int
    gpus: int


def limit_threads(workflow: Any, machines: list[Machine]) -> None:
    """With --cores, rules see the same number as in a local run, because the results of some tools depend on it."""
    settings = workflow.resource_settings
    if machines and settings.cores is None:
        most = max(machine.threads for machine in machines)
        settings.max_threads = min(most, settings.max_threads or most)


def granted_threads(wanted: int, memory_mib: int, gpus: int, machines: list[Machine]) -> int:
    """If no machine has the memory or the GPUs, the command refuses the job for that reason."""
    fitting = [one for one in machines if one.memory >= memory_mib * 2**20 and one.gpus >= gpus] or machines
    return min(wanted, max((machine.threads for machine in fitting), default=wanted))
