import { close, con, getAccount, getJobState, type Hex, type JobId, type JobState } from "@conun/sdk";
import { sendHeartbeat } from "@conun/sdk/internal/pools";
import { encodeExtension } from "@conun/sdk/protocol";
import { resumable } from "@conun/vm/internal";
import { expect } from "chai";
import { pino } from "pino";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import type { ConfigInput } from "../src/config/schema.ts";
import { createWorker } from "../src/node.ts";
import type { Task } from "../src/runtime/execute.ts";
import type { Worker, WorkerModules } from "../src/worker.ts";
import { gatedWorker } from "./lib/gated.ts";
import { PRIMES, primesUpTo, Stage } from "./lib/stage.ts";
import { until } from "./lib/wait.ts";

useSimulation();

const [SLOW, BACKUP] = [1, 3];
const BACKED_UP = { version: 2, extension: encodeExtension({ replaySpeed: 10n ** 9n, backupDelay: 1 }) };
/** Counting primes up to this takes more steps than a worker runs to judge a job. */
const LONG = 100_000_000;

describe("workers with long batches", function () {
  this.timeout(180_000);
  let stage: Stage;
  const workers: Worker[] = [];
  /** How far the clock of the storage service is ahead. */
  let skippedMs = 0;
  const lines: string[] = [];

  before(async () => {
    stage = await Stage.open({ answerFloor: 300, gameFloor: 600 }, {}, { now: () => Date.now() + skippedMs });
    for (const owner of [SLOW, BACKUP]) await stage.staff(owner, owner + 1, 0n, con("1000"));
  });
  afterEach(async function () {
    const failed = this.currentTest?.err;
    if (failed !== undefined) failed.message += `\n${lines.slice(-40).join("")}`;
    await Promise.all(workers.splice(0).map((worker) => worker.stop()));
  });
  after(() => stage?.close());

  async function hire(owner: number, work: ConfigInput["work"], execute: WorkerModules["execute"]): Promise<void> {
    const log = pino({ level: "info" }, { write: (line: string) => void lines.push(`${owner} ${line}`) });
    const place = { rpc: stage.node.url, deployment: stage.deployment, dataDir: stage.folder() };
    const options = { ...place, lockDir: stage.folder(), operator: stage.wallet(owner + 1), log, config: { work } };
    const worker = await createWorker(options, { execute });
    workers.push(worker);
    await worker.start();
  }

  /** Whole tasks end only once they are released. */
  function held() {
    const { promise, resolve: release } = Promise.withResolvers<void>();
    const tasks: Task[] = [];
    const execute: WorkerModules["execute"] = (honest) => async (task, signal) => {
      tasks.push(task);
      if (!task.spare) await promise;
      return honest(task, signal);
    };
    return { tasks, release, execute };
  }

  const count = (state: JobState, name: string) => state.timeline.filter((event) => event.name === name).length;
  const when = (jobId: JobId, name: string, times = 1) =>
    until(`${times} ${name}`, async () => {
      const state = await getJobState(stage.requester, { jobId });
      return count(state, name) >= times ? state : undefined;
    });
  const ownerOf = (owner: number) => stage.wallet(owner).address as Hex;

  it("claim a job of unknown duration after a slice, one batch for each free core", async () => {
    const { tasks, release, execute } = held();
    await hire(SLOW, { cores: 2, max_task_seconds: 30_000 }, execute);
    const limits = { steps: 2n ** 39n, pages: 2048n, outputBytes: 64n };
    const shape = stage.provable({ limits, commitTimeout: 200_000, ...BACKED_UP });
    const { jobId } = await stage.post({ inputs: primesUpTo(LONG, LONG + 1, LONG + 2), ...shape });
    await when(jobId, "BatchClaimed", 2);
    const isWaiting = () => workers[0]?.status().refusals.some(({ reason }) => reason === "waiting");
    await until(
      "both cores work",
      () => (tasks.filter(({ spare }) => !spare).length === 2 && isWaiting()) || undefined,
    );
    expect(count(await getJobState(stage.requester, { jobId }), "BatchClaimed")).to.equal(2);
    release();
    const { batches } = await when(jobId, "ResultRevealed", 3);
    const whole = tasks.filter(({ limits: { steps } }) => steps === limits.steps);
    expect(whole.map(({ index }) => index)).to.have.members([0n, 1n, 2n]);
    for (const { assignments } of batches.values()) expect(Number(assignments[0]?.totalSteps)).to.be.above(1e9);
  });

  it("time a resumable program by a slice once, for all its jobs", async () => {
    const { tasks, release, execute } = held();
    await hire(SLOW, { cores: 1 }, execute);
    const limits = { steps: 2n ** 35n, pages: 2048n, outputBytes: 2n ** 28n };
    const post = (commitTimeout: number, program = resumable(PRIMES)) =>
      stage.post({
        ...{ program, inputs: primesUpTo(LONG), batchSize: 1 },
        ...stage.provable({ limits, commitTimeout, ...BACKED_UP }),
      });
    const runsOf = (job: JobId) => tasks.filter(({ jobId }) => jobId === job);
    const wholeRunsOf = (job: JobId) => runsOf(job).filter((task) => task.limits.steps === limits.steps);

    const { jobId: first } = await post(20_000);
    await when(first, "BatchClaimed");
    expect(runsOf(first).filter(({ spare }) => spare)).to.not.be.empty;
    release();
    await when(first, "ResultRevealed");
    expect(wholeRunsOf(first)).to.have.length(1);

    const { jobId: next } = await post(20_000);
    await when(next, "ResultRevealed");
    expect(runsOf(next)).to.have.length(1);

    const { jobId: plain, spec } = await post(20_000, PRIMES);
    const isRefused = () => workers[0]?.status().refusals.some(({ reason }) => reason === "output-too-large");
    await until("a plain program gets no room for a checkpoint", () => isRefused() || undefined);
    expect(runsOf(plain)).to.be.empty;
    await close(stage.requester, { spec });
  });

  it("time a segment that is too long for them again by a slice, never by the whole task", async () => {
    const { tasks, release, execute } = held();
    release();
    await hire(SLOW, { cores: 1, max_segment_seconds: 20 }, execute);
    const limits = { steps: 2n ** 39n, pages: 2048n, outputBytes: 2n ** 28n };
    const shape = stage.provable({ limits, commitTimeout: 20_000, ...BACKED_UP });
    const inputs = primesUpTo(LONG, LONG);
    const { jobId, spec } = await stage.post({ program: resumable(PRIMES), inputs, batchSize: 1, ...shape });
    const ofJob = () => tasks.filter((task) => task.jobId === jobId);
    await until("it is timed again", () => ofJob().some(({ spare }) => !spare) || undefined);
    expect(workers[0]?.status().refusals.map(({ reason }) => reason)).to.include("task-too-long");
    expect(ofJob().filter((task) => task.limits.steps === limits.steps)).to.be.empty;
    expect(count(await getJobState(stage.requester, { jobId }), "BatchClaimed")).to.equal(0);
    await close(stage.requester, { spec });
  });

  it("compute an offline worker's batch at once, and take it over after the backup delay", async () => {
    const dying = await gatedWorker(stage, SLOW);
    workers.push(dying.worker);
    const extension = encodeExtension({ replaySpeed: 10n ** 9n, backupDelay: 1_000 });
    const shape = stage.provable({ batchSize: 2, commitTimeout: 3_000, version: 2, extension });
    const { jobId } = await stage.post({ inputs: primesUpTo(100, 200), ...shape });
    await when(jobId, "BatchClaimed");
    await dying.worker.stop();
    for (let beat = 0; beat < 5; beat++) {
      skippedMs += 15_000;
      await sendHeartbeat(stage.storage.url, stage.wallet(BACKUP + 1));
    }
    await stage.pass(75);
    const computed: bigint[] = [];
    await hire(BACKUP, { cores: 1 }, (honest) => (task, signal) => {
      return honest(task, signal).finally(() => task.jobId === jobId && computed.push(task.index));
    });
    await until("the backup is computed", () => computed.length === 2 || undefined);
    await stage.pass(1_000);
    const { batches } = await when(jobId, "ResultRevealed");
    expect(batches.get(0n)?.assignments[1]).to.include({ owner: ownerOf(BACKUP) });
    expect(computed).to.deep.equal([0n, 1n]);
  });

  it("take an overdue batch over; the displaced one loses nothing, and challenges a forged takeover", async () => {
    const { release, execute } = held();
    await hire(SLOW, { cores: 1, short_batch_seconds: 0 }, execute);
    const { stake } = await getAccount(stage.requester, { owner: ownerOf(SLOW) });
    const shape = stage.provable({ batchSize: 2, challengeWindow: 600, commitTimeout: 600, ...BACKED_UP });
    const { jobId } = await stage.post({ inputs: primesUpTo(100, 200), ...shape });
    await when(jobId, "BatchClaimed");
    await hire(BACKUP, { cores: 1 }, (honest) => async (task, signal) => {
      return { ...(await honest(task, signal)), output: Buffer.from("7\n") };
    });
    const { batches } = await when(jobId, "ResultRevealed");
    const [first, second] = batches.get(0n)?.assignments ?? [];
    expect(first).to.include({ owner: ownerOf(SLOW), status: "released", penaltyUnits: 0n });
    expect(second).to.include({ owner: ownerOf(BACKUP), status: "revealed" });
    release();
    await when(jobId, "ResultContested");
    expect((await getAccount(stage.requester, { owner: ownerOf(SLOW) })).stake).to.equal(stake);
  });
});
