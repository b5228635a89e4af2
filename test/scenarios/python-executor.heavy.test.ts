import { HAS_CPYTHON_TESTS, installedPython } from "../lib/python.ts";

describe("the executor for Python", function () {
  this.timeout(600_000);
  const python = installedPython();

  it("shares a budget between jobs, cancels them and reports their faults", () => python.tests("network_executor.py"));

  it("passes CPython's tests of waiting and shutdown (needs libpython3.11-testsuite)", async function () {
    if (!HAS_CPYTHON_TESTS) this.skip();
    await python.tests("network_cpython_waiting.py");
  });
});
