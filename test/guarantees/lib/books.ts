import { Conun, getJob, type Job, type JobState, sameAddress } from "@conun/sdk";
import type { AssignmentState } from "@conun/sdk/internal";
import { dataSlice, id, zeroPadValue } from "ethers";
import type { WorkerProcess } from "../../lib/worker.ts";
import type { User } from "./user.ts";

const TRANSFER = id("Transfer(address,address,uint256)");

/** What the chain says about a user's money, whatever the user's programs report. */
export class Books {
  readonly #user: User;
  readonly #observer: Conun;
  /** The wallet, and the accounts that it has sent CON to, such as that of a long run. */
  readonly #accounts: string[];
  readonly #jobs: Job[] = [];
  #nextBlock = 0;

  constructor(user: User) {
    this.#user = user;
    this.#observer = user.network.observer;
    this.#accounts = [user.key.address];
  }

  /** Every job that the user pays for, oldest first: also segments, checks and backups. */
  async jobs(): Promise<JobState[]> {
    await this.#findJobs();
    return Promise.all(this.#jobs.map((job) => job.state()));
  }

  /** The attempts of these workers at the batches of all jobs. */
  async attempts(...workers: WorkerProcess[]): Promise<AssignmentState[]> {
    const all = (await this.jobs()).flatMap(({ batches }) => [...batches.values()].flatMap((one) => one.assignments));
    return all.filter(({ owner }) => workers.some((worker) => sameAddress(worker.owner, owner)));
  }

  async paidTasks(): Promise<number> {
    const batches = (await this.jobs()).flatMap(({ batches }) => [...batches.values()]);
    return batches.reduce((sum, { paid, count }) => sum + (paid ? count : 0), 0);
  }

  /** Where the user's CON is, in wei. */
  async money(): Promise<{ wallet: bigint; spent: bigint; free: bigint; reserved: bigint }> {
    const money = { wallet: await this.#observer.balance(this.#user.key.address), spent: 0n, free: 0n, reserved: 0n };
    for (const { jobId, spent } of await this.jobs()) {
      const { free, reserved } = await getJob(this.#observer.client, { jobId });
      money.spent += spent;
      money.free += free;
      money.reserved += reserved;
    }
    return money;
  }

  /** Wei that the registry has sent to the wallet out of forgers' stakes. */
  async rewards(): Promise<bigint> {
    const { token, registry } = this.#user.network.market.deployment;
    const topics = [TRANSFER, ...[registry, this.#user.key.address].map((account) => zeroPadValue(account, 32))];
    const transfers = await this.#observer.client.provider.getLogs({ fromBlock: 0, address: token, topics });
    return transfers.reduce((sum, { data }) => sum + BigInt(data), 0n);
  }

  /** Settles the wallet's jobs, as their user does after the last deadline. */
  async settle(signal: AbortSignal): Promise<void> {
    const { key, network } = this.#user;
    const { node, deployment } = network.market;
    await using conun = await Conun.connect({ rpc: node.url, deployment, storage: network.storage.url, signer: key });
    for await (const { jobId } of conun.jobs({ requester: conun.address })) {
      await (await conun.attach(jobId)).settle({ signal });
    }
  }

  async #findJobs(): Promise<void> {
    const { market } = this.#user.network;
    const span = { fromBlock: this.#nextBlock, toBlock: Number(await market.request("eth_blockNumber")) };
    if (span.toBlock < span.fromBlock) return;
    const topics = [TRANSFER, zeroPadValue(this.#user.key.address, 32)];
    const transfers = await this.#observer.client.provider.getLogs({
      ...span,
      address: market.deployment.token,
      topics,
    });
    this.#accounts.push(...transfers.map((log) => dataSlice(log.topics[2], 12)));
    for await (const { jobId, spec } of this.#observer.jobs(span)) {
      if (this.#accounts.some((account) => sameAddress(account, spec.requester)))
        this.#jobs.push(await this.#observer.attach(jobId));
    }
    this.#nextBlock = span.toBlock + 1;
  }
}
