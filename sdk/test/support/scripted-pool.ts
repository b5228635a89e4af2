import { assignmentId, commitment, parseInputRegion, toHex } from "@conun/vm";
import { sleep } from "../../src/abort.ts";
import {
  claim,
  claimAndCommit,
  createPool,
  getWorstCase,
  release,
  reveal,
  settle,
  setWorkerProfile,
} from "../../src/index.ts";
import { accountKeyOf, isPrivate, PrivateJob } from "../../src/private/index.ts";
import { encodeContainerProgram } from "../../src/runtimes/index.ts";
import { publishOutputs, publishProgram } from "../../src/storage/publish/objects.ts";
import type { Bench } from "./bench.ts";

export const CAPACITY = {
  platform: "linux/amd64",
  threads: 4,
  memory: 8 * 2 ** 30,
  disk: 2 ** 40,
  inputs: 2 ** 40,
  gpus: [],
};

export const printed = (text, seconds = 1) => ({
  kind: "halted",
  code: 0,
  steps: BigInt(seconds * 1e6),
  output: new TextEncoder().encode(text),
});

/** A container program whose image no member opens. */
export async function containerProgram(bench: Bench, resources = {}, key?: string) {
  const { cid, size } = await publishProgram(new TextEncoder().encode("{}"), bench.storage.storage);
  const config = { mediaType: "config", digest: `sha256:${"0".repeat(64)}`, size, stored: { cid, size }, key };
  const bytes = encodeContainerProgram({
    ...{ platform: "linux/amd64", config, layers: [], command: ["run"] },
    ...{ environment: {}, threads: 1, processes: 64, diskBytes: 2 ** 20, gpus: 0, gpuMemoryBytes: 0, ...resources },
  });
  return { bytes, name: "run" };
}

/** Workers with stake and a profile that offers containers and private jobs. */
export async function members(bench: Bench, count: number) {
  const all = [];
  for (let i = 0; i < count; i++) {
    const worker = await bench.worker(2 + i);
    const profile = { containers: CAPACITY, publicKey: (await accountKeyOf(worker.operator)).publicKey };
    await setWorkerProfile(worker.operator, { profile });
    all.push({ owner: worker.owner, operator: worker.operator, allotmentId: worker.allotmentId, profile });
  }
  return all;
}

let pools = 0;

/**
 * A new pool whose members answer its jobs on chain, taking turns by batch.
 *
 * @param scripts For each member `run(stdin, job, replay)`, `joins(job)` if it leaves some jobs alone, `intrudes(job)` if it takes
 * all of a job that excludes it, `garbles(task, job)` if it does not encrypt a result, and `surcharge` if it adds steps to a batch's bill.
 * `stalls(job)` is "waiting", "claimed", "released" or "committed" where it gets no further; after a claim, `onStalled()` is called.
 * With `pauseMs` after each batch, members serve a job's checks while it runs.
 */
