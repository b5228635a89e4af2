"""CPython's own tests of executors, from Debian's libpython3.11-testsuite, applied to `conun.Executor`."""

import concurrent.futures
import importlib.util
import sys
import types
import unittest

import conun

FOLDER = "/usr/lib/python3.11/test"
# These assume that calls start at once, or that `sleep` takes time.
ASSUME_LOCAL_TIMING = [
    "test_cancel_futures",
    "test_first_completed",
    "test_first_exception",
    "test_first_exception_some_already_complete",
    "test_map_timeout",
    "test_timeout",
]


class QuietExecutor(conun.Executor):
    """The tests expect an empty standard error, and read a private attribute of the standard executors."""

    def __init__(self, *arguments, **options):
        super().__init__(*arguments, progress=False, trial=False, **options)

    @property
    def _broken(self):
        return self._dispatcher.delivery.broken


def load_suite():
    """Workers cannot import the suite, so its definitions are sent as those of a script."""
    sys.modules["test"] = package = types.ModuleType("test")
    package.__path__ = [FOLDER]
    spec = importlib.util.spec_from_file_location("executor_suite", f"{FOLDER}/test_concurrent_futures.py")
    module = sys.modules["test.test_concurrent_futures"] = importlib.util.module_from_spec(spec)
    spec.loader.exec_module(module)
    module.MyObject.__module__ = "__main__"
    # Some tests run a script that imports the executor from there.
    concurrent.futures.QuietExecutor = QuietExecutor
    run, prelude = module.assert_python_ok, f"import sys; sys.path[:] = {sys.path}; import cpython\n"
    module.assert_python_ok = lambda flag, script: run(flag, prelude + script)
    return module


def cases_of(name):
    mixin = getattr(SUITE, name)
    bases = dict.fromkeys([mixin, SUITE.ExecutorMixin, unittest.TestCase])
    return type(name, tuple(bases), {"executor_type": QuietExecutor, **dict.fromkeys(ASSUME_LOCAL_TIMING)})


SUITE = load_suite()
