import { usePythonPool } from "../lib/python-pool.ts";

describe("SciPy programs on a pool, after a change of one line", function () {
  this.timeout(1_200_000);
  const { expectSameOutput } = usePythonPool();

  it("sweeps a parameter with as_completed", () => expectSameOutput("scipy_sweep", 1));
  it("sends and returns sparse matrices", () => expectSameOutput("scipy_sparse", 2));
  it("returns densities and distributions", () => expectSameOutput("scipy_bootstrap", 1));
});
