import { HAS_CPYTHON_TESTS, installedPython } from "../lib/python.ts";

describe("the executor for Python", function () {
  this.timeout(600_000);
  const python = installedPython();

  it("passes CPython's tests of an executor's calls (needs libpython3.11-testsuite)", async function () {
    if (!HAS_CPYTHON_TESTS) this.skip();
    await python.tests("network_cpython_calls.py");
  });
});
