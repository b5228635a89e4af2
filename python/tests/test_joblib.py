"""The joblib backend, where it needs no job."""

import subprocess
import sys
import threading

from joblib import Parallel, delayed, parallel_config
from jobs import WithJobs

import conun
from conun.remote.calls import fit_and_score

CALLS = [delayed(abs)(-1)]


class Joblib(WithJobs):
    def test_the_backend_is_there_in_either_order_of_imports(self):
        for imports in "conun, sys; assert 'numpy' not in sys.modules; import joblib", "joblib, conun":
            subprocess.run([sys.executable, "-c", f"import {imports}; joblib.parallel_config('conun')"], check=True)

    def test_options_that_cannot_apply_are_refused(self):
        self.assertRaisesRegex(conun.ConunError, "used up", Parallel(backend="conun", budget=0), CALLS)
        self.assertRaisesRegex(TypeError, "needs a pool", Parallel(backend="conun", private=True), CALLS)
        self.assertRaisesRegex(TypeError, "no option privat=", Parallel(backend="conun", privat=True), CALLS)
        with parallel_config("conun", pool="lab", budget=0):
            for backend in None, "conun":
                self.assertRaisesRegex(TypeError, "private= to the", Parallel(backend=backend, private=True), CALLS)
            self.assertRaisesRegex(TypeError, "pool= here too", parallel_config, "conun", budget=1)
            self.assertRaisesRegex(TypeError, "budget= here too", parallel_config, "conun", pool="lab")
        self.assertEqual(self.commands, [])

    def test_a_fit_without_enough_memory_is_not_scored(self):
        failed = {"fit_error": "Traceback:\n  File\nnumpy._core._exceptions._ArrayMemoryError: Unable to allocate"}
        self.assertRaisesRegex(MemoryError, "--memory", fit_and_score, lambda: failed)

    def test_a_loop_with_a_call_that_cannot_be_sent_starts_no_job(self):
        calls = [*CALLS, delayed(id)(threading.Lock())]
        self.assertRaisesRegex(conun.CannotTravel, "lock", Parallel(backend="conun"), calls)
        self.assertEqual(self.commands, [])
