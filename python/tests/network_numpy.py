"""A map on the local network that needs the engine with numpy."""

import runpy
import unittest

from tables import TABLES, assert_same_tables

import conun


class Numpy(unittest.TestCase):
    def test_there_and_back(self):
        script = runpy.run_module("definitions", run_name="__main__")
        everything, inputs = script["everything"], script["INPUTS"]
        [(tables, others)] = conun.map(lambda tables, *rest: (tables, everything(*rest)), [TABLES], *inputs)
        assert_same_tables(*tables)
        self.assertEqual(others, next(map(everything, *inputs)))

    def test_results_of_scipy_keep_their_names(self):
        def fit(top):
            from scipy import optimize, stats

            least = optimize.minimize(lambda x: (x[0] - top) ** 2, [0])
            return stats.linregress([1, 2, 3], [2, 4, top]), stats.ttest_1samp([1, 2, top], 0), least

        [(line, test, least)] = conun.map(fit, [6])
        self.assertEqual((len(line), line.slope, test.df, least.x.round(3).tolist()), (5, 2, 2, [6]))
