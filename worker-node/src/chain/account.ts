import {
  type Address,
  type Client,
  getAllotment,
  getAllotmentOf,
  getChainParameters,
  getCredit,
  getGasFunds,
  getOwnerOf,
  getResolverClosed,
  getTerms,
  type JobSpec,
  readContract,
} from "@conun/sdk";
import type { ChainParameters, Terms } from "@conun/sdk/internal";
import { termsFor } from "@conun/sdk/protocol";
import { remembered } from "../remembered.ts";
import type { Stop } from "../strategy/price.ts";
import type { Self } from "../strategy/view.ts";
import { isDisabled, scopeOf } from "./resolvers.ts";

/** Stake that the operator works with: for votes, or for the jobs of one resolver. In the registry's units. */
export interface Allocation {
  readonly self: Self;
  readonly units: bigint;
  readonly reservedUnits: bigint;
}

/** What the worker has on chain; amounts of stake in the registry's units, others in wei. */
export interface AccountState {
  /** Whom it works for; undefined: nobody has authorised it. */
  readonly owner: Address | undefined;
  /** By market or resolver, in lower case; what nothing is allocated for is absent. */
  readonly allocations: ReadonlyMap<string, Allocation>;
  /** Resolvers that get no new work, in lower case. */
  readonly closed: ReadonlySet<string>;
  /** Those of them that judge nothing any more. */
  readonly disabled: ReadonlySet<string>;
  /** Balance for gas. */
  readonly gas: bigint;
  /** Earnings that wait for a withdrawal by or for the owner. */
  readonly credit: bigint;
}

const NOTHING: AccountState = {
  owner: undefined,
  allocations: new Map(),
  closed: new Set(),
  disabled: new Set(),
  gas: 0n,
  credit: 0n,
};

/** Seconds from taking stake out until it can be withdrawn. */
export async function unbondingSeconds(client: Client, signal: AbortSignal): Promise<number> {
  return Number(await readContract(client, "registry", "UNBONDING", [], { signal }));
}

/** Reads the operator's account, and keeps what never changes. */
export class Account {
  readonly #client: Client;
  readonly operator: Address;
  readonly #resolvers: readonly Address[];
  readonly #terms = new Map<number, Promise<Terms>>();
  readonly #parameters = new Map<"", Promise<ChainParameters>>();
  readonly #stops = new Map<"", Promise<Stop | undefined>>();
  #state: AccountState = NOTHING;
  /** Seconds that taking stake out takes; known from the first {@link refresh} on that finds an owner. */
  unbondingSeconds: number | undefined;

  /** @param resolvers Those whose jobs the worker takes. */
  constructor(client: Client, operator: Address, resolvers: readonly Address[] = []) {
    this.#client = client;
    this.operator = operator;
    this.#resolvers = resolvers;
  }

  /** As of the last {@link refresh}. */
  get state(): AccountState {
    return this.#state;
  }

  /** What the operator has to work with on a job; undefined if nothing. */
  for(spec: Pick<JobSpec, "resolver">): Allocation | undefined {
    return this.#state.allocations.get(scopeOf(spec, this.#client.deployment.market).toLowerCase());
  }

  isClosed({ resolver }: Pick<JobSpec, "resolver">): boolean {
    return this.#state.closed.has(resolver.toLowerCase());
  }

  isDisabled({ resolver }: Pick<JobSpec, "resolver">): boolean {
    return this.#state.disabled.has(resolver.toLowerCase());
  }

  get total(): { readonly units: bigint; readonly reservedUnits: bigint } {
    const sum = { units: 0n, reservedUnits: 0n };
    for (const { units, reservedUnits } of this.#state.allocations.values()) {
      sum.units += units;
      sum.reservedUnits += reservedUnits;
    }
    return sum;
  }

