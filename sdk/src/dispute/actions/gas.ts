import { contractAddress } from "../../client/address.ts";
import type { Client } from "../../client/client.ts";
import { readContract } from "../../client/read.ts";
import { failure } from "../../errors/failure.ts";
import { answered } from "../../errors/revert.ts";
import { compiled } from "../../protocol/abi/contracts.ts";
import type { Address } from "../../protocol/primitives.ts";
import { LONGEST_QUEUE } from "../../protocol/queue.ts";
import { resolverAt } from "../events.ts";
import { moveGasOf, type ResolverGas } from "../game/cost.ts";
import { MOVE_GAS, type MoveGas } from "../game/play.ts";

/** Which resolver is asked; the deployment's game if left out. */
interface Asked {
  readonly resolver?: Address | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** What a resolver offers that older ones do not. */
interface Offer {
  readonly gas: ResolverGas | undefined;
  /** Whether it is an `IDefences`. */
  readonly queues: boolean;
}

/** What resolvers said, by address: it never changes. */
const told = new WeakMap<Client, Map<string, Offer>>();

async function offerOf(client: Client, { resolver, signal }: Asked): Promise<Offer> {
  const at = resolverAt(resolver);
  const address = contractAddress(client, at);
  const known = told.get(client) ?? new Map<string, Offer>();
  told.set(client, known);
  const before = known.get(address);
  if (before !== undefined) return before;
  const code = await answered(client.provider.getCode(address), "Looking for the resolver", signal);
  if (code === "0x") throw failure("DEPLOYMENT_MISMATCH", `There is no contract at the resolver's address ${address}.`);
  // What a contract offers stands in its code.
  const has = (name: string): boolean =>
    code.includes(`63${compiled("disputeGame").codec.getFunction(name)?.selector.slice(2)}`);
  let gas: ResolverGas | undefined;
  if (has("gasParameters")) {
    const values = await readContract(client, at, "gasParameters", [], { signal });
    gas = Object.fromEntries(Object.entries(values).map(([name, value]) => [name, BigInt(value)])) as ResolverGas;
  }
  const offer = { gas, queues: has("busyUntil") };
  known.set(address, offer);
  return offer;
}

/** The gas that a resolver was deployed with; undefined for the older ones, which have theirs in their code. */
export async function resolverGas(client: Client, parameters: Asked): Promise<ResolverGas | undefined> {
  return (await offerOf(client, parameters)).gas;
}

/**
 * Seconds that all that an owner has to defend adds to a clock at most. Undefined for older resolvers, where only games
 * about the same result add to it, and four data requests can be open against one.
 *
 * @throws ConunError `RESOLVER_MISSING`, `CHAIN_UNAVAILABLE`.
 *
 * @example
 * const seconds = await getLongestQueue(client);
 */
export async function getLongestQueue(client: Client, parameters: Asked = {}): Promise<number | undefined> {
  return (await offerOf(client, parameters)).queues ? LONGEST_QUEUE : undefined;
}

/**
 * Upper estimates of the gas of moves on a resolver's chain, by what it was deployed with.
 *
 * @throws ConunError `RESOLVER_MISSING`, `CHAIN_UNAVAILABLE`.
 *
 * @example
 * const { open } = await getMoveGas(client);
 */
export async function getMoveGas(client: Client, parameters: Asked = {}): Promise<MoveGas> {
  const gas = await resolverGas(client, parameters);
  return gas === undefined ? MOVE_GAS : moveGasOf(gas);
}
