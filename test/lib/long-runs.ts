import { type Conun, con, getJob, type Job, type LongRun } from "@conun/sdk";
import type { JobOptions, LongRunState } from "@conun/sdk/internal";
import { leavesOf } from "@conun/sdk/storage";
import { compileProgram, inputRegion, pin, Runner, toHex } from "@conun/vm";
import { MAX_CHECKPOINT_BYTES, resumable } from "@conun/vm/internal";
import { expect } from "chai";
import { localRun } from "../../sdk/src/dispute/recompute.ts";
import type { JobMaterial } from "../../sdk/src/dispute/source.ts";
import { say } from "./dispute/hand.ts";
import { forProofs } from "./dispute/stage.ts";
import type { Story } from "./dispute/story.ts";
import type { Market } from "./market.ts";
import { mixer, mixerInput } from "./programs.ts";
import { relayOf } from "./relay.ts";
import { until } from "./until.ts";

export const PROGRAM = resumable(mixer);
export const FEE = con("0.01");
export const JOB = {
  resolver: "proofs",
  auditRate: 0,
  budget: con("1"),
  price: { taskFee: FEE, stepPrice: 0n },
  limits: { steps: 2n ** 27n, memoryBytes: 2 ** 17, outputBytes: 2 ** 20 },
  bond: con("2"),
  batchSize: 1,
  timeouts: { verify: 1 },
} as const satisfies JobOptions;
export const BUDGET = con("5");

function runHere(program: Uint8Array, stdin: Uint8Array) {
  const limits = { steps: 2n ** 39n, pages: 2, outputBytes: 64 };
  return new Runner().run(compileProgram(pin(program).module), inputRegion({ stdin }), limits);
}

/** Turns of the mixer that take a little less than one segment, which keeps a reserve of steps. */
export const TURNS = Number((900_000n * JOB.limits.steps) / runHere(PROGRAM, mixerInput(1_000_000, 1)).steps);

let value = 0;
/** An input that takes about so many segments. No two tasks share checkpoints. */
export const inputOf = (segments: number): Uint8Array => mixerInput(Math.ceil(segments * TURNS), ++value);

/** In the shape that the plan gives to long tasks, which buy no audits for a confidence. Workers that are driven by hand bring no receipts. */
export const LONG = {
  ...JOB,
  keeper: false,
  checkedBy: "requester",
  limits: { ...JOB.limits, outputBytes: MAX_CHECKPOINT_BYTES },
} as const;

type Computed = Awaited<ReturnType<ReturnType<typeof localRun>>>;

export const endAtOnce = (result: Computed): Computed => ({ ...result, code: 0, output: new Uint8Array(8) });

export const flipBit = (result: Computed): Computed => ({
  ...result,
  output: result.output.map((byte, at) => (at === 200 ? byte ^ 1 : byte)),
});

/** The true result of a job's only task, changed. */
export async function forged(job: Job, change: (result: Computed) => Computed) {
  const [input] = await (await job.inputs()).tasks(0, 1);
  if (input === undefined) throw new Error("the job has no task");
  const result = change(await localRun()({ spec: job.spec, program: PROGRAM } as JobMaterial, input, {}));
  return say(leavesOf({ firstTask: 0, results: [result] }).map((leaf) => ({ result, leaf }) as unknown as Story));
}

export async function followed(run: LongRun, options: Parameters<LongRun["follow"]>[0] = {}): Promise<LongRunState> {
  let last: LongRunState | undefined;
  for await (const state of run.follow(options)) last = state;
  return last as LongRunState;
}

export async function expectResults(run: LongRun, inputs: readonly Uint8Array[]): Promise<void> {
  for (const [task, input] of inputs.entries()) {
    const result = await run.result(task);
    expect(result).to.include({ index: task, kind: "halted", code: 0, final: true });
    expect(result && toHex(result.output)).to.equal(toHex(runHere(mixer, input).output));
  }
}

/** Expects that the requester has lost exactly what the jobs have paid, and that the run's account is left with dust. */
export async function expectRefunded(owner: Conun, run: LongRun, before: bigint): Promise<void> {
  const { provider } = owner.client;
  await until("the gas is back", async () => (await provider.getBalance(run.account)) < 10n ** 15n);
  const posted = [run.job.id];
  for await (const { jobId } of owner.jobs({ requester: run.account })) posted.push(jobId);
  let spent = 0n;
  for (const jobId of posted) {
    expect(await getJob(owner.client, { jobId })).to.include({ free: 0n, reserved: 0n });
    spent += (await (await owner.attach(jobId)).state()).spent;
  }
  expect([await owner.balance(run.account), await owner.balance()]).to.deep.equal([0n, before - spent]);
}

export const when = (run: LongRun, what: string, holds: (state: LongRunState) => boolean): Promise<LongRunState> =>
  until(what, () => run.state().then((state) => holds(state) && state));

/** Starts a storage service with a relay and a worker, and connects a requester that uses this service. */
export async function withRelay(market: Market) {
  const relay = relayOf(market);
  market.defer(() => relay.stop());
  const [[worker]] = await Promise.all([market.staff(forProofs("ada")), relay.start()]);
  return { relay, worker, conun: await market.requester(con("1000"), relay.url) };
}
