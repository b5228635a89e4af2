import { type Client, describeError, getAuditStatus, type JobId, type WriteOptions } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { Component } from "../component.ts";
import { judgeJob, judgeMembership } from "../strategy/policy.ts";
import { batchKey, type JobView } from "../strategy/view.ts";
import type { Service, Shared } from "./service.ts";
import type { Profit } from "./work/profit.ts";

const LOOK_MS = 2_000;
const RETRY_MS = 30_000;
/** Most audits are taken at once. One that is not has its seed kept after so many seconds, or up to five times as long. */
const PATIENCE = 120;
/** Or at half of the blocks for which a chain knows a hash, however fast these came. */
const OLD_BLOCKS = 4_096;

/** A batch that may be drawn for an audit which nobody has taken. */
interface Waiting {
  /** The block whose hash is its seed. */
  readonly block: number;
  /** When patience ends, in Unix seconds of the chain. */
  readonly dueAt: number;
  /** Steady milliseconds before which nothing is tried. */
  notBefore: number;
}

/**
 * Has the seeds of audits kept that the worker would take but has not yet. A fast chain forgets a hash before the time for
 * an audit is over, and a batch whose seed is gone is spared: a liar would only have to find all auditors busy.
 */
export class SeedKeeper
  extends Component<
    Pick<
      Shared,
      "account" | "client" | "clock" | "draws" | "follower" | "log" | "market" | "outbox" | "policy" | "signal"
    > & { readonly profit: Profit }
  >
  implements Service
{
  /** Workers that wait with the same audit do not all send at once. */
  readonly #patience = PATIENCE * (1 + 4 * Math.random());
  #waiting = new Map<string, Waiting>();
  #lookAt = 0;
  /** One after the other: batches that were committed together have one seed. */
  #queue: Promise<void> = Promise.resolve();

  takeUp(): void {
    this.#waiting.clear();
  }

  round(): void {
    const { account, clock, draws, follower, market } = this.parts;
    const now = steadyNow();
    if (now < this.#lookAt) return;
    this.#lookAt = now + LOOK_MS;
    const before = this.#waiting;
    this.#waiting = new Map();
    for (const job of market.jobs) {
      const self = account.for(job.spec)?.self;
      for (const batch of (self && draws.prospects(job, self).audits) ?? []) {
        const { seed, committed, slots } = job.batches.get(batch) ?? {};
        // Where a slot stayed empty no seed decides.
        if (seed === undefined || committed !== slots) continue;
        const key = `${batchKey(job.id, batch)} ${seed.hash}`;
        const waiting = before.get(key) ?? { block: seed.block, dueAt: clock.now() + this.#patience, notBefore: 0 };
        this.#waiting.set(key, waiting);
        const isDue = clock.now() >= waiting.dueAt || follower.state.block >= seed.block + OLD_BLOCKS;
        if (!isDue || now < waiting.notBefore) continue;
        waiting.notBefore = Number.POSITIVE_INFINITY;
        this.#queue = this.#queue.then(() => this.#try(job, batch, waiting));
      }
    }
  }

  async #try(job: JobView, batch: bigint, waiting: Waiting): Promise<void> {
    const { log, signal } = this.parts;
    try {
      await this.#keep(job, batch, waiting.block);
    } catch (error) {
      waiting.notBefore = steadyNow() + RETRY_MS;
      const facts = { job: job.id, batch: `${batch}`, error: describeError(error) };
      if (!signal.aborted) log.warn(facts, "the seed of an audit was not stored");
    }
  }

  async #keep(job: JobView, batch: bigint, block: number): Promise<void> {
    const { account, client, clock, draws, outbox, policy, profit, signal } = this.parts;
    const { tx } = client;
    if (tx === undefined || (await draws.seeds.tick()) === undefined) return;
    // Else anybody could have workers pay for seeds, with jobs that pay nothing.
    const { providerFee } = await account.terms(job.spec);
    const offer = { now: clock.now(), stepPrice: job.spec.maxStepPrice, providerFee };
    const refusal = judgeMembership(job, account.state.owner) ?? judgeJob(job, policy, offer);
    if (refusal !== undefined || !(await profit.paysForAudit(job, batch))) return;
    const { status } = await getAuditStatus(client, { jobId: job.id as JobId, batch, signal });
    // A node that lags may not know of the draw yet: a seed too many is cheaper than one that is lost.
    if (status === "spared") return;
    const call = await draws.seeds.keeping(block);
    if (call === undefined) return;
    const keep = async (_: Client, options: WriteOptions) => ({
      receipt: await tx.send({ ...call, kind: "keep" }, options),
    });
    await outbox.send(keep, {}, "stored the seed of an audit on chain", { job: job.id, batch: `${batch}`, block });
  }
}
