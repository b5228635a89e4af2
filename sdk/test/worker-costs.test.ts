import { readFileSync } from "node:fs";
import { expect } from "chai";
import { NOBODY, ZERO_HASH } from "../src/index.ts";
import { haulGas, keeperExtension, withdrawalGas } from "../src/protocol/index.ts";
import type { GasShape } from "../src/protocol/worker-costs.ts";

const WORD_GAS = 22_100n;
const SOMEBODY = `0x${"11".repeat(20)}` as const;
const lines = readFileSync(new URL("../../.gas-snapshot", import.meta.url), "utf8").split("\n");
const figure = (name: string) => Number(lines.find((line) => line.startsWith(`${name} `))?.split(" ")[1]);
const ofWorker = (name: string) => figure(name) - figure(`${name}.post`);

describe("the gas that workers and plans reckon with", () => {
  it("is no less than the contracts take, and not a fifth more", () => {
    const reckoned = (changes: Partial<GasShape>, batches = 1, claimsFirst = false) => {
      const shape = { taskCount: 1000n, batchSize: 1, resolver: NOBODY, replicas: 1, maxReplicas: 1 };
      return Number(haulGas({ ...shape, extension: ZERO_HASH, ...changes }, { batches, claimsFirst }, WORD_GAS));
    };
    const ofThree = ["claimAndCommit2", "reveal3", "settle"].map((step) => figure(`batch100x3.batch.${step}`));
    const ratios = {
      single: reckoned({}) / ofWorker("single"),
      long: reckoned({}, 1, true) / ofWorker("single_long"),
      delivered: reckoned({ extension: keeperExtension(SOMEBODY) }) / ofWorker("single_delivered"),
      judged: reckoned({ resolver: SOMEBODY }) / ofWorker("single_optimistic"),
      lottery: reckoned({}) / ofWorker("single_lottery"),
      pair: reckoned({}, 2) / (2 * figure("batch_marginal_pair")),
      votes: reckoned({ replicas: 2, maxReplicas: 3 }) / ofThree.reduce((sum, one) => sum + one),
    };
    for (const [name, ratio] of Object.entries(ratios)) expect(ratio, name).to.be.within(1, 1.2);
    expect(Number(withdrawalGas(WORD_GAS))).to.be.at.least(figure("withdraw100"));
  });
});
