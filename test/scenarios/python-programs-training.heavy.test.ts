import { pythonWithTorch } from "../../examples/test/lib/pytorch.ts";
import { usePythonPool } from "../lib/python-pool.ts";

describe("a PyTorch training sweep on a pool, after a change of one line", function () {
  this.timeout(1_200_000);
  const { expectSameOutput } = usePythonPool(pythonWithTorch);

  it("returns trained modules", () => expectSameOutput("torch_train", 1));
});
