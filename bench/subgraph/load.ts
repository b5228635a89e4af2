import { setTimeout as sleep } from "node:timers/promises";
import { encodeJobManifest, httpStorage } from "@conun/sdk/storage";
import { CON, endow, enlist, type Stage } from "../../test/contracts/lib/stage.ts";
import { Job, type Worker } from "../gas/jobs.ts";

const WORKERS = 4;
const STAKE_UNITS = 100_000_000_000n; // 100,000 CON each
/** Batches of one transaction: as many as a worker claims at once. */
const TOGETHER = 16;

/** How much there is to index. */
export interface Load {
  readonly jobs: number;
  /** Batches of each job. */
  readonly batches: number;
  /** Batches a second, at most. */
  readonly rate: number;
  /** Address of the storage that has the jobs' manifests. */
  readonly storage: string;
  readonly signal: AbortSignal;
}

/** Posts jobs of several requesters and has all their batches claimed, answered and paid; returns the jobs' ids. */
export async function runLoad(stage: Stage, load: Load): Promise<readonly string[]> {
  const [, requester, stranger, ...owners] = stage.chain.accounts as [string, string, string, ...string[]];
  await endow(stage, requester, 1_000_000n * CON);
  const workers: Worker[] = [];
  for (const account of owners.slice(0, WORKERS)) {
    await endow(stage, account, 200_000n * CON);
    workers.push({ account, allotments: { votes: await enlist(stage, account, STAKE_UNITS), proofs: 0n } });
  }
  const ids: string[] = [];
  const started = performance.now();
  for (let number = 0; number < load.jobs; number++) {
    load.signal.throwIfAborted();
    const worker = workers[number % WORKERS] as Worker;
    const values = { taskCount: BigInt(load.batches), budget: 2n * BigInt(load.batches) * CON };
    const hint = await publish(load.storage, number);
    const { job } = await Job.post(stage, requester, values, hint);
    for (let first = 0; first < load.batches; first += TOGETHER) {
      const count = Math.min(TOGETHER, load.batches - first);
      const works = Array.from({ length: count }, (_, i) => job.work(worker, first + i, 0));
      await job.claimAndCommit(worker, works);
      await job.reveal(worker, works);
      const all = works.map(({ batch }) => batch);
      await job.settle(stranger, all, true);
      const due = (1000 * (number * load.batches + first + count)) / load.rate;
      await sleep(Math.max(0, started + due - performance.now()), undefined, { signal: load.signal });
    }
    ids.push(job.id);
  }
  return ids;
}

/** Stores the manifest of a job; returns its hint. */
async function publish(storage: string, number: number): Promise<string> {
  const file = { cid: "bafkreigh2akiscaildcqabsyg3dfr6chu3fgpregiymsck7e7aqa4s52zy", size: 1000 };
  const manifest = encodeJobManifest({
    name: `Job ${number}`,
    description: "",
    program: file,
    inputs: file,
    outputs: { mediaType: "text/plain" },
  });
  const { cid } = await httpStorage({ url: storage }).put(manifest);
  return `${cid} ${storage}`;
}
