"""Values and messages from the sandbox, on the local network."""

import contextlib
import io
import logging
import re
import sys
import unittest
import warnings

from graphs import described, graph

import conun


class Values(unittest.TestCase):
    def test_graphs_and_messages_arrive_and_strangers_are_not_trusted(self):
        def work(count):
            print("3 rows skipped", file=sys.stderr)
            logging.getLogger("solver").info("fallback")
            warnings.warn("no convergence", RuntimeWarning, stacklevel=1)
            return [graph(seed) for seed in range(count)]

        results = conun.map(work, [30], progress=False)
        with (
            contextlib.redirect_stderr(io.StringIO()) as shown,
            self.assertLogs("solver", "INFO"),
            warnings.catch_warnings(record=True, action="always") as caught,
        ):
            [got] = results
        self.assertEqual(described(got), described([graph(seed) for seed in range(30)]))
        self.assertIn("3 rows skipped\n", shown.getvalue())
        self.assertEqual([str(one.message) for one in caught], ["no convergence"])
        self.assertRaisesRegex(
            conun.ConunError, "own jobs in a pool", list, conun.attach(results.job, allow_pickle=True)
        )

    def test_an_executor_does_not_pay_for_results_that_cannot_return(self):
        with conun.Executor(trial=False, progress=False) as executor:
            patterns = executor.map(re.compile, "ab")
        self.assertRaisesRegex(conun.TaskFailed, "A Pattern cannot come back", list, patterns)
        self.assertEqual(executor.jobs, [])
