import { expect } from "chai";
import { installedPython } from "../lib/python.ts";

describe("the package for Python", function () {
  this.timeout(600_000);
  const python = installedPython();

  it("is formatted, linted and strictly typed", async () => {
    await python.module("ruff", "format", "--check");
    await python.module("ruff", "check");
    await python.module("mypy");
  });

  it("passes its unit tests", () => python.tests("test_*.py"));

  it("prints a plan, one bar and a summary", () => python.tests("network_display.py"));

  it("returns object graphs and messages from the sandbox", () => python.tests("network_values.py"));

  it("runs the README's example", async () => {
    const [primes] = await python.examples("python run", "README.md");
    expect(primes?.stdout).to.equal("[4, 25, 168]\n");
  });

  it("runs the calls of an executor and of joblib", () => python.tests("network_parallel.py"));
});
