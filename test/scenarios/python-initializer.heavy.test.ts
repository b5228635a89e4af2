import "../lib/podman.ts";
import { installedPython } from "../lib/python.ts";

describe("the executor and joblib in a pool", function () {
  this.timeout(900_000);
  const python = installedPython(["--containers"]);

  it("loads once per process", () => python.tests("network_initializer.py"));

  it("applies the options of joblib's loops", () => python.tests("network_loops.py"));

  it("prints the plan and the summary of a native job", () => python.tests("network_native_display.py"));
});
