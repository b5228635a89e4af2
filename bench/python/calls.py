"""Times calls that depend on earlier ones. Each line of input names a step and a side; each line of output is seconds."""

import contextlib
import statistics
import sys
import time

import conun

CALLS = 10
ROUNDS, ROUND_TASKS, TASK_SECONDS = 30, 8, 0.25


def successor(number):
    return number + 1


def slow_successor(number):
    time.sleep(TASK_SECONDS)
    return number + 1


@contextlib.contextmanager
def dask_client():
    from distributed import Client, LocalCluster

    cluster = LocalCluster(n_workers=2, threads_per_worker=1, host="127.0.0.1", dashboard_address=None)
    with cluster, Client(cluster) as client:
        client.gather(client.map(abs, range(4)))
        yield client


def call(executor):
    """The median of the calls after the first."""
    times = []
    for number in range(CALLS):
        began = time.monotonic()
        assert executor.submit(successor, number).result() == number + 1
        times.append(time.monotonic() - began)
    return statistics.median(times[1:])


def rounds(executor):
    """From the executor's first call to its last result."""
    began, best = time.monotonic(), 0
    for _ in range(ROUNDS):
        futures = [executor.submit(slow_successor, best + offset) for offset in range(ROUND_TASKS)]
        best = max(one.result() for one in futures)
    assert best == ROUNDS * ROUND_TASKS
    return time.monotonic() - began


if __name__ == "__main__":
    for line in sys.stdin:
        step, side = line.split()
        with dask_client() if side == "dask" else conun.Executor(native=side == "native", progress=False) as executor:
            seconds = globals()[step](executor)
        print(seconds, flush=True)
