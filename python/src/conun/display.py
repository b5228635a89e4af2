"""Shows a plan, progress and a summary: with a bar in terminals and notebooks, with a line a minute in a log."""

import dataclasses
import functools
import re
import sys
import threading
import time
import warnings
from collections.abc import Mapping, Sequence
from decimal import Context
from typing import Any

from .receiving import as_text

LINE_EVERY_SECONDS = 60
# After its first summary or pause, an executor shows no bar for shorter jobs.
LATER_BAR_SECONDS = 10
# tqdm's own estimate would count start-up as work. The command's is in the postfix.
BAR_FORMAT = "conun: {n_fmt}/{total_fmt} |{bar:20}| {elapsed}{postfix}"
NOTEBOOK_BAR_FORMAT = BAR_FORMAT.replace(":20", "")
COUNT = re.compile(r"^(\d+)/\d+ results in(, )?")


@functools.cache
def bar_class() -> Any:
    with warnings.catch_warnings(action="ignore"):  # a notebook without widgets gets a bar of text
        from tqdm.auto import tqdm
    return tqdm


def is_notebook() -> bool:
    return type(sys.stderr).__module__.startswith("ipykernel")


def thread_hours_text(hours: float) -> str:
    """As the command prints them."""
    figure = "less than 0.01" if 0 < hours < 0.01 else f"{hours:.2g}" if hours < 10 else f"{hours:,.0f}"
    return f"{figure} thread-hour{'' if figure == '1' else 's'}"


@dataclasses.dataclass(eq=False)
class JobProgress:
    total: int
    computed: int = 0
    status: str = ""
    plan: str = ""
    # It waits until the job is posted, which this process may still prevent.
    posting_note: str = ""
    is_unfinished: bool = False
    is_paused: bool = False


@dataclasses.dataclass
class Totals:
    """Of the jobs that have completed. seconds: while any job was running. spent: in wei."""

    jobs: int = 0
    # Posted jobs that were cancelled or have failed. Their cost is not known here.
    others: int = 0
    results: int = 0
    failures: int = 0
    seconds: float = 0
    spent: int = 0
    # Only in a lab, where it is shown in place of the cost.
    thread_hours: float | None = None
    last_job: str | None = None
    last_evidence: str = ""
    # What the checks of the least checked job rule out, behind the key by which jobs are compared.
    weakest: tuple[float, float, str] = (0, 0, "")
    drawn_audits: int = 0
    answered_audits: int = 0

    def __str__(self) -> str:
        results = f"{self.results:,} result{'' if self.results == 1 else 's'}"
        if self.failures:
            results += f" ({self.failures:,} failed)"
        minutes, seconds = divmod(max(1, round(self.seconds)), 60)
        elapsed = f"{minutes} min {seconds} s" if minutes else f"{seconds} s"
        cost = f"about {Context(prec=4).divide(self.spent, 10**18):f} CON"
        if self.thread_hours is not None:
            cost = thread_hours_text(self.thread_hours)
        if self.others:
            cost += f", not counting {self.others:,} unfinished job{'' if self.others == 1 else 's'}"
        if self.thread_hours is not None:
            return f"{results} in {elapsed}, using {cost}"
        if self.jobs == 1:
            return f"{results} in {elapsed} for {cost}; spot checks: {self.last_evidence}"
        audits = f" Audits: {self.answered_audits} of {self.drawn_audits} answered." if self.drawn_audits else ""
        weakest = self.weakest[-1] and f". In the least checked job: {self.weakest[-1]}{audits}"
        return f"{results} of {self.jobs:,} jobs in {elapsed} for {cost}; the last job was {self.last_job}{weakest}"

    def add_checks(self, done: Mapping[str, Any]) -> None:
        """done: the last event of a job."""
        self.last_evidence = done["evidence"]
        if assurance := done.get("assurance"):
            self.last_evidence += f". {done['assuranceText']}"
            rate = assurance["errorRate"]
            self.weakest = max(self.weakest, (1 if assurance["uncheckedWorkers"] else rate, rate, assurance["message"]))
            self.drawn_audits += done["audits"]["drawn"]
            self.answered_audits += done["audits"]["answered"]


