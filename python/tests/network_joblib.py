"""scikit-learn on the local network."""

import tempfile

import numpy
from joblib import Parallel, delayed, parallel_config
from jobs import WithJobs
from searches import X, Y, assert_same_search, searched
from sklearn.ensemble import RandomForestClassifier
from sklearn.inspection import permutation_importance

import conun  # noqa: F401


class Searching(WithJobs):
    def test_a_search_has_the_local_scores(self):
        with parallel_config(backend="conun", budget=20):
            search = searched()
        assert_same_search(self, *search)
        self.assertEqual([one["tasks"] for one in self.posted], [6])
        self.assertIn("--name=_fit_and_score", self.posted[0]["flags"])

    def test_large_and_mapped_arrays_are_sent_once_and_can_be_read(self):
        def read(array, table, at):
            array += 1
            return float(array[at, 1] + table[at]), array.flags.aligned, type(table).__name__

        array = numpy.arange(100_000.0).reshape((-1, 2), order="F")
        table = numpy.memmap(self.enterContext(tempfile.TemporaryFile()), "int64", "w+", shape=10_000)
        table[:] = 7
        got = Parallel(backend="conun", trial=False)([delayed(read)(array, table, at) for at in range(5)])
        self.assertEqual(got, [(50_008.0 + at, True, "memmap") for at in range(5)])
        self.assertLess(self.posted[0]["bytes"], 1.1 * (array.nbytes + table.nbytes))

    def test_a_fitted_forest_is_inspected_without_being_published(self):
        forest = RandomForestClassifier(2, random_state=0).fit(X, Y)
        here = permutation_importance(forest, X, Y, n_repeats=1, random_state=0)
        with parallel_config(backend="conun", budget=20):
            there = permutation_importance(forest, X, Y, n_repeats=1, random_state=0)
        numpy.testing.assert_allclose(there.importances, here.importances)
        self.assertEqual(self.posted, [])
