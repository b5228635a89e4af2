"""A map on the local network that needs the engine with numpy."""

import runpy
import unittest

from tables import TABLES, assert_same_tables

import conun
from conun import resident


class Numpy(unittest.TestCase):
    def test_there_and_back(self):
        script = runpy.run_module("definitions", run_name="__main__")
        everything, inputs = script["everything"], script["INPUTS"]
        [(tables, others)] = conun.map(lambda tables, *rest: (tables, everything(*rest)), [TABLES], *inputs)
        assert_same_tables(*tables)
        self.assertEqual(others, next(map(everything, *inputs, strict=True)))

    def test_results_of_scipy_keep_their_names(self):
        def fit(top):
            from scipy import optimize, stats

            least = optimize.minimize(lambda x: (x[0] - top) ** 2, [0])
            return stats.linregress([1, 2, 3], [2, 4, top]), stats.ttest_1samp([1, 2, top], 0), least

        [(line, test, least)] = conun.map(fit, [6])
        self.assertEqual((len(line), line.slope, test.df, least.x.round(3).tolist()), (5, 2, 2, [6]))

    def test_later_maps_run_in_the_same_process(self):
        import numpy as np

        self.assertEqual(list(conun.map(lambda top: int(np.arange(top).sum()), [4, 5])), [6, 10])
        first = list(resident._idle)
        self.assertEqual(list(conun.map(lambda top: int(np.arange(top).max()), [4, 5])), [3, 4])
        # This function is too large to travel with the inputs, so the program differs.
        table = np.arange(100_000)
        self.assertEqual(list(conun.map(lambda index: int(table[index]), [7, 8])), [7, 8])
        self.assertEqual((len(first), list(resident._idle)), (1, first))
