"""Runs tasks, with other processes of this Python as workers."""

import importlib
import os
import subprocess
import sys
import tempfile
import textwrap
import unittest
from pathlib import Path
from unittest import mock

from conun.parcel import Parcel
from conun.receiving import answer_of


def outputs_of(parcel, allow_pickle=False, has_sections=True):
    environment = {name: os.environ[name] for name in ("LD_LIBRARY_PATH", "SYSTEMROOT") if name in os.environ}
    with tempfile.TemporaryDirectory() as folder:
        script, *_ = parcel.write(Path(folder), allow_pickle, has_sections)
        tasks = []
        for one in parcel.inputs:
            # As on a worker, standard input is a file.
            Path(folder, "stdin").write_bytes(one)
            with open(f"{folder}/stdin") as file:
                tasks.append(subprocess.run([sys.executable, script], stdin=file, capture_output=True, env=environment))
    # As a worker does after a native task.
    for name in "stdout", "stderr":
        Path(f"/tmp/.conun-{name}").unlink(missing_ok=True)
    return [(task.stderr.decode() if task.returncode else "ok", task.stdout) for task in tasks]


def results_of(parcel):
    return [answer_of(index, *one, parcel.decoder)[0] for index, one in enumerate(outputs_of(parcel))]


def mapped(function, inputs, seed=0):
    return results_of(Parcel(function, zip(inputs), seed=seed))


def called(function, *arguments, seed=0):
    return results_of(Parcel(function, [arguments], seed=seed))[0]


class Project(unittest.TestCase):
    """Tests with a folder of the requester's modules."""

    def setUp(self):
        self.outside = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.folder = self.outside / "project"
        self.folder.mkdir()
        self.enterContext(mock.patch.object(sys, "path", [str(self.folder), *sys.path]))

    def module(self, name, source):
        (self.folder / f"{name}.py").write_text(textwrap.dedent(source))
        importlib.invalidate_caches()
        self.addCleanup(sys.modules.pop, name, None)
        return importlib.import_module(name)
