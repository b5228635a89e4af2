import { expect } from "chai";
import { run } from "../../scripts/lib/run.ts";
import { SEED } from "../../worker-node/test/lib/seeded.ts";
import { scriptOf } from "../lib/command.ts";

describe(`a fleet of fifty nodes under injected faults (seed ${SEED})`, function () {
  this.timeout(1_200_000);

  it("loses no stake, reveals no wrong result and makes a profit in a simulated day", async function () {
    const args = ["--conditions=conun-source", scriptOf("test/chaos/main.ts"), "--minutes", "10", "--seed", `${SEED}`];
    const { code, stdout } = await run(process.execPath, args, { echo: true });
    expect(code).to.equal(0);
    expect(stdout).to.contain("nothing was lost");
    // Some faults need a tool that this machine lacks.
    if (stdout.includes("SKIPPED")) this.skip();
  });
});
