// A storage group that reads a real chain, with workers that act when they are told to.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { con, type JobId, settle } from "@conun/sdk";
import { httpStorage } from "@conun/sdk/storage";
import { readCheckpoint } from "@conun/vm/internal";
import { Bench, TestWorker } from "../../sdk/test/support/bench.ts";
import { LONG, PROGRAM } from "../../test/lib/long-runs.ts";
import { until } from "../../test/lib/until.ts";
import { type Settings, TestGroup, type TestMember } from "./group.ts";

const realNow = Date.now;

interface RunOptions {
  readonly window: number;
  readonly seconds: number;
  readonly relay?: boolean;
}

export class FundedGroup {
  bench!: Bench;
  group!: TestGroup;
  #skewMs = 0;
  readonly now = (): number => realNow() + this.#skewMs;

  async start(members: number, settings: Settings = {}): ReturnType<TestGroup["add"]> {
    this.bench = await Bench.start();
    const relay = () => ({ rpc: this.bench.anvil.url, deployment: this.bench.deployment, pollingMs: 50 });
    this.group = new TestGroup({ relay, now: this.now, ...settings });
    return this.group.add(members);
  }

  async stop(): Promise<void> {
    await this.group?.close();
    await this.bench?.stop();
  }

  requester(member: TestMember, key = 0) {
    return this.bench.conun(key, {
      storage: httpStorage({ url: member.url, concurrency: 1 }),
      deployment: this.bench.deployment,
      pollingMs: 50,
    });
  }

  async worker(key: number, member: TestMember): Promise<TestWorker> {
    const { owner, operator, allotmentId } = await this.bench.worker(key, this.bench.deployment.disputeGame);
    return new TestWorker(owner, operator, allotmentId, { storage: member.client });
  }

  passInStorage(seconds: number): void {
    this.#skewMs += 1000 * seconds;
  }

  /** Moves the clocks of the chain and of the group. */
  async pass(seconds: number): Promise<void> {
    this.passInStorage(seconds);
    await this.bench.pass(seconds);
  }

  /** Reveals as soon as the draw of an audit, and the time for one, are over. */
  async reveal(worker: TestWorker, jobId: JobId): Promise<void> {
    await this.bench.anvil.request("anvil_mine", "0x4", "0x0");
    await worker.revealAll(jobId).catch(async (error) => {
      if (!/RevealNotOpen|AuditNotDrawn/.test(String(error))) throw error;
      await this.pass(4);
      await this.reveal(worker, jobId);
    });
  }

  /** What each member does by itself every five seconds. */
  async catchUp(): Promise<void> {
    await Promise.all(this.group.members.map(({ service }) => service?.collect()));
  }

  /** Starts a confirmed run. `step` computes the segments and confirmations that are due, in `seconds` of the chain's time. */
  async startRun(
    inputs: Uint8Array[],
    workers: readonly [TestWorker, TestWorker],
    { window, seconds, relay = true }: RunOptions,
  ) {
    const member = this.group.members[0] as TestMember;
    const conun = await this.requester(member);
    const first = await conun.map(PROGRAM, inputs, { ...LONG, timeouts: { verify: window } });
    const run = await conun.startLongRun(first, { budget: con("50"), relay });
    const revealed = new Map();
    let round = 0;
    const step = async (): Promise<void> => {
      const expected = inputs.length * (round === 0 ? 1 : 2);
      const due = await until(`the jobs of segment ${round}`, async () => {
        const jobs = (await run.state()).jobs.filter(({ id }) => !revealed.has(id));
        return jobs.reduce((all, { spec }) => all + Number(spec.taskCount), 0) >= expected && jobs;
      });
      await this.pass(seconds);
      round++;
      for (const { at, spec } of revealed.values()) {
        if (round - at !== Math.ceil(window / seconds)) continue;
        const batches = Array.from({ length: Number(spec.taskCount) }, (_, batch) => BigInt(batch));
        // The driver settles too, but only after it has waited for the workers.
        await settle(workers[0].operator, { spec, batches }).catch(() => undefined);
      }
      const committed = [];
      for (const job of due) {
        const links = (await job.manifest()).continues?.links;
        const isConfirmation = links && Buffer.from(await member.client.get(links)).includes("confirmer");
        const worker = workers[isConfirmation ? 1 : 0];
        const { id: jobId, spec, hint } = job;
        for (let batch = 0n; batch < spec.taskCount; batch++) await worker.commit({ jobId, spec, hint }, batch, 0);
        committed.push({ worker, jobId });
        revealed.set(jobId, { at: round, spec });
      }
      for (const { worker, jobId } of committed) await this.reveal(worker, jobId);
    };
    return { conun, run, step };
  }
}

/** The segments of which any of these members has a checkpoint in a file on its disk, in order. */
export function segmentsOnDisk(members: readonly TestMember[]): number[] {
  const segments = new Set<number>();
  for (const { dataDir } of members) {
    for (const name of readdirSync(join(dataDir, "blocks"), { recursive: true, encoding: "utf8" })) {
      const bytes = name.endsWith(".data") ? readUnlessDeleted(join(dataDir, "blocks", name)) : undefined;
      if (bytes?.subarray(-8).toString() !== "CONUNCK1") continue;
      segments.add(readCheckpoint(bytes, Number(bytes.readBigUInt64LE(bytes.length - 24))).segment);
    }
  }
  return [...segments].sort((a, b) => a - b);
}

function readUnlessDeleted(path: string): Buffer | undefined {
  try {
    return readFileSync(path);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    throw error;
  }
}
