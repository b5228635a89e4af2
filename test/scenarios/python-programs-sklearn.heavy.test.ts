import { usePythonPool } from "../lib/python-pool.ts";

describe("scikit-learn programs on a pool, after a change of one line", function () {
  this.timeout(1_200_000);
  const { expectSameOutput, tests } = usePythonPool();

  it("returns the models of a nested search", () => expectSameOutput("sklearn_search", 1));
  it("selects features, and fits and inspects a forest", () => expectSameOutput("sklearn_features", 3));
  it("returns pipelines with a lambda and an own class", () => expectSameOutput("sklearn_pipelines", 1));
  it("predicts with the model of an initializer", () => expectSameOutput("sklearn_predict", 1));
  it("fits ensembles on workers", () => tests("network_pool_ensembles.py"));
});
