"""A native task that resumes from a checkpoint has the messages of its earlier runs."""

import json
import os
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

TASK = """
import json, os, signal, sys, warnings
from conun.remote import capturing, journal
journal.PATH = sys.argv[1]
save = lambda: signal.raise_signal(journal.FLUSH_SIGNAL)
capturing.show_all_live()
with journal.Journal():
    capturing.start()
    exec(sys.argv[2])
    capturing.stop()
json.dump([message[:2] for message in capturing.take()], sys.__stdout__)
"""


@unittest.skipUnless(sys.platform == "linux", "Tasks run on Linux.")
class Journal(unittest.TestCase):
    def setUp(self):
        self.path = Path(self.enterContext(tempfile.TemporaryDirectory()), "messages")

    def run_task(self, code):
        environment = {**os.environ, "PYTHONPATH": os.pathsep.join(sys.path)}
        command = [sys.executable, "-c", TASK, self.path, code]
        return subprocess.run(command, capture_output=True, text=True, check=True, env=environment)

    def test_each_message_of_three_runs_arrives_once(self):
        child = "os.fork() or (save(), print('child'), os._exit(0)); os.wait()"
        before = f"print(1); warnings.warn('w'); {child}"
        self.run_task(f"{before}; save(); print(2); print('a', file=sys.stderr); os._exit(0)")
        self.run_task("print(3); save(); print('b', file=sys.stderr); os._exit(0)")
        last = self.run_task("print(4)")
        self.assertEqual(json.loads(last.stdout), [["stdout", "1\n2\n3\n4\n"], ["warning", "w"], ["stderr", "a\nb\n"]])
        self.assertEqual(last.stderr, "4\n")
        self.assertFalse(self.path.exists())

    def test_a_task_that_never_saves_has_no_file(self):
        self.run_task("print(1); os._exit(0)")
        self.assertFalse(self.path.exists())
