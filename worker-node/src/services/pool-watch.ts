import { type Address, contractEvents, describeError, getPoolsContract, hasPools, listPools } from "@conun/sdk";
import type { MarketEvent } from "@conun/sdk/internal";
import { steadyNow } from "@conun/sdk/internal";
import { decodeExtension } from "@conun/sdk/protocol";
import { type PoolFacts, readPoolFacts } from "../chain/pool-facts.ts";
import { Component } from "../component.ts";
import type { Service, Shared } from "./service.ts";

const LOOK_MS = 2_000;
/** All is read again after this time, in case an endpoint has left a log out. */
const REFRESH_MS = 1_800_000;

/** Keeps the members of the open jobs' pools up to date in the market view, and knows whether the owner is in any pool. */
export class PoolWatch
  extends Component<Pick<Shared, "account" | "client" | "follower" | "log" | "market" | "polling" | "signal" | "wake">>
  implements Service
{
  /** The address of the pools contract, once it was read. */
  address: Address | undefined;
  readonly #pools = new Map<number, PoolFacts>();
  /** The owner, once it was found in a pool. */
  #member: Address | undefined;
  /** The owner for whom all pools were searched since the last change. */
  #searched: Address | undefined;
  #looked = { at: Number.NEGATIVE_INFINITY, block: 0 };
  #refreshedAt = Number.NEGATIVE_INFINITY;
  #notBefore = 0;
  #isReading = false;

  /** Whether the owner is in a pool, or was since the start. */
  get isMember(): boolean {
    return this.#member !== undefined && this.#member === this.parts.account.state.owner;
  }

  see(events: readonly MarketEvent[]): void {
    for (const event of events) if (event.name === "JobPosted") this.#pools.delete(decodeExtension(event.spec).pool);
  }

  takeUp(): void {
    this.#refreshedAt = Number.NEGATIVE_INFINITY;
  }

  round(): void {
    const { account, client, log, signal } = this.parts;
    const { owner } = account.state;
    if (this.#isReading || owner === undefined || !hasPools(client) || steadyNow() < this.#notBefore) return;
    this.#isReading = true;
    void this.#read(owner)
      .catch((error: unknown) => {
        this.#notBefore = steadyNow() + LOOK_MS;
        if (!signal.aborted) log.debug({ error: describeError(error) }, "the pools could not be read");
      })
      .finally(() => {
        this.#isReading = false;
      });
  }

  async #read(owner: Address): Promise<void> {
    const { client, market, signal, wake } = this.parts;
    if (await this.#hasChanged()) {
      this.#pools.clear();
      this.#searched = undefined;
    }
    const byPool = Map.groupBy(market.jobs, ({ spec }) => decodeExtension(spec).pool);
    byPool.delete(0);
    for (const pool of this.#pools.keys()) if (!byPool.has(pool)) this.#pools.delete(pool);
    for (const [pool, jobs] of byPool) {
      const facts = this.#pools.get(pool) ?? (await readPoolFacts(client, pool, signal));
      this.#pools.set(pool, facts);
      const { members } = facts;
      if (members.has(owner.toLowerCase())) this.#member = owner;
      if (jobs.every((job) => job.members === members)) continue;
      for (const job of jobs) market.annotate(job.id, facts);
      wake();
    }
    if (this.#member === owner || this.#searched === owner) return;
    if ((await listPools(client, { member: owner, limit: 1, signal })).length > 0) this.#member = owner;
    this.#searched = owner;
  }

  /** Whether any pool may have gained or lost a member since the last look. It takes one request at most. */
  async #hasChanged(): Promise<boolean> {
    const { client, follower, polling, signal } = this.parts;
    const [now, { block }, last] = [steadyNow(), follower.state, this.#looked];
    const contract = await getPoolsContract(client, { signal });
    this.address = contract.address;
    const isStale = now >= this.#refreshedAt + REFRESH_MS;
    if (!isStale && (block === last.block || now < last.at + polling.every(LOOK_MS))) return false;
    this.#looked = { at: now, block };
    if (isStale) {
      this.#refreshedAt = now;
      return true;
    }
    const { decode } = contractEvents(client, contract);
    return client.provider.getLogs({ address: contract.address, fromBlock: last.block }).then(
      (logs) => logs.some((one) => decode(one)?.name !== "WorkerProfileSet"),
      () => true,
    );
  }
}
