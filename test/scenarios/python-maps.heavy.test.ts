import { installedPython } from "../lib/python.ts";

describe("maps of the package for Python", function () {
  this.timeout(600_000);
  const python = installedPython();

  it("maps in a notebook, and refuses before anything is paid", () => python.tests("network_maps.py"));
});