  /** Reads all of it, which others change in the registry too. */
  async refresh(signal: AbortSignal): Promise<AccountState> {
    const client = this.#client;
    const operator = this.operator;
    this.#stops.clear();
    const [gas, owner, resolvers] = await Promise.all([
      getGasFunds(client, { address: operator, signal }),
      getOwnerOf(client, { operator, signal }),
      this.#readResolvers(signal),
    ]);
    if (owner === undefined) {
      this.#state = { ...NOTHING, ...resolvers, gas };
      return this.#state;
    }
    this.unbondingSeconds ??= await unbondingSeconds(client, signal);
    const scopes = [client.deployment.market, ...this.#resolvers];
    const [credit, ...allotted] = await Promise.all([
      getCredit(client, { owner, signal }),
      ...scopes.map((scope) => this.#allocation(owner, scope, signal)),
    ]);
    const allocations = new Map<string, Allocation>();
    for (const [i, one] of allotted.entries()) if (one) allocations.set((scopes[i] as Address).toLowerCase(), one);
    this.#state = { owner, allocations, ...resolvers, gas, credit };
    return this.#state;
  }

  /** Reads what the operator's own work changes: coins, credit, and how much of the known allocations is reserved. */
  async update(signal: AbortSignal): Promise<AccountState> {
    const { owner, allocations } = this.#state;
    if (owner === undefined) return this.refresh(signal);
    const client = this.#client;
    const [gas, credit, ...held] = await Promise.all([
      getGasFunds(client, { address: this.operator, signal }),
      getCredit(client, { owner, signal }),
      ...[...allocations].map(async ([scope, { self }]) => [scope, await this.#stakeOf(self, signal)] as const),
    ]);
    this.#state = { ...this.#state, gas, credit, allocations: new Map(held) };
    return this.#state;
  }

  /** Reads the coins alone. */
  async updateGas(signal: AbortSignal): Promise<void> {
    const gas = await getGasFunds(this.#client, { address: this.operator, signal });
    this.#state = { ...this.#state, gas };
  }

  parameters(): Promise<ChainParameters> {
    return remembered(this.#parameters, "", () => getChainParameters(this.#client, {}));
  }

  /** The guardian's stop, in which prices rest; undefined where there was none. */
  stop(): Promise<Stop | undefined> {
    return remembered(this.#stops, "", async () => {
      const client = this.#client;
      const until = Number(await readContract(client, "market", "claimsStoppedUntil", []));
      if (until === 0) return undefined;
      return { from: Number(await readContract(client, "market", "claimsStoppedAt", [])), until };
    });
  }

  async terms(spec: Pick<JobSpec, "terms" | "project" | "budget">): Promise<Terms> {
    const { terms: number } = spec;
    return termsFor(spec, await remembered(this.#terms, number, () => getTerms(this.#client, { number })));
  }

  async #allocation(owner: Address, scope: Address, signal: AbortSignal): Promise<Allocation | undefined> {
    const client = this.#client;
    const operator = this.operator;
    const allotmentId = await getAllotmentOf(client, { operator, market: scope, signal });
    if (allotmentId === 0) return undefined;
    return this.#stakeOf({ operator, owner, allotmentId }, signal);
  }

  async #stakeOf(self: Self, signal: AbortSignal): Promise<Allocation> {
    const { allotmentId } = self;
    const { units, reserved } = await getAllotment(this.#client, { allotmentId, signal });
    return { self, units, reservedUnits: reserved };
  }

  async #readResolvers(signal: AbortSignal): Promise<Pick<AccountState, "closed" | "disabled">> {
    const client = this.#client;
    const [closed, disabled] = [new Set<string>(), new Set<string>()];
    const read = async (resolver: Address): Promise<void> => {
      if (!(await getResolverClosed(client, { resolver, signal }))) return;
      closed.add(resolver.toLowerCase());
      if (await isDisabled(client, resolver, signal)) disabled.add(resolver.toLowerCase());
    };
    await Promise.all(this.#resolvers.map(read));
    return { closed, disabled };
  }
}
