"""CPython's tests of `shutdown`, `wait` and `as_completed`."""

from cpython import cases_of

AsCompleted = cases_of("AsCompletedTests")
Shutdown = cases_of("ExecutorShutdownTest")
Wait = cases_of("WaitTests")
