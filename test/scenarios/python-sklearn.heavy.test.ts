import { expect } from "chai";
import { installedPython } from "../lib/python.ts";

describe("scikit-learn through the package for Python", function () {
  this.timeout(1_200_000);
  const python = installedPython();

  it("runs the manual's search", async () => {
    const [search] = await python.examples("python run sklearn");
    expect(search?.stdout).to.equal("{'C': 1}\n");
  });

  it("runs scikit-learn's searches through joblib", () => python.tests("network_joblib.py"));
});
