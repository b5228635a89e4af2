"""A stand-in for the command `conun`, for tests without a network. It runs tasks in forks of this Python.

Its jobs are folders in STAND_IN. Options that only it has: `--hang` computes nothing; `--forge FILE` gives that file
as every output; `--correct` replaces the first result later; `--slow` has trial tasks that never end;
`--refute` finds a forged segment after the last result; `--stay` waits for a further command.
"""

import base64
import json
import os
import runpy
import select
import sys
import tempfile
import unittest
from pathlib import Path
from unittest import mock

CON = 10**18
# What each job has cost when its results are in, and what it may cost until it is final.
SPENT, MOST = CON // 10, 6 * CON // 10


class WithStandIn(unittest.TestCase):
    def setUp(self):
        super().setUp()
        self.market = Path(self.enterContext(tempfile.TemporaryDirectory()))
        command = self.market / "conun"
        command.write_text(f'#!/bin/sh\nexec "{sys.executable}" "{__file__}" "$@"\n')
        command.chmod(0o755)
        self.enterContext(mock.patch.dict(os.environ, CONUN_COMMAND=str(command), STAND_IN=str(self.market)))
        # Jobs then start when a test says so, however slow the machine is.
        self.enterContext(mock.patch.multiple("conun.dispatcher", QUIET_SECONDS=600, GATHERING_SECONDS=600))

    def start_at_once(self):
        self.enterContext(mock.patch("conun.dispatcher.QUIET_SECONDS", 0))

    def logged(self, kind):
        log = self.market / "log"
        entries = map(json.loads, log.read_text().splitlines() if log.exists() else [])
        return [one for one in entries if one["kind"] == kind]


def log(kind, **fields):
    with open(Path(os.environ["STAND_IN"], "log"), "a") as file:
        file.write(json.dumps({"kind": kind, **fields}) + "\n")


def tell(event, **fields):
    print(json.dumps({"event": event, **fields}), flush=True)


def option(name):
    return sys.argv[sys.argv.index(name) + 1] if name in sys.argv else None


def result(index, output):
    return {"index": index, "outcome": "ok", "stdoutBase64": base64.b64encode(output).decode()}


def run_task(script, stdin):
    with tempfile.TemporaryFile() as given, tempfile.TemporaryFile() as output:
        given.write(stdin)
        given.seek(0)
        if (child := os.fork()) == 0:
            try:
                os.dup2(given.fileno(), 0)
                os.dup2(output.fileno(), 1)
                runpy.run_path(script, run_name="__main__")
            finally:
                os._exit(0)
        os.waitpid(child, 0)
        output.seek(0)
        return output.read()


def run_map(script):
    inputs = [
        base64.b64decode(json.loads(one)["stdinBase64"]) for one in Path(option("--jsonl")).read_text().splitlines()
    ]
    # As in a snapshot: libraries are imported before the script's folder is on the path.
    for line in Path(script).read_text().splitlines():
        if line.startswith(("import sklearn", "import numpy", "import pandas")):
            exec(line)
    if "--other-version" in sys.argv:
        sys.modules["sklearn"].__version__ = "0.1.2"
    for name in [name for name in sys.modules if name.startswith("cloudpickle")]:
        del sys.modules[name]
    sys.path.insert(0, os.path.dirname(script))
    forged = option("--forge") and Path(option("--forge")).read_bytes()
    outputs = [] if "--hang" in sys.argv else [forged or run_task(script, one) for one in inputs]
    if "--post-early" in sys.argv or "--review" in sys.argv:
        tried = [result(index, one) for index, one in enumerate(outputs[:2])]
        tell("trial", **({"results": [], "running": [0, 1]} if "--slow" in sys.argv else {"results": tried}))
        if os.read(0, 1) != b"y":
            return
    job = f"0x{os.urandom(32).hex()}"
    size = sum(map(len, inputs)) + sum(one.stat().st_size for one in Path(option("--files")).iterdir())
    log("posted", job=job, tasks=len(inputs), budget=option("--budget"), bytes=size, pid=os.getpid(), flags=sys.argv)
    tell("posted", jobId=job)
    if "--slow" in sys.argv:
        tell("progress", text="0/3 results in, 7 checkpoints, spent 0.1 CON")
        tell("result", **result(2, outputs[2]))
    if "--hang" in sys.argv or "--slow" in sys.argv:
        os.read(0, 1)
        return log("cancelled", job=job)
    if "--correct" in sys.argv:
        tell("result", **result(0, b'[["list","wrong"],null,""]'))
        select.select([0], [], [], 0.5)
    for index, output in enumerate(outputs):
        tell("result", **result(index, output))
    tell("cost", spent=str(SPENT), most=str(MOST))
    if "--refute" in sys.argv:
        failure = {"code": "SEGMENT_FORGED", "message": "Task 0 has no valid result.", "causes": [], "hint": ""}
        print(json.dumps({"ok": False, **failure}))


if __name__ == "__main__":
    if sys.argv[2] == "map":
        run_map(sys.argv[3])
        while "--stay" in sys.argv and os.environ["CONUN_RESIDENT"] == "1":
            for stream in sys.stderr, sys.stdout:
                print('{"event":"idle"}', file=stream, flush=True)
            sys.argv[1:] = json.loads(sys.stdin.buffer.raw.readline().strip() or "[]")
            if sys.argv[1:]:
                run_map(sys.argv[3])
    else:
        log("settled", job=sys.argv[3])
        tell("cost", spent=str(SPENT), most=str(SPENT))
