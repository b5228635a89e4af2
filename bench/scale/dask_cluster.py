"""Runs waiting tasks on Dask, and prints the seconds until all results are there.

Arguments: workers, and threads of each. Standard input: the tasks' milliseconds, as JSON.
"""

import json
import sys
import time

from distributed import Client, LocalCluster


def wait(ms: int) -> bytes:
    time.sleep(ms / 1000)
    return bytes(1000)


def main() -> None:
    workers, threads = int(sys.argv[1]), int(sys.argv[2])
    durations = json.load(sys.stdin)
    cluster = LocalCluster(
        n_workers=workers,
        threads_per_worker=threads,
        processes=False,
        protocol="tcp",
        host="127.0.0.1",
        dashboard_address=None,
    )
    with cluster, Client(cluster) as client:
        client.wait_for_workers(workers)
        began = time.monotonic()
        client.gather(client.map(wait, durations, pure=False))
        print(time.monotonic() - began)


if __name__ == "__main__":
    main()
