"""The joblib backend, where it needs no job."""

import multiprocessing
import subprocess
import sys
import threading
import time
from unittest import mock

from joblib import Parallel, delayed, parallel_config
from jobs import WithJobs
from tasks import results_of

import conun
from conun.dispatcher import Dispatcher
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
        self.assertRaisesRegex(ValueError, ">= 1", parallel_config, "conun", max_tasks_per_child=0)
        with parallel_config("conun", pool="lab", budget=0):
            for backend in None, "conun":
                self.assertRaisesRegex(TypeError, "private= to the", Parallel(backend=backend, private=True), CALLS)
            self.assertRaisesRegex(TypeError, "pool= here too", parallel_config, "conun", budget=1)
            self.assertRaisesRegex(TypeError, "budget= here too", parallel_config, "conun", pool="lab")
        self.assertEqual(self.commands, [])

    def test_the_timeout_limits_each_call_and_not_the_start_of_its_job(self):
        def run(dispatcher, calls):
            def deliver():
                for call, value in zip(calls, results_of(dispatcher._packer.parcel(calls)), strict=True):
                    dispatcher.delivery.deliver(call.future, value)

            flags.extend(calls[0].flags)
            threading.Timer(start_seconds, deliver).start()

        flags = []
        self.enterContext(mock.patch.object(Dispatcher, "submit", run))
        with parallel_config("conun", pool="lab", native=True):
            start_seconds = 1.5
            self.assertEqual(Parallel(timeout=1)(CALLS), [1])
            start_seconds = 0
            self.assertRaises(multiprocessing.TimeoutError, Parallel(timeout=0.1), [delayed(time.sleep)(600)])
        self.assertEqual((Parallel(backend="conun", timeout=2.5)(CALLS), flags), ([1], ["--seconds=3"]))

    def test_a_fit_without_enough_memory_is_not_scored(self):
        failed = {"fit_error": "Traceback:\n  File\nnumpy._core._exceptions._ArrayMemoryError: Unable to allocate"}
        self.assertRaisesRegex(MemoryError, "--memory", fit_and_score, lambda: failed)

    def test_a_loop_with_a_call_that_cannot_be_sent_starts_no_job(self):
        calls = [*CALLS, delayed(id)(threading.Lock())]
        self.assertRaisesRegex(conun.CannotTravel, "lock", Parallel(backend="conun"), calls)
        self.assertEqual(self.commands, [])
