import { installedPython } from "../lib/python.ts";

describe("cancellation in Python", function () {
  this.timeout(600_000);
  const python = installedPython();

  it("cancels in every way, and the money comes back", () => python.tests("network_cancelling.py"));
});
