"""What the caller learns of a task that has failed."""

import dataclasses
import os
import subprocess

from tasks import Project, called, outputs_of

from conun.parcel import Parcel
from conun.receiving import answer_of


class Failures(Project):
    def test_lines_are_right_after_statements_that_share_one(self):
        source = """def make():
            def divide(x):
                if x: x = 1; x = 2
                try: x += 0
                except OSError: pass
                return 1 / x
            return divide"""
        self.assertIn("line 6, in divide", str(called(self.module("packed", source).make(), 0)))

    def test_a_missing_file_and_an_early_exit_are_explained(self):
        self.assertIn("files=", called(open, "missing.csv").__notes__[0])
        self.assertIn("exited without a result", str(called(os._exit, 0)))

    def test_a_missing_network_is_explained(self):
        source = "def fetch(why): raise OSError(-2, why)"
        failure = called(self.module("fetching", source).fetch, "Name or service not known")
        self.assertIn("tasks have none", failure.__notes__[0])

    def test_an_exception_with_methods_keeps_its_class_only_with_allow_pickle(self):
        parcel = Parcel(subprocess.check_call, [(["/bin/sh", "-c", "exit 3"],)])
        [answer] = outputs_of(parcel, allow_pickle=True)
        self.assertIsNone(answer_of(0, *answer, parcel.decoder)[0].original)
        error = answer_of(0, *answer, dataclasses.replace(parcel.decoder, allow_pickle=True))[0].original
        self.assertEqual((type(error), error.returncode), (subprocess.CalledProcessError, 3))
