"""The process of a finished map serves the next one."""

import contextlib
import os
from unittest import mock

from jobs import CON, UNTAKEN, WithJobs, refunded, tampered

import conun
from conun import resident


class Resident(WithJobs):
    def pid_of_map(self, factor=2):
        results = conun.map(lambda one: factor * one, [1, 2], progress=False)
        self.assertEqual(list(results), [factor, 2 * factor])
        return self.posted[-1]["pid"]

    def assert_ended(self, pid):
        self.assertRaises(ProcessLookupError, os.kill, pid, 0)

    def test_runs_new_functions_in_one_process(self):
        [pid] = {self.pid_of_map(factor) for factor in (2, 3, 4)}
        resident.release_all()
        self.assert_ended(pid)

    def test_starts_another_after_a_change_of_variables_or_folder_or_after_its_time(self):
        for change in (
            mock.patch.dict(os.environ, CONUN_NETWORK="local"),
            contextlib.chdir(os.path.dirname(os.getcwd())),
            mock.patch("conun.resident.IDLE_SECONDS", 0),
        ):
            first = self.pid_of_map()
            with change:
                self.assertNotEqual(self.pid_of_map(), first)
            self.assert_ended(first)

    def test_replaces_a_process_that_has_died(self):
        first = self.pid_of_map()
        [process] = resident._idle
        process.kill()
        process.wait()
        self.assertNotEqual(self.pid_of_map(), first)

    def test_can_be_turned_off(self):
        with mock.patch.dict(os.environ, CONUN_RESIDENT="0"):
            self.assert_ended(self.pid_of_map())

    def test_cancelling_a_finished_map_leaves_its_process_alone(self):
        results = conun.map(lambda one: -one, [1], progress=False)
        self.assertEqual(list(results), [-1])
        results.cancel()
        self.assertEqual(self.pid_of_map(), self.posted[0]["pid"])

    def test_cancels_in_a_reused_process_and_does_not_keep_it(self):
        first = self.pid_of_map()
        results = conun.map(abs, [1], progress=False, **UNTAKEN)
        with tampered("posted", lambda event: results.cancel() or [event]):
            self.assertEqual(list(results), [])
        self.assertEqual((refunded(results.job), self.posted[-1]["pid"]), (CON, first))
        self.assertNotEqual(self.pid_of_map(), first)
