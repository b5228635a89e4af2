"""Runs the lab's job on a local HyperQueue cluster, and prints its seconds. The argument has the settings as JSON."""

import json
import multiprocessing
import os
import signal
import sys
import tempfile
import threading
import time
from multiprocessing.synchronize import Event
from pathlib import Path

from hyperqueue import Job, LocalCluster
from hyperqueue.cluster import WorkerConfig

CURRENT_SERVER = "hq-current"


def serve(server: Path, own: Path, threads: int, ready: Event) -> None:
    """A worker that can be killed. The package starts workers only as threads, for the server that a folder names."""
    cluster = LocalCluster(str(own))
    (own / CURRENT_SERVER).unlink()
    (own / CURRENT_SERVER).symlink_to((server / CURRENT_SERVER).resolve())
    cluster.start_worker(WorkerConfig(cores=threads))
    ready.set()
    signal.pause()


def main(folder: Path) -> None:
    case = json.loads(sys.argv[1])
    context = multiprocessing.get_context("spawn")
    server = folder / "server"
    with LocalCluster(str(server)) as cluster:
        workers = []
        for number in range(case["workers"]):
            if "secondsByWorker" in case:
                os.environ["TASK_SECONDS"] = str(case["secondsByWorker"][number])
            ready = context.Event()
            arguments = (server, folder / f"worker-{number}", case["threads"], ready)
            workers.append(context.Process(target=serve, args=arguments, daemon=True))
            workers[-1].start()
            if not ready.wait(60):
                raise RuntimeError("a worker did not start")

        began = time.monotonic()
        job = Job(default_workdir=folder)
        for task in range(case["tasks"]):
            job.program(["sh", "-c", case["script"]], stdin=str(task), stdout=folder / f"{task}.out")
        client = cluster.client()
        if case["kill"] is not None:
            threading.Timer(case["kill"], workers[0].kill).start()
        client.wait_for_jobs([client.submit(job)])
        seconds = time.monotonic() - began

        if workers[0].is_alive() != (case["kill"] is None):
            raise RuntimeError("the worker was not killed as planned")
        for worker in workers:
            worker.kill()
    if any((folder / f"{task}.out").read_text() != str(task) for task in range(case["tasks"])):
        raise RuntimeError("wrong results")
    print(seconds)


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as temporary:
        main(Path(temporary))
