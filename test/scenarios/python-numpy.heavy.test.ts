import { expect } from "chai";
import { installedPython } from "../lib/python.ts";

describe("the package for Python, on the engine with numpy", function () {
  this.timeout(1_200_000);
  const python = installedPython();

  it("runs the manual's example", async () => {
    const [trends] = await python.examples("python run numpy");
    expect(trends?.stdout).to.match(/Busan +-1\.0\nSeoul +2\.0/);
  });

  it("runs the manual's search", async () => {
    const [search] = await python.examples("python run sklearn");
    expect(search?.stdout).to.equal("{'C': 1}\n");
  });

  it("runs scikit-learn's searches through joblib", () => python.tests("network_joblib.py"));

  it("sends arrays, frames and the script's classes there and back", () => python.tests("network_numpy.py"));
});
