"""Runs Snakemake's own tests with one executor: `snakemake_tests.py EXECUTOR FOLDER [TEST...]`.

FOLDER has a copy of their folder `tests`. Each test runs in a process of its own, and leaves its outcome and its output
in FOLDER/results-EXECUTOR. Workflows, options and assertions stay as they are, apart from the executor.
"""

import inspect
import json
import multiprocessing
import multiprocessing.connection
import os
import re
import signal
import socket
import sys
import time
import urllib.error
from collections.abc import Callable
from pathlib import Path
from typing import Any
from unittest import mock

import pytest
from _pytest.runner import runtestprotocol

from snakemake_executor_plugin_conun import ExecutorSettings

FILES = ["tests/tests.py", "tests/tests_using_conda.py"]
AT_ONCE = 3
TIMEOUT_SECONDS = 420
# Of their function `run`.
DEFAULT_CORES = 3
# The package indexes, which environments may need.
REACHABLE = "127.0.0.1,localhost,conda.anaconda.org,pypi.org,files.pythonhosted.org"
OTHER_CHANNEL = re.compile(r"bioconda|^\s*-\s*(defaults|anaconda|r)\s*$|repo\.anaconda\.com", re.MULTILINE)


def names_other_channel(folder: Path) -> bool:
    files = [file for suffix in ("yaml", "yml", "txt") for file in folder.rglob(f"*.{suffix}") if file.is_file()]
    return any(OTHER_CHANNEL.search(file.read_text(errors="replace")) for file in files)


def installs_by_itself(item: Any) -> bool:
    """Such a test leaves a named environment in the user's conda."""
    return re.search(r'"conda (env )?create -', inspect.getsource(item.function)) is not None


def on_executor(executor: str, options: dict[str, Any]) -> dict[str, Any]:
    """The options of a run that was meant for this machine or a cluster. As many jobs run at once as it has cores."""
    options = {**options, "cluster": None}
    if executor == "local" or options.get("executor", "local") != "local":
        return options
    if command := options.get("shellcmd"):
        cores = re.findall(r" (?:-c|--cores)[ =]?(\d+)", command) or [DEFAULT_CORES]
        return {**options, "shellcmd": command.replace("snakemake", f"snakemake -j {cores[0]} --executor conun", 1)}
    settings = {"executor": executor, "executor_settings": ExecutorSettings(), "shared_fs_usage": frozenset()}
    return {**options, **settings, "nodes": options.get("nodes") or options.get("cores") or DEFAULT_CORES}


class Runner:
    def __init__(self, executor: str, folder: Path) -> None:
        self._executor = executor
        self._results = folder / f"results-{executor}"
        self._results.mkdir(exist_ok=True)
        self._expects_failure = False

    def replace_run(self, run: Callable[..., Any]) -> Callable[..., Any]:
        def replaced(*values: Any, **named: Any) -> Any:
            options = inspect.signature(run).bind(*values, **named).arguments
            self._expects_failure |= bool(options.get("shouldfail"))
            if "conda" in str(options).lower() and names_other_channel(Path(options["path"])):
                pytest.skip("needs another channel than conda-forge")
            return run(**on_executor(self._executor, options))

        return replaced

    def _file(self, item: pytest.Item, suffix: str) -> Path:
        return self._results / (re.sub(r"\W", "_", item.name) + suffix)

    def _run(self, item: pytest.Item) -> None:
        os.setsid()
        with self._file(item, ".log").open("w") as log:
            os.dup2(log.fileno(), 1)
            os.dup2(log.fileno(), 2)
        reports = runtestprotocol(item, log=False)
        print(*(report.longreprtext for report in reports), flush=True)
        self._record(item, all(report.passed for report in reports))

    def _record(self, item: pytest.Item, has_passed: bool) -> None:
        outcome = {"test": item.nodeid, "hasPassed": has_passed, "expectsFailure": self._expects_failure}
        self._file(item, ".json").write_text(json.dumps(outcome))

    def pytest_runtestloop(self, session: pytest.Session) -> bool:
        waiting = [item for item in reversed(session.items) if not installs_by_itself(item)]
        deadlines: dict[Any, float] = {}
        while waiting or deadlines:
            while waiting and len(deadlines) < AT_ONCE:
                item = waiting.pop()
                # It stands unless the test ends.
                self._record(item, False)
                self._file(item, ".log").touch()
                process = multiprocessing.get_context("fork").Process(target=self._run, args=[item])
                process.start()
                deadlines[process] = time.monotonic() + TIMEOUT_SECONDS
            multiprocessing.connection.wait([process.sentinel for process in deadlines], 1)
            for process, deadline in list(deadlines.items()):
                if process.is_alive() and time.monotonic() > deadline:
                    os.killpg(process.pid, signal.SIGKILL)
                    process.join()
                if not process.is_alive():
                    del deadlines[process]
        return True


def without_internet() -> socket.socket:
    """Names a proxy that refuses every connection, as long as the returned socket is open."""
    closed = socket.socket()
    closed.bind(("127.0.0.1", 0))
    proxy = f"http://127.0.0.1:{closed.getsockname()[1]}"
    os.environ.update(http_proxy=proxy, https_proxy=proxy, no_proxy=REACHABLE)
    return closed


def main(executor: str, folder: Path, tests: list[str]) -> None:
    os.chdir(folder)
    sys.path.insert(0, str(folder))
    os.environ.pop("CI", None)
    os.environ.update(PATH=f"{Path(sys.executable).parent}{os.pathsep}{os.environ['PATH']}", TMPDIR=str(folder / "tmp"))
    (folder / "tmp").mkdir(exist_ok=True)
    with mock.patch("urllib.request.urlopen", side_effect=urllib.error.URLError("offline")):
        from tests import common
    runner = Runner(executor, folder)
    common.run = runner.replace_run(common.run)
    with without_internet():
        pytest.main(["-s", "-q", "-p", "no:cacheprovider", *(tests or FILES)], [runner])


if __name__ == "__main__":
    main(sys.argv[1], Path(sys.argv[2]), sys.argv[3:])