class Display:
    """For one map, or for all jobs of an executor, which share one bar and repeat no note."""

    def __init__(self, is_wanted: bool, flags: Sequence[str] = ()) -> None:
        """flags: those of the command. With --verbose, all its notes are printed."""
        bar_class()
        self._is_wanted = is_wanted
        self._is_verbose = "--verbose" in flags
        self._is_closed = self._has_paused = False
        self._lock = threading.RLock()
        self._bar: Any = None
        self._running: list[JobProgress] = []
        # The jobs that have ended since the display was last idle, added up.
        self._ended = JobProgress(0)
        self._totals = Totals()
        self._summarized_jobs = 0
        self._printed: set[str] = set()
        self._busy_since = self._last_line_at = time.monotonic()

    def begin(self, total: int) -> JobProgress:
        job = JobProgress(total)
        with self._lock:
            self._add(job)
            self._draw()
        return job

    def _add(self, job: JobProgress) -> None:
        if not self._running:
            self._busy_since = time.monotonic()
            self._ended = JobProgress(0)
        self._running.append(job)

    def pause(self, job: JobProgress) -> None:
        """A task stream that waits for calls shows no progress, and its time does not count."""
        with self._lock:
            if job in self._running:
                self._running.remove(job)
                job.is_paused = self._has_paused = True
                if not self._running:
                    self._become_idle()

    def resume(self, job: JobProgress) -> None:
        with self._lock:
            if job.is_paused:
                job.is_paused = False
                self._add(job)

    def _become_idle(self) -> None:
        self._totals.seconds += time.monotonic() - self._busy_since
        if self._bar is not None:
            self._bar.close()
            self._bar = None

    def note(self, text: str) -> None:
        self._print_once(text, topic=text)

    def _print_once(self, text: str, topic: str) -> None:
        with self._lock:
            is_new = self._is_verbose or topic not in self._printed
            if is_new and (self._is_wanted or text.startswith("warning:")):
                self._printed.add(topic)
                self._write(text)

    def command_note(self, job: JobProgress, text: str, kind: str | None) -> None:
        if kind == "status" and not self._is_verbose:
            job.status = as_text(text)
        elif kind == "plan":
            job.plan += f"\n{text}"
            # A plan is new if it has other rows, as with long tasks or warnings, or another order of magnitude.
            rows = re.findall(r"(?m)^\S+", text)
            self._print_once(text, f"{len(str(job.total))} {rows}")
        elif text.startswith("warning: posting anyway"):  # the reasons are in the plan
            job.posting_note = text.removesuffix(" (--yes)") + ("" if self._is_wanted else job.plan)
        else:
            self.note(text)

    def progress(self, job: JobProgress, text: str) -> None:
        """The command also counts the results that still wait for their spot checks."""
        if count := COUNT.match(text):
            job.computed = int(count[1])
        job.status = COUNT.sub("", text)

    def show(self, job: JobProgress, arrived: int) -> None:
        with self._lock:
            job.computed = max(job.computed, arrived)
            if not job.is_paused:
                self._draw()

    def make_room(self) -> None:
        """For what the loop's body prints. A notebook shows that apart, and would store each clearing."""
        with self._lock:
            if self._bar is not None and not is_notebook():
                self._bar.clear()

    def posted(self, job: JobProgress, job_id: str) -> None:
        job.is_unfinished, job.status = True, ""
        if job.posting_note:
            self.note(job.posting_note)
        self.command_note(job, f"job {job_id}", "plan")

    def count_failure(self) -> None:
        with self._lock:
            self._totals.failures += 1

    def completed(
        self, job: JobProgress, job_ids: list[str], results: int, spent: int, done: Mapping[str, Any]
    ) -> None:
        with self._lock:
            job.is_unfinished = False
            self._totals.jobs += len(job_ids)
            self._totals.results += results
            self._totals.spent += spent
            if "threadHours" in done:
                self._totals.thread_hours = (self._totals.thread_hours or 0) + done["threadHours"]
            self._totals.last_job = job_ids[-1]
            self._totals.add_checks(done)

    def end(self, job: JobProgress) -> None:
        with self._lock:
            if job not in self._running:
                return
            self._running.remove(job)
            self._totals.others += job.is_unfinished
            self._ended.total += job.total
            self._ended.computed += job.computed
            if self._running:
                return
            if self._bar is not None:
                self._draw()
            self._become_idle()
            if self._is_closed or not self._summarized_jobs or is_line_due(self._last_line_at):
                self._summarize()

    def close(self) -> None:
        """No further job is expected: the last summary is printed as soon as none runs."""
        with self._lock:
            self._is_closed = True
            if not self._running:
                self._summarize()

    def _summarize(self) -> None:
        if self._is_wanted and self._totals.jobs > self._summarized_jobs:
            self._summarized_jobs = self._totals.jobs
            self._write(str(self._totals))

    def _draw(self) -> None:
        if not self._is_wanted:
            return
        jobs = [self._ended, *self._running]
        computed = sum(job.computed for job in jobs)
        total = sum(job.total for job in jobs)
        status = f"{len(self._running)} jobs running" if len(self._running) > 1 else jobs[-1].status
        if len(self._running) > 1 and all("waiting: " in job.status for job in self._running):
            status = f"{len(self._running)} jobs, {self._running[0].status}"
        if not sys.stderr.isatty() and not is_notebook():
            if is_line_due(max(self._last_line_at, self._busy_since)):
                self._write(f"{computed}/{total} results in, {status}".removesuffix(", "))
            return
        if self._bar is None:
            is_later = self._summarized_jobs or self._has_paused
            if is_later and time.monotonic() - self._busy_since < LATER_BAR_SECONDS:
                return
            bar_format = NOTEBOOK_BAR_FORMAT if is_notebook() else BAR_FORMAT
            self._bar = bar_class()(total=total, bar_format=bar_format, leave=not is_later)
        if self._bar.total != total and not self._bar.disable:
            began = self._bar.start_t
            self._bar.reset(total)  # a notebook's widget takes a new total in no other way
            self._bar.start_t = began
        self._bar.n = computed
        self._bar.set_postfix_str(status)

    def _write(self, text: str) -> None:
        bar_class().write(f"conun: {as_text(text)}".replace("\n", "\n       ") + "\n", file=sys.stderr, end="")
        self._last_line_at = time.monotonic()


def is_line_due(since: float) -> bool:
    return time.monotonic() - since >= LINE_EVERY_SECONDS
