import { con } from "@conun/sdk";
import { expect } from "chai";
import { TestGroup } from "../../storage-node/test/group.ts";
import { eventsOf, post } from "../lib/market.ts";
import { mixed, mixerInput, readMixed, TURNS_A_SECOND } from "../lib/programs.ts";
import { describeScenarios, settleExactly, stakeLost } from "../lib/scenario.ts";
import { until } from "../lib/until.ts";

const SEEDS = [1, 2, 3, 4];
const TURNS = TURNS_A_SECOND / 10;

describeScenarios("a group of storage services", con("1"), (stage) => {
  it("the job's service burns in mid-job: all results come, and all work is paid by receipts", async () => {
    const { market } = stage();
    const group = new TestGroup();
    market.defer(() => group.close());
    const [first] = await group.add(4);
    const requester = await market.requester(con("100"), first.url);
    const inputs = SEEDS.map((seed) => mixerInput(TURNS, seed));
    const job = await post(requester, inputs, { batchSize: 1 });
    await until("the job is copied", () => first.status.objects >= 4 && first.status.underCopied === 0);

    // When the second receipt is asked for: its outputs have only just come.
    let receipts = 0;
    let fire: Promise<void> | undefined;
    for (const member of group.members) {
      member.onAsked = (line) => {
        if (line.startsWith("PUT /v0/receipts/") && ++receipts === 2) fire = first.burn();
      };
    }
    const [worker] = await market.staff({ name: "ada" });
    await until("the fire", () => fire !== undefined, { context: () => market.logs });
    await fire;

    const results = await job.gather({ timeouts: { total: 240 } });
    expect(results.map(({ output }) => readMixed(output))).to.deep.equal(SEEDS.map((seed) => mixed(TURNS, seed)));
    expect(await (await job.inputs()).tasks(0, SEEDS.length)).to.have.length(SEEDS.length);
    await settleExactly(requester, job);
    const assignments = [...(await job.state()).batches.values()].flatMap((batch) => batch.assignments);
    expect(assignments.map(({ status, delivered }) => [status, delivered])).to.deep.equal(
      SEEDS.map(() => ["paid", true]),
    );
    expect(await eventsOf(job, "OutputShown")).to.be.empty;
    expect(worker && (await stakeLost(requester, worker))).to.equal(0n);
  });
});
