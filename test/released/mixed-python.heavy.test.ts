// The Python package of each release on the workers of the other, with the real programs of both.
import { expect } from "chai";
import { ROOT } from "../../scripts/lib/workspace.ts";
import { pythonWithRequirements } from "../lib/python-requirements.ts";
import { OLD } from "./lib/machine.ts";
import { describeOldNetwork, upgradeValidator, upgradeWorker } from "./lib/old-network.ts";

const PYTHON = `
import sys, conun
print(list(conun.map(lambda x: x * x, [2, 3], budget=5, pool=sys.argv[1], trial=False)))
`;

describeOldNetwork("old and new Python packages", { validators: 1, pools: ["ada", "bob"] }, (network) => {
  before(async () => {
    await upgradeValidator(network().validators[0]);
    await upgradeWorker(network().ada);
  });

  for (const [age, release, other, pool] of [
    ["old", OLD, "new", "ada"],
    ["new", ROOT, "old", "bob"],
  ]) {
    it(`runs the ${age} Python package's map on the ${other} worker`, () =>
      network().onWorkers(async () => {
        const user = network().userOf(release);
        user.write("job.py", PYTHON);
        expect((await user.run(`'${await pythonWithRequirements()}' job.py ${pool}`)).out).to.equal("[4, 9]\n");
      }));
  }
});
