"""Times maps with default options. Each line of input names a step; each line of output is that step's figures, as JSON."""

import functools
import json
import random
import sys
import time

import conun

TASKS, TASK_SECONDS = 64, 0.3
NUMPY_TASKS = 8
FIT_SECONDS = 0.5


def walk(seed, steps):
    """The most visited place of a random walk on a grid."""
    dice, visits, x, y = random.Random(seed), {}, 0, 0
    for _ in range(steps):
        dx, dy = ((0, 1), (1, 0), (0, -1), (-1, 0))[int(dice.random() * 4)]
        x, y = (x + dx) % 101, (y + dy) % 101
        visits[x, y] = visits.get((x, y), 0) + 1
    return max(visits.values()), x, y


def fit(samples, labels, seed, trees):
    """The seed, and the accuracy of a random forest on the samples that it has not seen."""
    from sklearn.ensemble import RandomForestClassifier

    forest = RandomForestClassifier(n_estimators=trees, random_state=seed).fit(samples[:1500], labels[:1500])
    return seed, forest.score(samples[1500:], labels[1500:])


def choose(function, size, seconds):
    """Sets the function of the next maps, with its second argument scaled so that a call takes these CPU seconds."""

    def cpu_seconds():
        began = time.process_time()
        function(0, size)
        return time.process_time() - began

    shared["function"] = function
    shared["sizes"] = [round(size * seconds / min(cpu_seconds() for _ in range(3)))] * TASKS


def choose_walks():
    choose(walk, 200_000, TASK_SECONDS)


def choose_fits(data_seed=0):
    from sklearn.datasets import make_classification

    data = make_classification(n_samples=2000, n_features=20, n_informative=8, random_state=data_seed)
    choose(functools.partial(fit, *data), 50, FIT_SECONDS)


def choose_other_fits():
    choose_fits(data_seed=1)


def timed(make_results):
    began = time.monotonic()
    results, times = [], []
    for result in make_results():
        times.append(time.monotonic() - began)
        results.append(result)
    quarter = times[(len(times) - 1) // 4]
    return results, {"first": times[0], "quarter": quarter, "last": times[-1], "all": time.monotonic() - began}


def checked_map(function, inputs):
    results, seconds = timed(lambda: conun.map(function, inputs, progress=False))
    assert results == [function(one) for one in inputs], "the workers' results differ from those of this process"
    return seconds


def warm():
    """Leaves the engine in the caches of the requester and the workers."""
    return checked_map(lambda seed: random.Random(seed).random(), range(NUMPY_TASKS))


def first_use():
    """The same for the engine and the imports of the chosen function."""
    return timed(lambda: conun.map(shared["function"], range(4), shared["sizes"], progress=False))[1]


def on_dask():
    from distributed import Client, LocalCluster

    function, sizes = shared["function"], shared["sizes"]
    cluster = LocalCluster(n_workers=2, threads_per_worker=1, host="127.0.0.1", dashboard_address=None)
    with cluster, Client(cluster) as client:
        client.gather(client.map(function, range(4), [1] * 4))
        shared["results"], seconds = timed(lambda: client.gather(client.map(function, range(TASKS), sizes)))
    return seconds


def on_conun():
    results, seconds = timed(lambda: conun.map(shared["function"], range(TASKS), shared["sizes"], progress=False))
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


def submit():
    """One call on an executor that stays open."""
    if "executor" not in shared:
        shared["executor"] = conun.Executor(progress=False)
    seed = random.randrange(10**9)
    results, seconds = timed(lambda: [shared["executor"].submit(walk, seed, 10).result()])
    assert results == [walk(seed, 10)], "the worker's result differs from that of this process"
    return seconds


if __name__ == "__main__":
    shared = {}
    for line in sys.stdin:
        print(json.dumps(globals()[line.strip()]()), flush=True)
