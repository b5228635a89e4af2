"""Captures calls as an executor does, and runs their tasks without a job."""

import json
import subprocess
import sys
import tempfile
import textwrap
from pathlib import Path

from tasks import Project

from conun.call_parcel import CallParcel, Streams
from conun.capturing import Capturer
from conun.initializer import Initializer
from conun.options import JobOptions

# Loads and calls one input after another in one process, as a container does that is kept.
KEPT_PROCESS = """
import io, json, os, sys
sys.path.insert(0, os.path.dirname(sys.argv[1]))
from conun.remote import loading
loading.preload(sys.argv[1])
for line in sys.stdin.readlines():
    sys.stdin = io.TextIOWrapper(io.BytesIO(bytes.fromhex(line)))
    function, arguments = loading.load_call(sys.argv[1])
    print(json.dumps(function(*arguments)))
"""


class Calls:
    def __init__(self, initializer=None, *initargs, **options):
        self.options, self.streams = JobOptions.of(**options), Streams()
        setup = initializer and Initializer(initializer, initargs)
        self.capturer = Capturer(setup, self.options.is_native, self.options.is_seeded)
        self.tasks, self.count = {}, 0

    def submit(self, function, *arguments):
        self.tasks[self.count] = [self.capturer.capture((function, arguments, {}))]
        self.count += 1

    def parcel(self):
        """Of the calls since the last one."""
        tasks, self.tasks = self.tasks, {}
        self.capturer.release()
        return CallParcel(tasks, self.capturer, self.streams, self.options)


def files_of(parcel):
    """All that makes the program."""
    with tempfile.TemporaryDirectory() as folder:
        parcel.write(Path(folder))
        return {one.relative_to(folder): one.read_bytes() for one in Path(folder).glob("*/**/*") if one.is_file()}


def size_of(parcel):
    data = [content for path, content in files_of(parcel).items() if path.parts[0] == "data"]
    return sum(map(len, [*data, *parcel.inputs]))


def in_one_process(*parcels):
    with tempfile.TemporaryDirectory() as folder:
        script, *_ = parcels[0].write(Path(folder))
        inputs = "\n".join(one.hex() for parcel in parcels for one in parcel.inputs)
        output = subprocess.check_output([sys.executable, "-c", KEPT_PROCESS, script], input=inputs, text=True)
    return [json.loads(line) for line in output.splitlines()]


class Scripts(Project):
    def script(self, source):
        """A module whose definitions are sent as those of a script."""
        return self.module("script", f"__name__ = '__main__'\n{textwrap.dedent(source)}")