export async function scriptedPool(bench: Bench, conun, workers, scripts) {
  const all = scripts.map((script, at) => ({ ...script, worker: workers[at], owner: workers[at].owner.address }));
  const { pool } = await createPool(conun.client, { name: `p${++pools}`, members: all.map(({ owner }) => owner) });
  const stopped = new AbortController();
  /** The jobs that were seen, with their manifests. */
  const jobs = [];

  const revealed = [];

  /** The requester may have been faster. */
  async function settleAll() {
    if (revealed.length > 0) await bench.pass(5);
    for (const [operator, batches] of revealed.splice(0)) await settle(operator, batches).catch(() => undefined);
  }

  async function answer(member, job, batches, inputs) {
    const { operator, allotmentId } = member.worker;
    const { id: jobId, spec } = job;
    const stall = member.stalls?.(job);
    if (stall === "waiting") return;
    if (stall === "claimed" || stall === "released") {
      await claim(operator, { spec, claims: batches.map((batch) => ({ batch, slot: 0 })) });
      for (const batch of stall === "released" ? batches : []) await release(operator, { spec, batch, slot: 0 });
      return member.onStalled?.();
    }
    const opened = isPrivate(spec) && (await PrivateJob.open(operator, spec, job));
    const [claims, openings] = [[], []];
    for (const batch of batches) {
      const firstTask = Number(batch) * spec.batchSize;
      const tasks = await inputs.tasks(firstTask, Math.min(Number(spec.taskCount), firstTask + spec.batchSize));
      const results = [];
      for (const { index, region } of tasks) {
        const result = await member.run(new TextDecoder().decode(parseInputRegion(region).stdin), job, () =>
          job.replay(index),
        );
        results.push(opened && !member.garbles?.(index, job) ? await opened.encryptResult(index, result) : result);
      }
      const { hint, resultRoot, totalSteps } = await publishOutputs({ firstTask, results }, bench.storage.storage);
      const place = { batch, slot: 0, turn: 0 };
      const opening = {
        resultRoot,
        totalSteps: totalSteps + (member.surcharge ?? 0n),
        salt: toHex(crypto.getRandomValues(new Uint8Array(32))),
      };
      const id = assignmentId({ chainId: operator.chainId, market: operator.deployment.market, jobId, ...place });
      const allotment = `0x${allotmentId.toString(16).padStart(64, "0")}`;
      claims.push({ ...place, commitment: commitment({ assignmentId: id, allotmentId: allotment, ...opening }) });
      openings.push({ batch, slot: 0, ...opening, hint });
    }
    await claimAndCommit(operator, { spec, claims });
    if (stall === "committed") return member.onStalled();
    await reveal(operator, { jobId, openings });
    revealed.push([operator, { spec, batches }]);
  }

  async function serve({ jobId, log }) {
    const job = await conun.attach(jobId, { fromBlock: log.blockNumber });
    const manifest = await job.manifest();
    const seen = { ...manifest, id: jobId, spec: job.spec, replay: (task) => job.replay(task) };
    jobs.push(seen);
    const isExcluded = ({ owner }) => manifest.exclude?.includes(owner.toLowerCase());
    const intruder = all.find((member) => isExcluded(member) && member.intrudes?.(seen));
    const takers = intruder
      ? [intruder]
      : all.filter((member) => !isExcluded(member) && member.run && member.joins?.(seen) !== false);
    const inputs = await job.inputs();
    const count = Math.ceil(Number(job.spec.taskCount) / job.spec.batchSize);
    const worstCase = await getWorstCase(conun.client, { spec: job.spec, batch: 0n });
    const isTight = job.spec.budget < BigInt(count) * worstCase;
    if (takers.some(({ pauseMs }) => pauseMs) && !seen.rerun) {
      for (let batch = 0; batch < count && !stopped.signal.aborted; batch++) {
        const member = takers[batch % takers.length];
        await answer(member, seen, [BigInt(batch)], inputs);
        await sleep(member.pauseMs);
        await serveNew();
      }
      return;
    }
    for (const [turn, member] of takers.entries()) {
      const batches = Array.from({ length: count }, (_, batch) => BigInt(batch));
      const own = batches.filter((batch) => Number(batch) % takers.length === turn);
      // A budget that cannot hold all batches at once is freed batch by batch, as workers do.
      for (const some of isTight ? own.map((batch) => [batch]) : [own].filter(({ length }) => length > 0)) {
        await answer(member, seen, some, inputs);
        if (isTight) await settleAll();
      }
    }
  }

  let fromBlock = await conun.client.provider.getBlockNumber();
  async function serveNew() {
    for await (const posted of conun.jobs({ fromBlock })) {
      if (!jobs.some(({ id }) => id === posted.jobId)) await serve(posted);
      fromBlock = posted.log.blockNumber;
    }
    await settleAll();
  }
  const working = (async () => {
    while (!stopped.signal.aborted) {
      await serveNew();
      await sleep(50);
    }
  })();
  return {
    pool,
    jobs,
    owners: all.map(({ owner }) => owner),
    /** Rejects if a member fails, and never resolves. */
    failed: working.then(() => new Promise(() => undefined)),
    stop() {
      stopped.abort();
      return working;
    },
  };
}
