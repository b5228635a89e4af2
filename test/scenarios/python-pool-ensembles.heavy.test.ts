import { usePythonPool } from "../lib/python-pool.ts";

describe("scikit-learn's ensembles in a pool", function () {
  this.timeout(1_200_000);
  const { tests } = usePythonPool();

  it("are fitted on workers", () => tests("network_pool_ensembles.py"));
});
