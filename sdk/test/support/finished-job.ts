import { ZeroHash } from "ethers";
import type { Job } from "../../src/requester/job.ts";
import type { TaskResult } from "../../src/storage/codec/outputs-bundle.ts";
import { publishOutputs } from "../../src/storage/publish/objects.ts";
import type { Storage } from "../../src/storage/storage.ts";

/** What a task printed, or how it ended. */
export type Outcome = string | "failed" | undefined;

/** A finished job with one outcome for each task; those of whole batches may be missing. */
export async function finishedJob(outcomes: readonly Outcome[], batchSize: number, storage: Storage): Promise<Job> {
  const spec = {
    taskCount: BigInt(outcomes.length),
    batchSize,
    limits: { outputBytes: 1_000_000n },
    maxStepPrice: 0n,
    extension: ZeroHash,
  };
  const batches = new Map();
  const timeline: object[] = [];
  const told: object[] = [];
  for (let firstTask = 0, batch = 0n; firstTask < outcomes.length; firstTask += batchSize, batch++) {
    const own = outcomes.slice(firstTask, firstTask + batchSize);
    const place = { batch, firstTask: BigInt(firstTask), count: own.length, assignments: [] };
    if (own.includes(undefined)) {
      batches.set(batch, { ...place, status: "refunded" });
      continue;
    }
    const results = own.map((text = ""): TaskResult => {
      const output = new TextEncoder().encode(text);
      return { kind: "halted", code: text === "failed" ? 1 : 0, steps: 7n, output };
    });
    const { resultRoot, hint } = await publishOutputs({ firstTask, results }, storage);
    told.push(...results.map((result, i) => ({ ...result, index: firstTask + i, batch, root: resultRoot })));
    batches.set(batch, { ...place, status: "settled", resultRoot, paid: BigInt(own.length) });
    timeline.push({ name: "ResultRevealed", batch, slot: 0, turn: 0, resultRoot, hint });
  }
  return {
    id: "0x01",
    spec,
    wait: async () => undefined,
    guarantee: async () => ({ kind: "fraud-proof" }),
    longRun: async () => undefined,
    state: async () => ({ spec, batches, timeline, spent: 0n, postedBlock: 10 }),
    async *results() {
      yield* told;
    },
  } as unknown as Job;
}
