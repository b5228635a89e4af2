# /// script
# dependencies = ["numpy==2.6.0", "scikit-learn==1.9.1"]
# ///
"""Each line of input names a step and its arguments; each line of output is that step's result, as JSON."""

import json
import sys
import time

TASKS = 200


def predict(row, seconds):
    import model

    return model.predict_until(row, time.thread_time() + seconds)


def start_dask():
    from distributed import Client, LocalCluster

    global client
    client = Client(LocalCluster(n_workers=2, threads_per_worker=1, host="127.0.0.1", dashboard_address=None))
    client.gather(client.map(abs, range(4)))


def on_dask(seconds):
    return client.gather(client.map(predict, range(TASKS), [float(seconds)] * TASKS))


def stop_dask():
    client.shutdown()


def cache_image():
    """Both workers get the packages, one for the spot check. This is another program, so its containers are not reused."""
    import conun

    def version(_):
        import sklearn

        return sklearn.__version__

    return list(conun.map(version, [0], pool="lab", native=True, progress=False))


def on_conun(seconds):
    import conun

    results = conun.map(predict, range(TASKS), [float(seconds)] * TASKS, pool="lab", native=True)
    labels = list(results)
    assert results.evidence.startswith("passed"), results.evidence
    return labels


def in_lab(seconds):
    import conun

    began, labels = time.monotonic(), []
    for label in conun.map(predict, range(TASKS), [float(seconds)] * TASKS, native=True):
        labels.append(label)
        last = time.monotonic() - began
    return {"results": json.dumps(labels), "last": last, "all": time.monotonic() - began}


if __name__ == "__main__":
    for line in sys.stdin:
        step, *arguments = line.split()
        print(json.dumps(globals()[step](*arguments)), flush=True)
