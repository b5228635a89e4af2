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
