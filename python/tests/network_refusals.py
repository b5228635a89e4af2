"""Loops with numpy and scikit-learn that cannot run on workers."""

import tempfile
from unittest import mock

import numpy
from joblib import Parallel, delayed, parallel_config
from jobs import WithJobs
from searches import X, Y
from sklearn.linear_model import Ridge
from sklearn.model_selection import cross_val_score, cross_validate

import conun


def on_conun(trial=False):
    return parallel_config(backend="conun", progress=False, trial=trial)


class Refusals(WithJobs):
    def test_what_cannot_work_is_refused_before_payment(self):
        with on_conun():
            with self.assertRaisesRegex(conun.CannotTravel, "return_estimator"):
                cross_validate(Ridge(), X, Y, cv=2, return_estimator=True)
            with self.assertRaisesRegex(conun.TaskFailed, "A Ridge cannot come back"):
                Parallel()([delayed(Ridge().fit)(X, Y)])
            with self.assertRaisesRegex(ValueError, "'alpha' parameter"):
                cross_val_score(Ridge(-1), X, Y, cv=2, error_score="raise")
        self.enterContext(mock.patch("sklearn.__version__", "0.1.2"))
        with on_conun(), self.assertRaisesRegex(conun.TaskFailed, "you have 0.1.2.*install scikit-learn==1"):
            cross_val_score(Ridge(), X, Y, cv=2)
        self.assertEqual(self.posted, [])

    def test_writing_to_a_memmap_fails_before_payment_and_leaves_the_file_alone(self):
        def store(table, row):
            table[row] = 1

        table = numpy.memmap(self.enterContext(tempfile.TemporaryFile()), "int64", "w+", shape=6)
        with on_conun(trial=True), self.assertRaisesRegex(ValueError, "read-only"):
            Parallel()(delayed(store)(table, row) for row in range(6))
        self.assertEqual((table.tolist(), self.posted), ([0] * 6, []))
