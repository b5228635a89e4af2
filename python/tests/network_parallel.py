"""The executor and the joblib backend on the local network."""

import struct
import unittest

from joblib import Parallel, delayed, parallel_config

import conun

# Pointers have four bytes on workers, which shows that a call did not run here.
SQUARES = [(x * x, 4) for x in range(3)]


class Calls(unittest.TestCase):
    def test_an_executor_returns_results_and_exceptions(self):
        with conun.Executor(budget=1, trial=False) as executor:
            squares = executor.map(lambda x: (x * x, struct.calcsize("P")), range(3))
            failing = executor.submit(int, "x")
        self.assertEqual(list(squares), SQUARES)
        self.assertIsInstance(failing.exception(), ValueError)

    def test_a_loop_of_joblib_keeps_its_order(self):
        square = delayed(lambda x: (x * x, struct.calcsize("P")))
        with parallel_config(backend="conun", budget=1, trial=False):
            self.assertEqual(Parallel(n_jobs=-1)(square(x) for x in range(3)), SQUARES)
