"""CPython's tests of `submit`, `map` and initializers."""

from cpython import cases_of

Calls = cases_of("ExecutorTest")
Initializer = cases_of("InitializerMixin")
InitializerThatFails = cases_of("FailingInitializerMixin")
