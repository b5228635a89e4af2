import { setTimeout as sleep } from "node:timers/promises";
import { batchCount, con, getJobState, getTerms, type JobId, type JobState } from "@conun/sdk";
import { isHeld } from "@conun/sdk/protocol";
import { expect } from "chai";
import * as fc from "fast-check";
import { pino } from "pino";
import { worstCaseOf } from "../../../sdk/src/requester/plan/cost.ts";
import { createWorker } from "../../src/node.ts";
import type { Worker, WorkerModules } from "../../src/worker.ts";
import { primesUpTo, Stage } from "./stage.ts";

/** What a worker is like. All but the first of a market may be anything. */
type Nature = "honest" | "liar" | "quitter";

/** Milliseconds in which a batch that nobody holds has to be somebody's next, or looked at again. */
const SOON_MS = 300_000;
const WORKERS = 5;
/** Seconds that a job may take. */
const PATIENCE = 240;
/** Paid by the step alone: what a batch holds of the budget is many times what it costs. */
export const CHEAP = {
  ...{ taskFee: 0n, minStepPrice: 1_000_000n, maxStepPrice: 1_000_000n, challengeWindow: 4, commitTimeout: 60 },
  limits: { steps: 200_000n, pages: 64n, outputBytes: 1024n },
};
/** Generated jobs in one file. */
const RUNS = 5;

/** How a worker computes; a task takes so many seconds longer than the program does. */
function modulesOf(nature: Nature, seconds: number): WorkerModules {
  return {
    execute: (honest) => async (task, signal) => {
      if (seconds > 0) await sleep(seconds * 1_000, undefined, { signal });
      if (nature === "quitter" && Number(task.index) % 3 === 1) throw new Error("this machine has had enough");
      const outcome = await honest(task, signal);
      return nature === "liar" ? { ...outcome, output: new TextEncoder().encode("0\n") } : outcome;
    },
  };
}

const shapes = fc.record({
  tasks: fc.oneof(fc.integer({ min: 1, max: 12 }), fc.integer({ min: 13, max: 300 })),
  batches: fc.integer({ min: 1, max: 40 }),
  /** Of all tasks together, on one core. */
  seconds: fc.constantFrom(0, 10, 60),
  /** Batches that the budget holds at once. */
  held: fc.oneof(fc.constant(1), fc.integer({ min: 2, max: 40 })),
  natures: fc.array(fc.constantFrom<Nature>("honest", "liar", "quitter"), { maxLength: WORKERS - 1 }),
});

/** Adds a market with staked operators to the suite around the call. */
export function staffedMarket() {
  let stage: Stage;
  const lines: string[] = [];

  before(async () => {
    stage = await Stage.open();
    for (let n = 0; n < WORKERS; n++) await stage.staff(2 * n + 1, 2 * n + 2, con("1"), con("1000"));
  });
  after(() => stage?.close());

  async function hire(n: number, nature: Nature, seconds: number): Promise<Worker> {
    const log = pino({ level: "info" }, { write: (line: string) => void lines.push(`${n} ${nature}: ${line}`) });
    const worker = await createWorker(
      {
        ...{ operator: stage.wallet(2 * n + 2), rpc: stage.node.url, deployment: stage.deployment, log },
        ...{ dataDir: stage.folder(), lockDir: stage.folder(), config: { work: { cores: 1 } } },
      },
      modulesOf(nature, seconds),
    );
    await worker.start();
    return worker;
  }

  async function worstCaseOfBatch(size: number): Promise<bigint> {
    const { requesterFee: fee } = await getTerms(stage.requester);
    const cost = { taskFee: 0n, stepPrice: CHEAP.maxStepPrice, replicas: 1, maxReplicas: 1, fee };
    return worstCaseOf(BigInt(size), CHEAP.limits.steps, cost);
  }

  return { opened: () => stage, lines, hire, worstCaseOfBatch };
}

/** Batches that have not ended and that nobody holds. */
const free = ({ spec, batches }: JobState): bigint[] =>
  Array.from({ length: Number(batchCount(spec)) }, (_, i) => BigInt(i)).filter((index) => {
    const batch = batches.get(index);
    return batch === undefined || (batch.status === "open" && !batch.assignments.some(isHeld));
  });

/** Who will take each free batch, and in how many seconds; throws where nobody will. */
function takers(jobId: JobId, state: JobState, workers: readonly Worker[]): void {
  const outlooks = workers.map((worker) => worker.outlook(jobId));
  for (const batch of free(state)) {
    const said = outlooks.map((one) => one.get(batch));
    // A worker that has not heard of the job yet says nothing.
    if (said.some((one) => one === undefined || one.at <= Date.now() + SOON_MS)) continue;
    throw new Error(`nobody will take batch ${batch}: ${JSON.stringify(said)}`);
  }
}

/** Each part tries other jobs. */
export function describeJobShapes(part: number): void {
  describe(`every job ends, part ${part}`, function () {
    this.timeout(RUNS * (PATIENCE + 60) * 1_000);
    const { opened, lines, hire, worstCaseOfBatch } = staffedMarket();

    it("whatever its shape and whoever works on it; and each batch that nobody holds has somebody who will take it", async () => {
      const stage = opened();
      await fc.assert(
        fc.property(shapes, async ({ tasks, batches, seconds, held, natures }) => {
          lines.length = 0;
          const batchSize = Math.ceil(tasks / batches);
          const count = Math.ceil(tasks / batchSize);
          const inputs = primesUpTo(...Array.from({ length: tasks }, (_, i) => i));
          const changes = stage.provable({ ...CHEAP, batchSize });
          // Workers rightly refuse a batch that cannot be computed before its commit deadline.
          const taskSeconds = Math.min(seconds / tasks, CHEAP.commitTimeout / 2 / batchSize);
          const workers = await Promise.all(
            (["honest", ...natures] as const).map((nature, n) => hire(n, nature, taskSeconds)),
          );
          try {
            const each = await worstCaseOfBatch(batchSize);
            // Not so little that there are hundreds of rounds. Tasks take a twentieth of their steps at most.
            const atOnce = BigInt(Math.max(held, Math.ceil(count / 12)));
            const { jobId } = await stage.post({
              inputs,
              ...changes,
              budget: each * atOnce + (each * BigInt(count)) / 20n,
            });
            const end = Date.now() + PATIENCE * 1_000;
            for (;;) {
              const state = await getJobState(stage.requester, { jobId });
              const over = [...state.batches.values()].filter(
                ({ status }) => status !== "open" && status !== "revealed",
              );
              if (over.length === count) break;
              takers(jobId, state, workers);
              if (Date.now() > end) throw new Error(`${over.length} of ${count} batches have ended`);
              await sleep(1_000);
            }
          } catch (error) {
            const told = workers.map((worker) => JSON.stringify(worker.status().refusals));
            (error as Error).message += `\n${[...told, ...lines.slice(-30)].join("\n")}`;
            throw error;
          } finally {
            await Promise.all(workers.map((worker) => worker.stop()));
          }
        }),
        { numRuns: RUNS, seed: (fc.readConfigureGlobal().seed ?? 0) + part, endOnFailure: true },
      );
      expect(lines).to.not.be.empty;
    });
  });
}
