"""Tests with the command `conun` and the local network."""

import base64
import itertools
import time
import unittest
from pathlib import Path
from unittest import mock

import conun
from conun import resident
from conun.command import Command, ask

CON = 10**18
# No worker takes a job that asks for such a stake.
UNTAKEN = {"budget": 1, "options": ["--bond", "1000000"]}


def executor(**options):
    return conun.Executor(**{"progress": False, "trial": False} | options)


def until(condition):
    deadline = time.monotonic() + 300
    while not condition():
        assert time.monotonic() < deadline
        time.sleep(0.02)


def refunded(job):
    """By the chain's account."""
    return sum(map(int, ask("describe", job)["refunded"].values()))


def result_event(index, output):
    return {"event": "result", "index": index, "outcome": "ok", "stdoutBase64": base64.b64encode(output).decode()}


def tampered(kind, change):
    """Replaces each of the command's events of this kind with a list, for faults that no worker causes on demand."""
    events = Command.events

    def changed(command):
        for event in events(command):
            yield from change(event) if event.get("event") == kind else [event]

    return mock.patch.object(Command, "events", changed)


class WithJobs(unittest.TestCase):
    """`commands` describes each command that the test has started, and `posted` those that have posted a job."""

    def setUp(self):
        super().setUp()
        self.commands, self.posted, start = [], [], resident.start

        def note_start(setting, arguments):
            described = describe(arguments)
            process = start(setting, arguments)
            self.commands.append(described | {"pid": process.pid})
            return process

        def note_job(event):
            self.posted.append(self.commands[-1] | {"job": event["jobId"]})
            return [event]

        self.enterContext(mock.patch.object(resident, "start", note_start))
        self.enterContext(tampered("posted", note_job))

    def gather_until_shutdown(self):
        """Calls then form one job, however slow the machine is."""
        self.enterContext(mock.patch.multiple("conun.gathering", QUIET_SECONDS=600, GATHERING_SECONDS=600))


def describe(arguments):
    if arguments[0] != "map":
        return {"flags": arguments}
    options = dict(itertools.pairwise(arguments))
    lines = Path(options["--jsonl"]).read_text().splitlines()
    size = sum(map(len, lines)) + Path(options["--function-file"]).stat().st_size
    return {"flags": arguments, "tasks": len(lines), "bytes": size, "budget": float(options.get("--budget", "nan"))}
