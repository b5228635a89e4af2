import { installedPython } from "../lib/python.ts";

describe("consecutive maps in Python", function () {
  this.timeout(600_000);
  const python = installedPython();

  it("run in one process of the command", () => python.tests("network_resident.py"));
});
