import { expect } from "chai";
import * as fc from "fast-check";
import { encodeCall } from "../src/client/read.ts";
import {
  batchCount,
  type Client,
  chainError,
  createClient,
  getAssignment,
  getAuditStatus,
  getBatch,
  getChainParameters,
  getJob,
  getJobState,
  getResolverStatus,
  getResultRoot,
  getWindowEnd,
  type Hex,
  isContractError,
  type JobId,
  type JobSpec,
  type JobState,
  readContract,
  solvency,
} from "../src/index.ts";
import { awaitsAudit, isDrawn, mostAuditRate } from "../src/protocol/audits.ts";
import { isBarred, untouched } from "../src/protocol/batch.ts";
import { auditEnd, isFilled } from "../src/protocol/filling.ts";
import { revealDeadline } from "../src/protocol/revealing.ts";
import { firstSlots } from "../src/protocol/slots.ts";
import { specArgument } from "../src/protocol/spec.ts";
import type { BatchState } from "../src/protocol/state.ts";
import { allotmentsOnHold, hasHolds, windowEndOf } from "../src/protocol/windows.ts";
import "../../test/lib/seed.ts";
import { deeds, History } from "./support/history.ts";

/** More histories run until they have made all CALLS and reached all STATUSES. */
const HISTORIES = { min: 3, max: 10 };
const CALLS = ["claimAndCommit", "reveal", "settle", "contest", "uncontest", "refute", "expire", "takeOver"];
const STATUSES = ["open", "settled", "refunded", "paid", "refuted", "released", "expired", "revealed"];
const DEEDS = 150;
/** Deeds between two comparisons. */
const STRIDE = 25;

describe("a job's state by its events", function () {
  this.timeout(120_000);

  it("is what the chain says, after any history of votes, proofs, contests, refutations, audits and a void resolver", async () => {
    const reached = new Set<string>();
    const missing = () => [...CALLS, ...STATUSES].filter((name) => !reached.has(name));
    const all = fc.array(deeds(fc), { minLength: DEEDS, maxLength: DEEDS });
    for (const [count, history] of (await fc.sample(all, HISTORIES.max)).entries()) {
      if (count >= HISTORIES.min && missing().length === 0) break;
      const world = await History.start();
      try {
        const { chain, deployment } = world.stage;
        const provider = {
          request: ({ method, params = [] }: { method: string; params?: unknown[] | Record<string, unknown> }) =>
            chain.request<unknown>(method, ...(params as unknown[])),
        };
        const client = await createClient({ rpc: provider, deployment });
        const known = new Map<string, JobState>();
        for (const [i, deed] of history.entries()) {
          await world.act(deed);
          if (i === DEEDS - 2 * STRIDE) await world.void();
          if (i % STRIDE === STRIDE - 1) await compareAll(client, world, known);
        }
        await client.close();
        for (const name of Object.keys(world.done)) reached.add(name);
        for (const { batches } of known.values()) {
          for (const { status, assignments } of batches.values()) {
            for (const end of [status, ...assignments.map((one) => one.status)]) reached.add(end);
          }
        }
      } finally {
        await world.stage.chain.close();
      }
    }
    expect(missing(), "not reached, so not compared").to.deep.equal([]);
  });
});

/** Each job twice: from where it was read last, and from the beginning. */
async function compareAll(client: Client, world: History, known: Map<string, JobState>): Promise<void> {
  for (const { id } of world.jobs) {
    const jobId = id as JobId;
    const state = await getJobState(client, { jobId, from: known.get(id) });
    expect(state).to.deep.equal(await getJobState(client, { jobId }));
    known.set(id, state);
    const word = await getJob(client, { jobId });
    expect(word.seed === 0, "closed").to.equal(state.closed);
    const returned = [...state.refunded.values()].reduce((sum, wei) => sum + wei, 0n);
    expect(word.free + word.reserved + state.spent + returned, "the budget").to.equal(state.funded);
    for (let batch = 0n; batch < batchCount(state.spec); batch++) {
      await compareBatch(client, state, state.batches.get(batch) ?? untouched(state.spec, batch));
    }
  }
  const { solvent, delta } = await solvency(client);
  expect({ solvent, delta }).to.deep.equal({ solvent: true, delta: 0n });
}

