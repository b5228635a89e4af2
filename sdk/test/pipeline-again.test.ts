import { inputRegion } from "@conun/vm";
import { taskSeed } from "@conun/vm/internal";
import { expect } from "chai";
import { failure } from "../src/errors/failure.ts";
import type { Job } from "../src/requester/job.ts";
import type { GoneOutputs } from "../src/requester/pipeline/again.ts";
import type { PipelineOptions, Requester } from "../src/requester/pipeline/options.ts";
import { pipelineJobs, runPipeline } from "../src/requester/pipeline/pipeline.ts";
import { toTask } from "../src/requester/plan/inputs.ts";
import type { TaskResult } from "../src/storage/codec/outputs-bundle.ts";
import { storageError } from "../src/storage/errors.ts";
import { httpStorage, type ServiceClient } from "../src/storage/http/http-storage.ts";
import { Bench } from "./storage/helpers.ts";
import { finishedJob } from "./support/finished-job.ts";

const bench = new Bench();
after(() => bench.clean());

/** What programs make of their input; one fails on an empty line. */
const PROGRAMS: Readonly<Record<string, (text: string) => string>> = {
  double: (text) => (text === "" ? "failed" : text + text),
  join: (text) => `<${text}>`,
};
const STEPS = [{ program: "double" }, { program: "join", group: 2 }];
const OWNER = `0x${"01".repeat(20)}`;
const INPUTS = ["a", "", "c", "d", "e", "f"];

/** A market in which each task costs 1 wei, and each job ties up twice that. */
class Market {
  readonly storage: ServiceClient;
  /** By their keys. */
  readonly jobs = new Map<string, Job>();
  /** What was run, job after job. */
  readonly ran: string[][] = [];
  /** Whether inputs are gone as well. */
  forgetsInputs = false;

  constructor(storage: ServiceClient) {
    this.storage = storage;
  }

  readonly requester: Requester = {
    withReposts: async (job: Job) => job,
    isSameWork: async () => true,
    client: {
      address: OWNER,
      deployment: { market: OWNER },
      provider: {
        getBlockNumber: async () => 9,
        getBlock: async () => ({ number: 9, hash: "0x", parentHash: "0x", timestamp: 10_000 }),
      },
    },
    load: async (program: string) => ({
      id: program,
      name: program,
      bytes: new Uint8Array(),
      traits: { isDeterministic: true },
    }),
    find: async (key: string) => this.jobs.get(key),
    estimate: async (_: unknown, inputs: Iterable<string>) => ({
      guarantee: {},
      tiedUp: 2n * BigInt((await listed(inputs)).length),
    }),
    map: async (program: { name: string }, inputs: Iterable<string>, options: { key: string; budget: bigint }) =>
      this.jobs.get(options.key) ?? this.#post(program.name, await listed(inputs), options),
  } as never;

  async #post(program: string, texts: string[], { key, budget }: { key: string; budget: bigint }): Promise<Job> {
    if (budget < BigInt(texts.length))
      throw failure("BUDGET_TOO_SMALL", "no", { details: { budget, suggestedBudget: 9n } });
    this.ran.push(texts);
    const job = await finishedJob(
      texts.map((text) => PROGRAMS[program]?.(text)),
      2,
      this.storage,
    );
    const spent = BigInt(texts.length);
    const progress = { done: true, tasks: texts.length, settled: texts.length, spent };
    const results: TaskResult[] = [];
    for await (const result of job.results()) results.push(result);
    const regions = texts.map((text, i) => ({
      region: inputRegion({ stdin: Buffer.from(text), args: [program], seed: taskSeed(i) }),
    }));
    const made = Object.assign(job, {
      id: key,
      client: this.requester.client,
      spec: { ...job.spec, programId: program, requester: OWNER, budget, limits: { ...job.spec.limits, pages: 1n } },
      settle: async () => ({ spent, refunded: budget - spent }),
      receipt: async () => ({ spent, funded: budget, refunded: budget - spent }),
      wait: async () => progress,
      async *progress() {
        yield progress;
      },
      explain: async () => ({ timeline: [{ time: 100 }] }),
      inputs: async () => {
        if (this.forgetsInputs) throw storageError("STORAGE_NOT_FOUND", "gone");
        return { tasks: async (from: number, to: number) => regions.slice(from, to) };
      },
      resultsOf: async (batch: bigint) => results.slice(2 * Number(batch), 2 * Number(batch) + 2),
    });
    this.jobs.set(key, made as never);
    return made as never;
  }

  run(options: Partial<PipelineOptions> = {}, steps: readonly { program: string }[] = STEPS) {
    const storages = { storage: this.storage, providers: [] };
    return runPipeline(this.requester, storages, () => INPUTS, steps, { budget: 100n, key: "k", ...options });
  }

  /** Lets the storage forget outputs of batches of a job. */
  async forget(job: Job | undefined, ...batches: readonly bigint[]): Promise<void> {
    for (const event of (await job?.state())?.timeline ?? []) {
      if (event.name !== "ResultRevealed" || !batches.includes(event.batch)) continue;
      const cid = event.hint.split(" ")[0] as string;
      await this.storage.unpin(cid);
      while (await this.storage.has(cid)) await new Promise((resolve) => setTimeout(resolve, 50));
    }
  }
}

