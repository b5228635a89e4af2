"""Runs jobs through the `conun` command. Each process needs much memory, so any number of jobs share a few."""

import contextlib
import json
import re
import signal
import subprocess
import threading
import time
from collections import deque
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor, wait
from pathlib import Path
from typing import IO, Any, NamedTuple

from snakemake_interface_common.exceptions import WorkflowError

from conun.launcher import find_command
from conun.receiving import as_text

POSTING_PROCESSES = 3
WAITING_PROCESSES = 6
# Long enough for `job get` to notice an offline worker and post a backup.
TURN_SECONDS = 30
CANCEL_ATTEMPTS = 3
TEMPORARY_FAILURES = {"DISK_FULL", "CHAIN_UNAVAILABLE", "NETWORK_UNREACHABLE", "STORAGE_TIMEOUT", "STORAGE_UNREACHABLE"}
RETRY_SECONDS = 15
KEPT_NOTES = 200
# The files of a job's only task, in its results folder.
RESULT = "0.out"


class Ended(NamedTuple):
    is_ok: bool
    was_interrupted: bool
    # The JSON objects of standard output and standard error.
    lines: list[dict[str, Any]]

    @property
    def job_id(self) -> str | None:
        """Also of a posting that failed after its transaction was sent."""
        for line in self.lines:
            noted = re.fullmatch(r"job (0x[0-9a-f]{64})", line.get("note", ""))
            if found := line.get("jobId") or line.get("details", {}).get("jobId") or (noted and noted[1]):
                return str(found)
        return None

    @property
    def failure(self) -> dict[str, Any]:
        return next((line for line in self.lines if "code" in line), {})

    @property
    def renamings(self) -> list[str]:
        """The warnings about files whose names this file system does not allow."""
        return [line["note"] for line in self.lines if line.get("note", "").startswith("warning: renamed in ")]

    @property
    def message(self) -> str:
        notes = [line["note"] for line in self.lines if "note" in line]
        match self.failure:
            case {"code": "CONFIRMATION_MISSING"}:
                return "No quota covers jobs on this network. Give the most CON for each job with --conun-budget."
            case {"code": "TASKS_FAILED", "message": message}:
                logs = [note for note in notes if note.startswith("task ")]
                # The command names a task by its input line, which means nothing to a workflow's author.
                ending = re.sub(r"^Task 0 \(\{.*?(\}\}|\.\.\.)\)", "The task", message)
                return as_text("\n".join([*logs, ending, f"Its whole log: conun job logs {self.job_id}"]))
            case {"message": message, "hint": hint}:
                return as_text(f"{message} {hint}")
        return as_text("\n".join(["The command `conun` ended unexpectedly.", *notes]))


def parsed(line: bytes) -> dict[str, Any]:
    with contextlib.suppress(ValueError, TypeError):
        return dict(json.loads(line))
    return {"note": line.decode(errors="replace").rstrip()}


class Commands:
    def __init__(self, warn: Callable[[str], None]) -> None:
        self.stopping = threading.Event()
        self._program = find_command()
        self._warn = warn
        self._posting = ThreadPoolExecutor(POSTING_PROCESSES)
        self._waiting = ThreadPoolExecutor(WAITING_PROCESSES)
        self._awaited: set[str] = set()

    def post(self, arguments: list[str]) -> str:
        """Returns the job's id."""
        ended = self._posting.submit(self._run, ["map", "--no-wait", *arguments], self.stopping.is_set).result()
        if ended.is_ok and ended.job_id:
            return ended.job_id
        if ended.job_id:
            self._cancel(ended.job_id)
        raise WorkflowError(ended.message)

    def fetch(self, job_id: str, folder: Path, is_checked: bool) -> None:
        """Returns when the job has succeeded, and its result is in the folder. It leaves no task running."""
        words = ["get", job_id, f"--out={folder}", "--early", f"--check={int(is_checked)}", "--compare-ignore=logs/*"]
        self._awaited.add(job_id)
        while True:
            ended = self._waiting.submit(self._take_turn, words, folder).result()
            for note in ended.renamings:
                self._warn(as_text(note))
            if ended.is_ok or self.stopping.is_set():
                break
            if ended.failure.get("code") in TEMPORARY_FAILURES:
                self._warn(f"{as_text(ended.failure['message'])} The job is kept, and fetched when that is fixed.")
                self.stopping.wait(RETRY_SECONDS)
            elif not ended.was_interrupted:
                break
        self._awaited.remove(job_id)
        if ended.is_ok:
            return
        if ended.failure.get("code") != "TASKS_FAILED":
            self._cancel(job_id)
        raise WorkflowError(ended.message)

    def _take_turn(self, words: list[str], folder: Path) -> Ended:
        end = time.monotonic() + TURN_SECONDS

        def is_over() -> bool:
            is_due = len(self._awaited) > WAITING_PROCESSES and time.monotonic() > end
            # A download or a comparison that is interrupted every time may never end.
            is_arriving = (folder / RESULT).exists() or any(folder.glob(".conun-*.download"))
            return self.stopping.is_set() or (is_due and not is_arriving)

        return self._run(words, is_over)

    def _cancel(self, job_id: str) -> None:
        # The transaction of an interrupted posting may still be on its way.
        for attempt in range(CANCEL_ATTEMPTS):
            time.sleep(2 * attempt)
            ended = self._waiting.submit(self._run, ["cancel", job_id, "--now", "--yes"], lambda: False).result()
            if ended.is_ok:
                return
        self._warn(f"{ended.message} To stop the job, run: conun job cancel {job_id} --now")

    def _run(self, words: list[str], is_over: Callable[[], bool]) -> Ended:
        if is_over():
            return Ended(is_ok=False, was_interrupted=True, lines=[])
        process = subprocess.Popen(
            [*self._program, "job", words[0], "--output=json", "--log-format=json", *words[1:]],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            # Ctrl-C is ours: the command would leave its job running.
            start_new_session=True,
        )
        was_interrupted = False
        with process, ThreadPoolExecutor(2) as readers:
            assert process.stdout and process.stderr
            result = readers.submit(process.stdout.read)
            notes = readers.submit(self._read_notes, process.stderr)
            while wait([notes], timeout=0.2).not_done:
                if not was_interrupted and is_over():
                    process.send_signal(signal.SIGINT)
                    was_interrupted = True
        return Ended(process.returncode == 0, was_interrupted, [parsed(result.result()), *notes.result()])

    def _read_notes(self, pipe: IO[bytes]) -> list[dict[str, Any]]:
        """Shows warnings at once: they may say why a job waits."""
        lines: deque[dict[str, Any]] = deque(maxlen=KEPT_NOTES)
        for line in map(parsed, pipe):
            lines.append(line)
            if line.get("note", "").startswith("warning:"):
                self._warn(as_text(line["note"]))
        return list(lines)
