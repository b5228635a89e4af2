"""Runs in a task: `run CALL SHELL PREFIX SUFFIX` for a `run:` block, and `benchmark FILE REPEATS COMMAND...`."""

import os
import pickle
import subprocess
import sys


def run(call: str, program: str, prefix: str, suffix: str) -> None:
    from snakemake.shell import shell

    shell._process_args["executable"] = program
    shell._process_prefix = prefix
    shell._process_suffix = suffix
    with open(call, "rb") as file:
        load = pickle.Unpickler(file).load
        function, variables, arguments = load()
        function.__globals__.update(variables, config=load())
    function(**arguments)


def benchmark(path: str, repeats: str, *command: str) -> None:
    from snakemake.benchmark import benchmarked, write_benchmark_records

    records = []
    for _ in range(int(repeats)):
        with subprocess.Popen(command) as process, benchmarked(process.pid) as record:
            code = process.wait()
        if code != 0:
            sys.exit(code if code > 0 else 128 - code)
        records.append(record)
    write_benchmark_records(records, path, False)


if __name__ == "__main__":
    sys.path.insert(0, os.path.join(os.path.dirname(__file__), "library.zip"))
    action = run if sys.argv[1] == "run" else benchmark
    action(*sys.argv[2:])