async function listed(inputs: Iterable<unknown> | AsyncIterable<unknown>): Promise<string[]> {
  const texts: string[] = [];
  for await (const input of inputs) {
    const task = toTask(input as string);
    texts.push(Buffer.from((typeof task === "function" ? await task() : task).stdin).toString());
  }
  return texts;
}

describe("a pipeline that goes on after a long time", function () {
  this.timeout(30_000);
  let market: Market;
  let asked: Omit<GoneOutputs, "job">[];
  const onGone = ({ job: _, ...gone }: GoneOutputs): void => {
    asked.push(gone);
  };
  /** The first step is over, and outputs of two of its three batches are gone. */
  beforeEach(async () => {
    const { url } = await bench.service({ retention: { unpinnedSeconds: 1 }, collectEvery: 100 });
    market = new Market(httpStorage({ url }));
    asked = [];
    const [stage] = await market.run({}, STEPS.slice(0, 1));
    await market.forget(stage?.job, 0n, 2n);
    market.ran.length = 0;
  });
  const joined = ["cc" + "dd", "ee" + "ff"];

  it("runs those tasks again whose outputs are gone and needed, once, and says so before", async () => {
    const stages = await market.run({ onGone });
    expect(asked).to.deep.equal([{ step: 0, tasks: 4, paid: 4n }]);
    expect(market.ran).to.deep.equal([["a", "", "e", "f"], joined]);
    expect(stages.map(({ spent, leftOut }) => [spent, leftOut])).to.deep.equal([
      [10n, 0],
      [2n, 2],
    ]);
    const jobs = await pipelineJobs(market.requester, STEPS, { key: "k" });
    expect(jobs.map(({ length }) => length)).to.deep.equal([2, 1]);
    await market.forget(stages[0]?.job, 0n, 1n, 2n);
    const again = await market.run({ onGone });
    expect([market.ran.length, asked.length], "nobody needs them any more").to.deep.equal([2, 1]);
    expect(again.map(({ spent }) => spent)).to.deep.equal([10n, 2n]);
  });

  it("pays nothing twice where it was killed before they were back", async () => {
    const { storage } = market;
    const put = storage.put.bind(storage);
    let stored = 0;
    // The job that runs them again stores two bundles, then the first one comes back, and the next one does not.
    storage.put = async (...content) => {
      if (++stored > 3) throw new Error("killed");
      return put(...content);
    };
    expect(await market.run({ onGone }).catch(({ message }) => message)).to.equal("killed");
    storage.put = put;
    const stages = await market.run({ onGone });
    expect(market.ran).to.deep.equal([["a", "", "e", "f"], joined]);
    expect([asked.length, stages[0]?.spent]).to.deep.equal([1, 10n]);
  });

  it("takes what the requester has saved, as far as it is what the chain has accepted", async () => {
    const saved: PipelineOptions["saved"] = async (_, step, task) => {
      const text = `${INPUTS[task]}${INPUTS[task]}`;
      const output = new TextEncoder().encode(task === 0 ? "a lie" : text);
      return step === 0 ? { kind: "halted", code: 0, steps: 7n, output } : undefined;
    };
    await market.run({ onGone, saved });
    expect(asked).to.deep.equal([{ step: 0, tasks: 2, paid: 2n }]);
    expect(market.ran).to.deep.equal([["a", ""], joined]);
  });

  it("has the outputs that no step reads as well, and runs nothing again that nobody agreed to", async () => {
    const [, last] = await market.run({ onGone });
    await market.forget(last?.job, 0n);
    market.ran.length = 0;
    await market.run();
    expect(market.ran).to.deep.equal([]);
    await market.run({ onGone });
    expect(market.ran).to.deep.equal([joined]);
    expect(asked.at(-1)).to.deep.equal({ step: 1, tasks: 2, paid: 2n });
  });

  it("reads inputs anew that are gone as well, and for it outputs of the step before", async () => {
    const steps = [...STEPS, { program: "join", group: 2 }];
    const [first, second] = await market.run({ onGone }, steps.slice(0, 2));
    await market.forget(first?.job, 1n);
    await market.forget(second?.job, 0n);
    market.forgetsInputs = true;
    market.ran.length = 0;
    await market.run({ onGone }, steps);
    expect(market.ran).to.deep.equal([["c", "d"], joined, [`<${joined[0]}><${joined[1]}>`]]);
  });

  it("says what to do where the budget does not hold that; other steps go on", async () => {
    const steps = [...STEPS, { program: "join", from: [] }];
    const over: number[] = [];
    const onStage = (step: number) => over.push(step);
    const error = await market.run({ onGone, onStage, budget: 15n }, steps).catch((thrown) => thrown);
    expect(error).to.include({ code: "PIPELINE_STOPPED" });
    expect(error.message).to.match(
      /outputs of 4 tasks of job .* are gone from storage, and what is left of the budget/,
    );
    expect(error.hint).to.match(/^Give the pipeline 0\.0+\d CON more, and run it again/);
    expect(over).to.deep.equal([0, 2]);
  });
});
