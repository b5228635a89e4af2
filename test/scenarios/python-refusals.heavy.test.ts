import { installedPython } from "../lib/python.ts";

describe("loops of joblib that cannot run on workers", function () {
  this.timeout(600_000);
  const python = installedPython();

  it("are refused before payment", () => python.tests("network_refusals.py"));
});
