"""The default names of jobs."""

import functools
import unittest

from conun.job_name import name_flags, name_of


def fit(rate, data):
    return rate * data


class Model:
    def __call__(self):
        return 1

    def __getattr__(self, name):
        raise KeyError(name)


class Naming(unittest.TestCase):
    def test_a_job_is_called_after_its_function(self):
        functions = [fit, functools.partial(fit, 1), abs, Model(), Model, lambda: 1, eval("lambda: 1")]
        names = ["fit", "fit", "abs", "Model", "Model", "lambda in test_job_name.py", "lambda"]
        self.assertEqual(list(map(name_of, functions)), names)

    def test_the_name_fits_a_command_line_and_a_manifest(self):
        def odd():
            return 1

        odd.__name__ = "a\0" + "b" * 500
        self.assertEqual(name_of(odd), "a" + "b" * 79)

    def test_a_private_or_named_job_gets_none(self):
        self.assertEqual(name_flags("fit", ["--native"]), ["--name=fit"])
        for flags in ["--private"], ["--name="], ["--name", "mine"]:
            self.assertEqual(name_flags("fit", flags), [])
