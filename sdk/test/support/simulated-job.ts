import { pin, resultTree, TrapReason, toHex } from "@conun/vm";
import { mixer } from "../../../test/lib/programs.ts";
import { sleep } from "../../src/abort.ts";
import { pinnedOf } from "../../src/dispute/programs.ts";
import { leafOf } from "../../src/dispute/recompute.ts";
import { isDrawn } from "../../src/protocol/audits.ts";
import { reduceBatch, untouched } from "../../src/protocol/batch.ts";
import { encodeExtension } from "../../src/protocol/index.ts";
import { encodeNodeLabel, pseudonymOf } from "../../src/protocol/node-label.ts";
import { readResults } from "../../src/requester/results/read.ts";
import { fetchWithoutOutputs } from "../../src/requester/track/fetch-leaves.ts";
import { withNodes } from "../../src/requester/track/nodes.ts";
import { taskResults } from "../../src/requester/track/outputs.ts";
import { progressOf } from "../../src/requester/track/progress.ts";
import { encodeOutputsBundle } from "../../src/storage/codec/outputs-bundle.ts";
import { outputsHead } from "../../src/storage/outputs/head.ts";

const ANY_CID = "bafkreihdwdcefgh4dqkjv67uzcmw7ojee6xedzdetojuzjevtenxquvyku";
export const SPEED = 3_000_000_000n;
const PROGRAM_ID = pin(mixer).id;
const SEED = `0x${"5e".repeat(32)}`;
const JOB_ID = `0x${"01".repeat(32)}`;
const now = () => performance.now() / 1000;

export const ownerOf = (worker: number) => `0x${(worker + 1).toString(16).padStart(40, "0")}` as const;

/**
 * A job on a fake clock, for sizes and durations that a real chain cannot give a test. Its state is made by the market's own
 * reducer, and a task waits for its duration.
 */
export class SimulatedJob {
  readonly spec;
  /** Local runs: the task, and when it began and ended. */
  readonly runs = [];
  /** What was handed out, reported and confirmed, each with its time. */
  readonly results = [];
  readonly wrong = [];
  readonly confirmed = [];
  /** When each batch was revealed. */
  readonly revealedAt = new Map();
  progress;
  completeAt;
  isClosed = false;
  /** Whether outputs are fetched, or only their leaves, as for checkpoints and the stages of a pipeline. */
  readsOutputs = true;
  /** The name of the node that a worker gives for a task. */
  nodeOf = (_task) => undefined;
  /** Those who were found wrong outside the job. */
  suspects = { owners: [], nodes: new Set() };
  readonly #seconds;
  readonly #threads;
  readonly #batches = new Map();
  readonly #timeline = [];
  readonly #published = new Map();
  readonly #startedAt = now();
  readonly #stop = new AbortController();
  readonly #members;
  #reading;

  /** @param members The workers of a trusted lab. */
  constructor({ tasks, batchSize = 1, seconds = 20, threads = 8, members = undefined, auditShare = 0 }) {
    this.#members = members;
    this.#seconds = seconds;
    this.#threads = threads;
    this.spec = {
      ...{ version: 2, taskCount: BigInt(tasks), batchSize, programId: PROGRAM_ID, resolver: ownerOf(9999) },
      ...{ replicas: 1, maxReplicas: 1, challengeWindow: 12, postingDeadline: 2 ** 32 },
      ...{ taskFee: 0n, maxStepPrice: 0n, bond: 10n ** 18n, auditRate: Math.round(1e6 * auditShare) },
      limits: { steps: 2n ** 39n, pages: 1n, outputBytes: 100n },
      extension: encodeExtension({ replaySpeed: SPEED / 3n }),
    };
  }

  /** Seconds since it was made. */
  get time() {
    return now() - this.#startedAt;
  }

