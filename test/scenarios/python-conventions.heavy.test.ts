import { installedPython } from "../lib/python.ts";

describe("budgets, detached jobs and requirements in Python", function () {
  this.timeout(600_000);
  const python = installedPython();

  it("shares a budget between jobs, detaches, attaches, and packs requirements", () =>
    python.tests("network_conventions.py"));
});
