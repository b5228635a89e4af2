"""A loop of joblib on the local network."""

import sys
import unittest

from joblib import Parallel, delayed, parallel_config

import conun  # noqa: F401


class Loop(unittest.TestCase):
    def test_the_calls_run_on_workers_and_keep_their_order(self):
        def square(x):
            return x * x, sys.maxsize

        with parallel_config(backend="conun", budget=1, trial=False):
            results = Parallel(n_jobs=-1)(delayed(square)(x) for x in range(4))
        # Workers run a 32-bit Python.
        self.assertEqual(results, [(x * x, 2**31 - 1) for x in range(4)])