  truth(task) {
    return { kind: "halted", code: 0, steps: BigInt(this.#seconds) * SPEED, output: Buffer.from(`right ${task}`) };
  }

  /** The text of each task's last result. */
  get texts() {
    const texts = [];
    for (const result of this.results) texts[result.index] = result.text();
    return texts;
  }

  claim(batch, worker) {
    this.#add({ name: "BatchClaimed", batch, owner: ownerOf(worker), deadline: 2 ** 32, stepPrice: 1n });
  }

  /**
   * @param forge Changes a task's result.
   * @param extraSteps Billed on top of those of the results.
   */
  reveal(batch, forge = (result, _task) => result, extraSteps = 0n) {
    const { results, resultRoot } = this.#compute(batch, forge);
    this.#published.set(resultRoot, results);
    this.#add({ name: "ResultCommitted", batch, commitment: SEED });
    const totalSteps = results.reduce((sum, { steps }) => sum + steps, extraSteps);
    this.#add({ name: "ResultRevealed", batch, resultRoot, totalSteps, hint: this.#hintOf(batch) });
    this.revealedAt.set(batch, this.time);
  }

  isDrawn(batch) {
    return isDrawn(SEED, JOB_ID, BigInt(batch), this.spec.auditRate);
  }

  /**
   * An auditor computes a claimed batch too, and both commit.
   *
   * @returns Functions that reveal the worker's result and the auditor's.
   */
  audit(batch, auditor, forge = (result, _task) => result, forgeAudit = (result, _task) => result) {
    this.#add({ name: "ResultCommitted", batch, commitment: SEED });
    this.#add({ name: "AuditOpened", batch, slots: 2 });
    this.#add({ name: "BatchClaimed", batch, slot: 1, owner: ownerOf(auditor), deadline: 2 ** 32, stepPrice: 1n });
    this.#add({ name: "ResultCommitted", batch, slot: 1, commitment: SEED });
    return [forge, forgeAudit].map((change, slot) => () => {
      const { results, resultRoot } = this.#compute(batch, change);
      this.#published.set(resultRoot, results);
      const totalSteps = results.reduce((sum, { steps }) => sum + steps, 0n);
      this.#add({ name: "ResultRevealed", batch, slot, resultRoot, totalSteps, hint: "" });
    });
  }

  /** A second worker reveals the same root as the first, and bills more steps for it. */
  overbillAudit(batch, worker) {
    const [{ resultRoot, totalSteps }] = this.#batches.get(BigInt(batch)).assignments;
    this.#add({ name: "BatchClaimed", batch, slot: 1, owner: ownerOf(worker), deadline: 2 ** 32, stepPrice: 1n });
    this.#add({ name: "ResultCommitted", batch, slot: 1 });
    this.#add({ name: "ResultRevealed", batch, slot: 1, resultRoot, totalSteps: totalSteps + 1n, hint: "" });
  }

  settle(batch) {
    const [{ resultRoot, totalSteps }] = this.#batches.get(BigInt(batch)).assignments;
    this.#add({ name: "BatchSettled", batch, resultRoot, totalSteps, paid: 0n });
  }

  /** Stops serving all outputs that were revealed so far. */
  withhold() {
    this.#published.clear();
  }

  /** Reveals a result that another party refutes at once. */
  refute(batch, forge = (result, _task) => ({ ...result, code: 1 })) {
    this.reveal(batch, forge);
    this.#add({ name: "AssignmentRefuted", batch });
  }

  /** Has workers take the batches in the given order, each thread one after another. */
  work({ workers, threads = 1, order = undefined, forge = (result, _task, _worker) => result }) {
    const batches = (order ?? [...Array(Math.ceil(Number(this.spec.taskCount) / this.spec.batchSize)).keys()]).values();
    const thread = async (worker) => {
      for (const batch of batches) {
        this.claim(batch, worker);
        await sleep(1000 * (this.#seconds * this.spec.batchSize + 2), this.#stop.signal);
        this.reveal(batch, (result, task) => forge(result, task, worker));
      }
    };
    for (let at = 0; at < workers * threads; at++) thread(at % workers).catch(() => undefined);
  }

  /** Begins to read its results as soon as they are revealed. */
  async read(check = {}) {
    await pinnedOf(mixer, this.spec);
    const inputs = { tasks: async (index) => [{ index, region: Buffer.from(`${index}`) }] };
    const job = {
      ...{ id: "0x01", spec: this.spec, looks: (signal) => this.#looks(signal) },
      lab: this.#members && {
        members: new Set(this.#members.map(ownerOf)),
      },
      source: { job: async () => ({ spec: this.spec, program: mixer, inputs }) },
      runtime: { threads: this.#threads, run: (task) => this.#run(task) },
      suspects: async () => this.suspects,
      fetch: async (candidate, _hints, signal) => withNodes(candidate, await this.#fetch(candidate, signal)),
    };
    const hooks = {
      onWrong: (wrong) => this.wrong.push(...wrong.map((one) => ({ ...one, at: this.time }))),
      onConfirmed: (tasks) => this.confirmed.push(...tasks),
      onProgress: (progress) => {
        this.progress = progress;
        this.completeAt = progress.isComplete ? (this.completeAt ?? this.time) : undefined;
      },
    };
    const { signal } = this.#stop;
    const collect = async () => {
      const results = readResults(job, { final: false, check: { ...hooks, ...check }, timeout: undefined, signal });
      for await (const result of results) this.results.push({ ...result, at: this.time });
    };
    this.#reading = collect().catch((error) => error);
  }

  /** Throws what reading has thrown. */
  async stop() {
    this.#stop.abort("stopped");
    const error = await this.#reading;
    if (error !== "stopped" && !(this.isClosed && error === undefined)) throw error;
  }

  async #fetch(candidate, signal) {
    const results = this.#published.get(candidate.root);
    if (this.readsOutputs) return taskResults(candidate, results);
    const bundle = encodeOutputsBundle({ firstTask: Number(candidate.batch.firstTask), results });
    return fetchWithoutOutputs(candidate, [ANY_CID], { describeOutputs: () => outputsHead(bundle) }, signal);
  }

  #hintOf(batch) {
    const { firstTask, count } = untouched(this.spec, BigInt(batch));
    const names = Array.from({ length: count }, (_, at) => this.nodeOf(Number(firstTask) + at));
    const nodes = names.map((name) => (name === undefined ? name : pseudonymOf(`${name}`, "0x01")));
    return encodeNodeLabel(nodes, "shared") ?? "";
  }

  #compute(batch, forge) {
    const { firstTask, count } = untouched(this.spec, BigInt(batch));
    const tasks = Array.from({ length: count }, (_, at) => Number(firstTask) + at);
    const results = tasks.map((task) => forge(this.truth(task), task));
    return { results, resultRoot: toHex(resultTree(results.map((one, at) => leafOf(tasks[at], one))).root) };
  }

  async #run({ region, limits, signal }) {
    const run = { task: Number(Buffer.from(region).toString()), from: this.time, to: undefined };
    const busy = this.runs.filter((one) => one.to === undefined && !one.signal.aborted);
    if (busy.length >= this.#threads) throw new Error("more runs than threads");
    this.runs.push(Object.assign(run, { signal }));
    const truth = this.truth(run.task);
    const cut = { kind: "trapped", code: TrapReason.outOfSteps, steps: limits.steps, output: new Uint8Array(0) };
    const result = truth.steps <= limits.steps ? truth : cut;
    await sleep(Number((1000n * result.steps) / SPEED), signal);
    run.to = this.time;
    return result;
  }

  async *#looks(signal) {
    for (; ; await sleep(1000, signal)) {
      const state = {
        jobId: JOB_ID,
        spec: this.spec,
        closed: this.isClosed,
        batches: new Map(this.#batches),
        timeline: [...this.#timeline],
      };
      yield { state, progress: progressOf(state, 0) };
    }
  }

  #add({ batch: number, ...fields }) {
    const batch = BigInt(number);
    const event = { batch, slot: 0, turn: 0, log: { blockHash: SEED }, ...fields };
    this.#timeline.push(event);
    this.#batches.set(batch, reduceBatch(this.spec, this.#batches.get(batch) ?? untouched(this.spec, batch), event));
  }
}
