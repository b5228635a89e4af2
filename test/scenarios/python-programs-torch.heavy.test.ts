import { pythonWithTorch } from "../../examples/test/lib/pytorch.ts";
import { usePythonPool } from "../lib/python-pool.ts";

describe("PyTorch programs on a pool, after a change of one line", function () {
  this.timeout(1_200_000);
  const { expectSameOutput } = usePythonPool(pythonWithTorch);

  it("embeds with the model of an initializer", () => expectSameOutput("torch_embed", 1));
  it("averages gradients over two steps", () => expectSameOutput("torch_gradients", 2));
  it("returns the trained modules of a sweep", () => expectSameOutput("torch_train", 1));
});
