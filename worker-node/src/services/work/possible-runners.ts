import { type Address, getAllotment, getAllotmentOf, getOwnerOf, sameAddress, toUnits } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { readCheckedResults } from "@conun/sdk/internal/node";
import { scopeOf } from "../../chain/resolvers.ts";
import { Component } from "../../component.ts";
import { remembered } from "../../remembered.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Shared } from "../service.ts";
import type { PreparedJob } from "./preparer.ts";

/** Keys are free, so only this many operators are looked up on chain in one period, apart from those that were seen at work. */
const LOOKUPS = { most: 2_048, periodMs: 3_600_000 } as const;

interface Stake {
  /** In lower case. */
  readonly owner: string;
  readonly units: bigint;
}

/** Decides whose announcement of a segment counts: that of a worker which has the stake to claim it, and is meant to. */
export class PossibleRunners extends Component<Pick<Shared, "account" | "client" | "market" | "signal" | "storages">> {
  readonly #stakes = new Map<string, Promise<Stake | undefined>>();
  readonly #confirmations = new WeakMap<JobView, Promise<boolean>>();
  #renewAt = 0;

  /** @returns Without this worker. */
  async among(prepared: PreparedJob, operators: readonly Address[]): Promise<Address[]> {
    const others = operators.filter((operator) => !sameAddress(operator, this.parts.account.operator));
    const verdicts = await Promise.all(others.map((operator) => this.#isPossible(prepared, operator)));
    return others.filter((_, at) => verdicts[at]);
  }

  async #isPossible(prepared: PreparedJob, operator: Address): Promise<boolean> {
    const { job, material } = prepared;
    const stake = await this.#stakeOf(job, operator);
    if (stake === undefined || stake.units < toUnits(job.spec.bond)) return false;
    const { owner } = stake;
    if (job.members?.has(owner) === false || material.manifest.exclude?.includes(owner)) return false;
    // A forger could otherwise delay the confirmation of its own result with a new account, which no job excludes yet.
    return owner === this.parts.account.state.owner?.toLowerCase() || !(await this.#isConfirmation(prepared));
  }

  #stakeOf({ spec }: JobView, operator: Address): Promise<Stake | undefined> | undefined {
    const { client, signal } = this.parts;
    if (steadyNow() >= this.#renewAt) {
      this.#stakes.clear();
      this.#renewAt = steadyNow() + LOOKUPS.periodMs;
    }
    const market = scopeOf(spec, client.deployment.market);
    const key = `${market} ${operator}`;
    const isOverLimit = !this.#stakes.has(key) && this.#stakes.size >= LOOKUPS.most;
    if (isOverLimit && !this.parts.market.atWork.some((one) => sameAddress(one.operator, operator))) return undefined;
    return remembered(this.#stakes, key, async () => {
      const allotmentId = await getAllotmentOf(client, { operator, market, signal });
      if (allotmentId === 0) return undefined;
      const [owner, { units }] = await Promise.all([
        getOwnerOf(client, { operator, signal }),
        getAllotment(client, { allotmentId, signal }),
      ]);
      return owner && { owner: owner.toLowerCase(), units };
    });
  }

  #isConfirmation({ job, material: { manifest, providers } }: PreparedJob): Promise<boolean> {
    const { signal, storages } = this.parts;
    return remembered(this.#confirmations, job, async () => {
      if (manifest.exclude === undefined) return false;
      const storage = storages.reader(providers);
      return (await readCheckedResults(manifest, 0, { storage, providers }, signal)).length > 0;
    });
  }
}