async function compareBatch(client: Client, job: JobState, state: BatchState): Promise<void> {
  const { jobId, spec } = job;
  const { batch } = state;
  const view = await getBatch(client, { jobId, batch });
  const what = `batch ${batch} of ${jobId.slice(0, 10)}`;
  expect({ status: state.status, round: state.round }, what).to.deep.equal({ status: view.status, round: view.round });
  if (state.status === "settled" || state.status === "refunded") {
    expect(await getResultRoot(client, { jobId, batch }), what).to.equal(state.resultRoot);
  } else {
    expect(state.slots, what).to.equal(view.slots || firstSlots(spec));
    expect(state.committed, what).to.equal(view.committed);
    await compareRules(client, job, state, view.fillDeadline);
    if (hasHolds(spec)) await compareHoldsAndBarring(client, job, state, view.revealedAt);
    if (view.firstClaimedAt === 0) expect(state.stepPrice, what).to.equal(undefined);
    else expect(state.stepPrice, what).to.equal(await readContract(client, "market", "stepPriceAt", [spec, 0, 1]));
  }
  for (let slot = 0; slot < state.slots; slot++) {
    const seen = await getAssignment(client, { jobId, batch, slot });
    const told = state.assignments.findLast((one) => one.slot === slot);
    const { status, turn } = told ?? { status: "none", turn: 0 };
    expect({ status, turn }, `${what}, slot ${slot}`).to.deep.equal({ status: seen.status, turn: seen.turn });
    if (status !== "revealed" && status !== "paid") continue;
    expect(told?.resultRoot, `${what}, slot ${slot}`).to.equal(seen.commitmentOrRoot);
    if (status === "revealed")
      expect(told?.contests).to.equal(Number(await readContract(client, "market", "contests", [jobId, batch, slot])));
  }
}

async function compareHoldsAndBarring(client: Client, job: JobState, state: BatchState, revealedAt: number) {
  const { jobId, spec } = job;
  const { batch } = state;
  // A void resolver's contests are never ended, so the market keeps holds that no longer matter.
  if ((await getResolverStatus(client, { resolver: spec.resolver })) === "void") return;
  const onHold = allotmentsOnHold(spec, job.batches.values());
  const end = windowEndOf(spec, await getChainParameters(client), state, { revealedAt, onHold });
  expect(end, `the window of batch ${batch}`).to.equal(await getWindowEnd(client, { spec, batch }));
  for (const { owner } of state.assignments) {
    const barred = await readContract(client, "market", "barred", [jobId, batch, owner]);
    expect(isBarred(state, owner), `${owner} is barred`).to.equal(barred);
  }
}

async function whySettleWaits(client: Client, spec: JobSpec, batch: bigint): Promise<unknown> {
  const data = encodeCall("market", "settle", [specArgument(spec), [batch], true]);
  try {
    await client.provider.call({ to: client.deployment.market, data });
    return undefined;
  } catch (error) {
    return chainError(error, "Trying to settle");
  }
}

/** What the protocol's rules say of a batch that has not ended is what the market says. */
async function compareRules(client: Client, job: JobState, state: BatchState, fillDeadline: number): Promise<void> {
  const { jobId, spec, timeline } = job;
  const { batch } = state;
  const what = `batch ${batch} of ${jobId.slice(0, 10)}`;
  const parameters = await getChainParameters(client);
  const refusal = await whySettleWaits(client, spec, batch);
  if (isContractError(refusal, "RevealStillOpen")) {
    const deadline = revealDeadline(spec, state, { fillDeadline }, parameters);
    expect(Number(refusal.values.deadline), `${what}: time to reveal`).to.equal(deadline);
  }
  const { status, rate } = await getAuditStatus(client, { jobId, batch });
  const latest = await client.provider.getBlock("latest");
  const now = latest?.timestamp ?? 0;
  // A node may carry calls out a second later than its last block.
  const filled = [now, now + 1].map((time) => isFilled(state, { fillDeadline }, parameters, time));
  if (filled[0] === filled[1]) {
    expect(rate > 0, `${what}: a seed decides`).to.equal(filled[0] && awaitsAudit(spec, state));
  }
  if (rate === 0) return;
  expect(rate, what).to.be.at.most(mostAuditRate(spec, state));
  const commits = timeline.filter((event) => event.name === "ResultCommitted" && event.batch === batch);
  const seed = commits.at(-1)?.log.blockHash as Hex;
  if (now + 1 >= auditEnd(state, { fillDeadline }, parameters)) return;
  const draw = isDrawn(seed, jobId, batch, rate) ? "drawn" : "spared";
  // A contract cannot read the hash of its own block.
  const bySeed = seed === latest?.hash ? "waiting" : draw;
  // Beside an empty slot, the audit is certain.
  expect(status, what).to.equal(state.committed === state.slots ? bySeed : "drawn");
}
