import { contractAddress } from "../../client/address.ts";
import type { Client } from "../../client/client.ts";
import { readContract } from "../../client/read.ts";
import { failure } from "../../errors/failure.ts";
import { answered } from "../../errors/revert.ts";
import { compiled } from "../../protocol/abi/contracts.ts";
import type { Address } from "../../protocol/primitives.ts";
import { resolverAt } from "../events.ts";
import { moveGasOf, type ResolverGas } from "../game/cost.ts";
import { MOVE_GAS, type MoveGas } from "../game/play.ts";

/** Which resolver is asked; the deployment's game if left out. */
interface Asked {
  readonly resolver?: Address | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** What resolvers said, by address: it never changes. */
const told = new WeakMap<Client, Map<string, ResolverGas | undefined>>();

/** The gas that a resolver was deployed with; undefined for the older ones, which have theirs in their code. */
export async function resolverGas(client: Client, { resolver, signal }: Asked): Promise<ResolverGas | undefined> {
  const at = resolverAt(resolver);
  const address = contractAddress(client, at);
  const known = told.get(client) ?? new Map<string, ResolverGas | undefined>();
  told.set(client, known);
  if (known.has(address)) return known.get(address);
  const code = await answered(client.provider.getCode(address), "Looking for the resolver", signal);
  if (code === "0x") throw failure("DEPLOYMENT_MISMATCH", `There is no contract at the resolver's address ${address}.`);
  let gas: ResolverGas | undefined;
  // What a contract offers stands in its code.
  if (code.includes(`63${compiled("disputeGame").codec.getFunction("gasParameters")?.selector.slice(2)}`)) {
    const values = await readContract(client, at, "gasParameters", [], { signal });
    gas = Object.fromEntries(Object.entries(values).map(([name, value]) => [name, BigInt(value)])) as ResolverGas;
  }
  known.set(address, gas);
  return gas;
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
