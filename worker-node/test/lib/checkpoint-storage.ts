// A real storage service that takes checkpoints. It asks the chain who may store them, so a job is posted there.
import { addPoolMember, con, createPool, setWorkerProfile } from "@conun/sdk";
import { checkpointService } from "@conun/sdk/internal/node";
import { id, type Wallet } from "ethers";
import { pino } from "pino";
import { FundedGroup } from "../../../storage-node/test/funded-group.ts";
import type { TestMember } from "../../../storage-node/test/group.ts";
import { JOB } from "../../../test/lib/long-runs.ts";
import { echo } from "../../../vm/test/lib/programs.ts";
import { StoredCheckpoint } from "../../src/services/checkpoints/stored-checkpoint.ts";

const log = pino({ level: "silent" });

export class CheckpointStorage implements AsyncDisposable {
  member!: TestMember;
  job!: { id: string; hint: string; postedBlock: number };
  operator!: Wallet;
  readonly #site = new FundedGroup();

  static async start(settings: Parameters<FundedGroup["start"]>[1] = {}): Promise<CheckpointStorage> {
    const storage = new CheckpointStorage();
    const site = storage.#site;
    const [member] = await site.start(1, settings);
    const conun = await site.requester(member);
    const worker = await site.worker(1, member);
    await createPool(conun.client, { name: "lab" });
    await addPoolMember(conun.client, { pool: 1, owner: worker.owner.address });
    await setWorkerProfile(worker.operator, { profile: { publicKey: id("key") } });
    const posted = await conun.map(echo, ["a"], { ...JOB, keeper: false, budget: con(10), pool: 1 });
    const job = { id: posted.id, hint: posted.hint, postedBlock: 0 };
    return Object.assign(storage, { member, job, operator: worker.operator.signer });
  }

  /** A task's copies, as a machine has them for one run. */
  storeOf(task: number, isRepeated: boolean): StoredCheckpoint {
    const { job, operator } = this;
    return new StoredCheckpoint({
      job,
      task,
      log,
      signal: new AbortController().signal,
      continues: () => false,
      service: () => checkpointService(job, operator),
      operators: async () => new Set([operator.address.toLowerCase()]),
      hasAny: () => isRepeated,
      tell: () => undefined,
    });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#site.stop();
  }
}
