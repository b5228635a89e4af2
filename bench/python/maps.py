"""Times maps with default options. Each line of input names a step; each line of output is that step's figures, as JSON."""

import json
import random
import sys
import time

import conun

TASKS, TASK_SECONDS = 64, 0.3
NUMPY_TASKS = 8


def walk(seed, steps):
    """The most visited place of a random walk on a grid."""
    dice, visits, x, y = random.Random(seed), {}, 0, 0
    for _ in range(steps):
        dx, dy = ((0, 1), (1, 0), (0, -1), (-1, 0))[int(dice.random() * 4)]
        x, y = (x + dx) % 101, (y + dy) % 101
        visits[x, y] = visits.get((x, y), 0) + 1
    return max(visits.values()), x, y


def steps_for(seconds):
    def cpu_seconds():
        began = time.process_time()
        walk(0, 200_000)
        return time.process_time() - began

    return round(200_000 * seconds / min(cpu_seconds() for _ in range(3)))


def timed(make_results):
    began = time.monotonic()
    results, first = [], None
    for result in make_results():
        first = first or time.monotonic() - began
        results.append(result)
    return results, {"first": first, "all": time.monotonic() - began}


def checked_map(function, inputs):
    results, seconds = timed(lambda: conun.map(function, inputs, progress=False))
    assert results == [function(one) for one in inputs], "the workers' results differ from those of this process"
    return seconds


def warm():
    """Leaves the engine in the caches of the requester and the workers."""
    return checked_map(lambda seed: random.Random(seed).random(), range(NUMPY_TASKS))


def on_dask():
    from distributed import Client, LocalCluster

    cluster = LocalCluster(n_workers=2, threads_per_worker=1, host="127.0.0.1", dashboard_address=None)
    with cluster, Client(cluster) as client:
        client.gather(client.map(walk, range(4), [1] * 4))
        shared["results"], seconds = timed(lambda: client.gather(client.map(walk, range(TASKS), shared["steps"])))
    return seconds


def on_conun():
    results, seconds = timed(lambda: conun.map(walk, range(TASKS), shared["steps"], progress=False))
    assert results == shared["results"], "the workers' results differ from Dask's"
    return seconds


def first_numpy():
    import numpy as np

    return checked_map(lambda seed: int(np.arange(seed, 100_000).sum()), range(NUMPY_TASKS))


def second_numpy():
    import numpy as np

    # No earlier run has left this function in a cache.
    size = random.randrange(100_000, 200_000)
    return checked_map(lambda seed: int(np.sort(np.arange(size) * 7 % 1009)[seed * 1000]), range(NUMPY_TASKS))


if __name__ == "__main__":
    shared = {"steps": [steps_for(TASK_SECONDS)] * TASKS}
    for line in sys.stdin:
        print(json.dumps(globals()[line.strip()]()), flush=True)
