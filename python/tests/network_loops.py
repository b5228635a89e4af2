"""Loops of joblib and their options, on the local network with its pool."""

import pickle

from joblib import Parallel, delayed, parallel_backend, parallel_config
from jobs import CON, WithJobs, result_event, tampered

import conun  # noqa: F401

RESTRICTED = {"pool": "lab", "private": True, "budget": 5, "progress": False, "trial": False}
CALLS = [delayed(abs)(-1)]


def on_conun(trial=False):
    return parallel_config(backend="conun", progress=False, trial=trial)


class Loops(WithJobs):
    def setUp(self):
        super().setUp()
        # What a job holds of the budget then does not depend on prices.
        self.enterContext(tampered("cost", lambda event: [event | {"most": str(6 * CON // 10)}]))

    def test_a_loop_is_one_job_and_sends_its_data_once(self):
        data = list(range(200_000))
        with on_conun():
            taken = Parallel(n_jobs=2)(delayed(lambda data, at: data[at])(data, at=at) for at in range(40))
            unordered = Parallel(return_as="generator_unordered")(delayed(abs)(x) for x in (-1, -2))
            self.assertEqual((taken, sorted(unordered), Parallel()([])), (list(range(40)), [1, 2], []))
        first, second = self.posted
        self.assertEqual((first["tasks"], second["tasks"]), (40, 2))
        self.assertLess(first["bytes"], 1.1 * len(pickle.dumps(data)))

    def assert_restricted(self, budgets):
        posted = self.posted
        self.assertEqual([one["budget"] for one in posted], budgets)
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
        self.assertNotIn("--private", self.posted[-1]["flags"])

    def test_naming_the_backend_again_keeps_the_options_and_the_budget_of_the_block(self):
        with parallel_config("conun", **RESTRICTED):
            Parallel(backend="conun")(CALLS)
            with parallel_backend("conun"):
                Parallel(private=True)(CALLS)
            with parallel_config("conun", **RESTRICTED | {"budget": 1}):
                Parallel()(CALLS)
        self.assert_restricted([5, 4.4, 1])

    def test_a_list_has_the_corrected_results(self):
        with on_conun(), tampered("posted", lambda event: [event, result_event(0, b'[["list","wrong"],null,""]')]):
            self.assertEqual(Parallel()(delayed(abs)(x) for x in (-1, -2)), [1, 2])
