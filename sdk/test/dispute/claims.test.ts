import { resultTree, toHex } from "@conun/vm";
import { expect } from "chai";
import { type Address, type Client, getRestingRewards, Job, pledgeRoot, settle } from "../../src/index.ts";
import type { ClaimedReward } from "../../src/requester/settle/claims.ts";
import { refuteBySilence } from "./lib/opponents.ts";
import { GameStage, type Staged } from "./lib/stage.ts";

const TASK = { turns: 3, value: 5 };

describe("pledges of whoever finishes a job", function () {
  this.timeout(90_000);
  let stage: GameStage;
  let requester: Client;

  before(async () => {
    stage = await GameStage.start();
    requester = await stage.client(1);
  });
  after(() => stage.stop());

  /** A lie that a bot refutes, and that an account has pledged against. */
  async function refuted(
    knowing: Client,
    batches = 1,
  ): Promise<Staged & { readonly job: Job; readonly block: number }> {
    const staged = await stage.reveal({ tasks: [TASK], lies: new Map([[0, { ...TASK, value: 6 }]]), batches });
    const { ref, spec, truth } = staged;
    const pledged = await pledgeRoot(knowing, { ...ref, root: toHex(resultTree(truth).root) });
    await refuteBySilence(stage, staged);
    const job = new Job(knowing, undefined, { jobId: ref.jobId, spec, hint: "" });
    return { ...staged, job, block: pledged?.blockNumber ?? 0 };
  }

  async function resting(client: Client, fromBlock: number): Promise<bigint[]> {
    const rewards = await getRestingRewards(client, { accounts: [client.address as Address], fromBlock });
    return rewards.map(({ amount }) => amount);
  }

  it("are opened by settle, once", async () => {
    const lie = await refuted(requester);
    await stage.redo(lie);
    expect(await resting(requester, lie.block)).to.deep.equal([]);
    const claimed: ClaimedReward[] = [];
    for (let i = 0; i < 2; i++) await lie.job.settle({ onClaim: (one) => claimed.push(one) });
    expect(claimed).to.have.length(1);
    expect(claimed[0]).to.include({ ...lie.ref, kind: "pledged" });
    expect(await resting(requester, lie.block)).to.deep.equal([lie.spec.bond / 2n]);
  });

  it("are opened while other batches are waited for", async () => {
    const lie = await refuted(requester, 2);
    await stage.redo(lie);
    const over = new AbortController();
    const settling = lie.job.settle({ signal: over.signal, onClaim: () => over.abort("opened") });
    expect(await settling.catch((reason: unknown) => reason)).to.equal("opened");
    expect((await lie.job.state()).closed).to.equal(false);
    expect(await resting(requester, lie.block)).to.deep.equal([lie.spec.bond / 2n]);
  });

  it("are opened by cancel", async () => {
    const lie = await refuted(requester, 2);
    await settle(await stage.redo(lie), { spec: lie.spec, batches: [0n] });
    await lie.job.cancel();
    expect(await resting(requester, lie.block)).to.deep.equal([lie.spec.bond / 2n]);
  });

  it("are opened in a job of somebody else, not before the batch is settled, and by one of two that try", async () => {
    const finder = await stage.stranger();
    const lie = await refuted(finder);
    const worker = await stage.redo(lie);
    await lie.job.claimRewards();
    expect(await resting(finder, lie.block)).to.deep.equal([]);
    await settle(worker, { spec: lie.spec, batches: [0n] });
    const claimed: ClaimedReward[] = [];
    const onClaim = (one: ClaimedReward) => claimed.push(one);
    await Promise.all([lie.job.claimRewards({ onClaim }), lie.job.claimRewards({ wait: true, onClaim })]);
    expect(claimed).to.have.length(1);
    expect(await resting(finder, lie.block)).to.deep.equal([lie.spec.bond / 2n]);
  });
});
