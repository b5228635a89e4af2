"""Runs all jobs of a workflow through one `conun job serve`. cli/src/commands/job/serve/protocol.ts has its lines."""

import contextlib
import itertools
import json
import re
import subprocess
import threading
from collections import deque
from collections.abc import Callable
from concurrent.futures import Future
from dataclasses import dataclass, field
from typing import IO, Any

from snakemake_interface_common.exceptions import WorkflowError

from conun.launcher import find_command
from conun.receiving import as_text

from .machines import Machine
from .used_config import UNNAMED_FILE, UNNAMED_SECRET

KEPT_LINES = 200


class SessionEnded(Exception):
    """The job has no outcome, because the whole run is ending."""


class RequestFailed(WorkflowError):
    def __init__(self, code: str, message: str) -> None:
        super().__init__(message)
        self.code = code


@dataclass
class Request:
    # Snakemake's job or group.
    job: Any = None
    on_posted: Callable[[str, int | None], None] = lambda *_: None
    job_id: str = ""
    # Its number in the job, if a lab's scheduler runs the workflow as one job.
    task: int | None = None
    # The end of a failed task's log.
    log: str = ""
    # With the answer, if the request is a question.
    delivered: Future[Any] = field(default_factory=Future)

    def describe(self, failure: dict[str, Any]) -> str:
        match failure["code"]:
            case "CONFIRMATION_MISSING":
                return "No quota covers jobs on this network. Give the most CON for each job with --conun-budget."
            case "SECRET_FOUND" if UNNAMED_FILE in failure["message"]:
                return UNNAMED_SECRET
            case "TASKS_FAILED":
                ending = re.sub(r"^Task 0", "The task", failure["message"])
                task = "" if self.task is None else f" {self.task}"
                advice = f"Its whole log: conun job logs {self.job_id}{task}"
                return as_text(f"{self.log}\n{ending}\n{advice}".strip())
        return with_hint(failure)


def with_hint(failure: dict[str, Any]) -> str:
    return as_text(f"{failure['message']} {failure['hint']}")


def parsed(line: bytes) -> dict[str, Any]:
    with contextlib.suppress(ValueError, TypeError):
        return dict(json.loads(line))
    return {"note": line.decode(errors="replace").rstrip()}


class Session:
    """The process starts with the first job. `on_failure` hears why it has ended before `close`."""

    def __init__(self, warn: Callable[[str], None], on_failure: Callable[[str], None]) -> None:
        self._program = find_command()
        self._warn = warn
        self._on_failure = on_failure
        self._ids = itertools.count()
        # Those that are neither delivered nor failed.
        self._requests: dict[int, Request] = {}
        self._state = threading.RLock()
        # A write can block, so the readers must not need this lock.
        self._writing = threading.Lock()
        self._input: IO[bytes] | None = None
        self._is_closed = False
        self._exited = threading.Event()
        self._last_lines: deque[dict[str, Any]] = deque(maxlen=KEPT_LINES)

    def run(self, arguments: list[str], request: Request) -> None:
        """Takes the arguments of `conun job map`. Returns when the task has succeeded, and its result is in `--out`."""
        self._send({"arguments": arguments}, request)

    def machines(self, pool: str | None) -> list[Machine]:
        return [Machine(**one) for one in self._send({"machinesOf": pool}, Request())]

    def _send(self, fields: dict[str, Any], request: Request) -> Any:
        with self._writing:
            with self._state:
                if self._is_closed:
                    raise SessionEnded
                self._input = self._input or self._start()
                number = next(self._ids)
                self._requests[number] = request
            with contextlib.suppress(BrokenPipeError):
                self._input.write(json.dumps({"id": number, **fields}).encode() + b"\n")
                self._input.flush()
        return request.delivered.result()

    def close(self) -> None:
        """Returns when the unfinished jobs are cancelled."""
        with self._state:
            self._is_closed = True
        if self._input:
            with self._writing, contextlib.suppress(BrokenPipeError):
                self._input.close()
            self._exited.wait()

    def _start(self) -> IO[bytes]:
        process = subprocess.Popen(
            [*self._program, "job", "serve", "--output=json", "--log-format=json"],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            # It must outlive whatever ends Snakemake, to cancel the jobs.
            start_new_session=True,
        )
        threading.Thread(target=self._watch, args=[process], daemon=True).start()
        assert process.stdin
        return process.stdin

    def _watch(self, process: subprocess.Popen[bytes]) -> None:
        assert process.stdout
        errors = threading.Thread(target=self._read, args=[process.stderr], daemon=True)
        errors.start()
        self._read(process.stdout)
        errors.join()
        process.wait()
        with self._state:
            was_expected, self._is_closed = self._is_closed, True
            for request in self._requests.values():
                request.delivered.set_exception(SessionEnded())
        if not was_expected:
            self._on_failure(self._why_ended())
        self._exited.set()

    def _why_ended(self) -> str:
        if failure := next((line for line in self._last_lines if "code" in line), None):
            return with_hint(failure)
        notes = [line["note"] for line in self._last_lines if "note" in line]
        posted = dict.fromkeys(request.job_id for request in self._requests.values() if request.job_id)
        stops = [f"To stop its job, run: conun job cancel {job_id} --now" for job_id in posted]
        return as_text("\n".join(["The command `conun` ended unexpectedly.", *notes, *stops]))

    def _read(self, pipe: IO[bytes]) -> None:
        with pipe:
            for line in map(parsed, pipe):
                # At once: a warning may say why a job waits.
                if line.get("note", "").startswith("warning:"):
                    self._warn(as_text(line["note"]))
                with self._state:
                    if "id" not in line:
                        self._last_lines.append(line)
                    elif request := self._requests.get(line["id"]):
                        self._handle(request, line)

    def _handle(self, request: Request, line: dict[str, Any]) -> None:
        match line["event"]:
            case "note" if line["note"].startswith("task "):
                request.log = line["note"]
            case "posted":
                request.job_id = line["jobId"]
                request.task = line.get("task")
                request.on_posted(request.job_id, request.task)
            case "delivered":
                del self._requests[line["id"]]
                request.delivered.set_result(None)
            case "machines":
                del self._requests[line["id"]]
                request.delivered.set_result(line["machines"])
            case "failed":
                del self._requests[line["id"]]
                request.delivered.set_exception(RequestFailed(line["code"], request.describe(line)))
