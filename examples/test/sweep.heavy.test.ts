import { expect } from "chai";
import { distance, jsonLines, usePyTorchExample } from "./lib/pytorch.ts";

describe("the sweep example, in containers", function () {
  this.timeout(1_800_000);
  const { path, map, python } = usePyTorchExample("sweep");

  it("a sweep returns its best weights", async () => {
    await map(path("sweep", "train.py"), "--lines", path("sweep", "settings.txt"), "--native", "--out", path("runs"));
    const runs = [0, 1, 2, 3].map((task) => path("runs", `${task}.out`));
    const [{ width, rate, loss, weights }] = jsonLines(python("best.py", "", runs));
    const [expected] = jsonLines(python("train.py", JSON.stringify({ width, rate })));
    expect(loss).to.be.below(0.2);
    const [found, wanted] = [weights, expected.weights].map((one) => Object.values(one).flat(2) as number[]);
    expect(found).to.have.length(5 * width + 2);
    expect(distance(found, wanted)).to.be.below(1e-3);
  });
});
