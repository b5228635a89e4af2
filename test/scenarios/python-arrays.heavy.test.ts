import { installedPython } from "../lib/python.ts";

describe("arrays and data frames in the package for Python", function () {
  this.timeout(1_200_000);
  const python = installedPython();

  it("sends arrays, frames and the script's classes there and back", () => python.tests("network_numpy.py"));
});
