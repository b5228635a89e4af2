"""Times tiny calls. Each line of input names a step, a number of calls and a side; each line of output is seconds."""

import contextlib
import functools
import itertools
import sys
import time

import conun

WARM_UP_CALLS = 20
# Dask would answer a repeated call from its memory.
numbers = itertools.count()


def successor(number):
    return number + 1


def submits(executor, inputs):
    futures = [executor.submit(successor, number) for number in inputs]
    # Dask is much slower if it is asked for each result.
    return executor.gather(futures) if hasattr(executor, "gather") else [one.result() for one in futures]


def one_map(mapper, inputs):
    return list(mapper(successor, inputs))


@contextlib.contextmanager
def on_dask(step):
    from distributed import Client, LocalCluster

    cluster = LocalCluster(n_workers=2, threads_per_worker=1, host="127.0.0.1", dashboard_address=None)
    with cluster, Client(cluster) as client:
        yield client if step is submits else lambda *call: client.gather(client.map(*call))


def on_conun(step):
    if step is submits:
        return conun.Executor(native=True, progress=False)
    return contextlib.nullcontext(functools.partial(conun.map, native=True, progress=False))


def seconds_of(step, tool, count):
    inputs = list(itertools.islice(numbers, count))
    began = time.monotonic()
    assert step(tool, inputs) == [number + 1 for number in inputs]
    return time.monotonic() - began


if __name__ == "__main__":
    for line in sys.stdin:
        name, count, side = line.split()
        step = globals()[name]
        with (on_dask if side == "dask" else on_conun)(step) as tool:
            seconds_of(step, tool, min(WARM_UP_CALLS, int(count)))
            seconds = seconds_of(step, tool, int(count))
        print(seconds, flush=True)
