"""The joblib backend, with a stand-in for the command."""

import pickle
import subprocess
import sys

import numpy
from called import Payload, ran
from joblib import Parallel, delayed, parallel_backend, parallel_config
from searches import X, Y, assert_same_search, searched
from sklearn.linear_model import Ridge
from sklearn.model_selection import cross_val_score, cross_validate
from stand_in import WithStandIn

import conun
from conun.remote.calls import fit_and_score

RESTRICTED = {"pool": "lab", "private": True, "budget": 5, "progress": False, "trial": False}
CALLS = [delayed(abs)(-1)]


def on_conun(*options, trial=False):
    return parallel_config(backend="conun", progress=False, trial=trial, options=options)


class Joblib(WithStandIn):
    def setUp(self):
        super().setUp()
        self.start_at_once()

    def test_the_backend_is_there_in_either_order_of_imports(self):
        for imports in "conun, sys; assert 'numpy' not in sys.modules; import joblib", "joblib, conun":
            subprocess.run([sys.executable, "-c", f"import {imports}; joblib.parallel_config('conun')"], check=True)

    def test_a_search_is_one_job_with_the_local_scores(self):
        with on_conun(trial=True):
            search = searched()
        assert_same_search(self, *search)
        self.assertEqual([one["tasks"] for one in self.logged("posted")], [6])

    def test_a_loop_is_one_job_and_sends_its_data_once(self):
        data = numpy.arange(100_000.0)
        with on_conun():
            taken = Parallel(n_jobs=2)(delayed(numpy.take)(data, indices=at) for at in range(40))
            unordered = Parallel(return_as="generator_unordered")(delayed(abs)(x) for x in (-1, -2))
            self.assertEqual((taken, sorted(unordered), Parallel()([])), (list(range(40)), [1, 2], []))
        first, second = self.logged("posted")
        self.assertEqual((first["tasks"], second["tasks"]), (40, 2))
        self.assertLess(first["bytes"], 1.1 * data.nbytes)

    def assert_restricted(self, budgets):
        posted = self.logged("posted")
        self.assertEqual([float(one["budget"]) for one in posted], budgets)
        for one in posted:
            self.assertLessEqual({"--pool=lab", "--private"}, set(one["flags"]))

    def test_the_options_of_a_parallel_apply_to_all_its_loops_and_to_no_other(self):
        loop = Parallel(n_jobs=-1, backend="conun", **RESTRICTED)
        self.assertEqual(loop(CALLS) + loop(CALLS), [1, 1])
        with parallel_config("conun"):
            with Parallel(**RESTRICTED) as managed:
                managed(CALLS)
            self.assert_restricted([5, 4.4, 5])
            Parallel(progress=False, trial=False)(CALLS)
        self.assertNotIn("--private", self.logged("posted")[-1]["flags"])

    def test_naming_the_backend_again_keeps_the_options_and_the_budget_of_the_block(self):
        with parallel_config("conun", **RESTRICTED):
            Parallel(backend="conun")(CALLS)
            with parallel_backend("conun"):
                Parallel(private=True)(CALLS)
            with parallel_config("conun", **RESTRICTED | {"budget": 1}):
                Parallel()(CALLS)
        self.assert_restricted([5, 4.4, 1])

    def test_options_that_cannot_apply_are_refused(self):
        self.assertRaisesRegex(conun.ConunError, "used up", Parallel(backend="conun", budget=0), CALLS)
        self.assertRaisesRegex(TypeError, "needs a pool", Parallel(backend="conun", private=True), CALLS)
        self.assertRaisesRegex(TypeError, "no option privat=", Parallel(backend="conun", privat=True), CALLS)
        with parallel_config("conun", pool="lab", budget=0):
            for backend in None, "conun":
                self.assertRaisesRegex(TypeError, "private= to the", Parallel(backend=backend, private=True), CALLS)
            self.assertRaisesRegex(TypeError, "pool= here too", parallel_config, "conun", budget=1)
            self.assertRaisesRegex(TypeError, "budget= here too", parallel_config, "conun", pool="lab")
        self.assertEqual(self.logged("posted"), [])

    def test_what_cannot_work_is_refused_before_payment(self):
        with on_conun():
            with self.assertRaisesRegex(conun.CannotTravel, "return_estimator"):
                cross_validate(Ridge(), X, Y, cv=2, return_estimator=True)
            with self.assertRaisesRegex(conun.TaskFailed, "A Ridge cannot come back"):
                Parallel()([delayed(Ridge().fit)(X, Y)])
            with self.assertRaisesRegex(ValueError, "'alpha' parameter"):
                cross_val_score(Ridge(-1), X, Y, cv=2, error_score="raise")
        with on_conun("--other-version"), self.assertRaisesRegex(conun.TaskFailed, "install scikit-learn==0.1.2"):
            cross_val_score(Ridge(), X, Y, cv=2)
        self.assertEqual(self.logged("posted"), [])

    def test_a_fit_without_enough_memory_is_not_scored(self):
        failed = {"fit_error": "Traceback:\n  File\nnumpy._core._exceptions._ArrayMemoryError: Unable to allocate"}
        self.assertRaisesRegex(MemoryError, "--memory", fit_and_score, lambda: failed)

    def test_a_list_has_the_corrected_results(self):
        with on_conun("--correct"):
            self.assertEqual(Parallel()(delayed(abs)(x) for x in (-1, -2)), [1, 2])

    def test_results_are_never_unpickled(self):
        ran.clear()
        (self.market / "forged").write_bytes(pickle.dumps([Payload()]))
        with on_conun("--forge", self.market / "forged"), self.assertRaises(conun.UnreadableResult):
            Parallel()([delayed(abs)(1)])
        self.assertEqual(ran, [])
