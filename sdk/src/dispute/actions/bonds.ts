import type { Client } from "../../client/client.ts";
import { readContract } from "../../client/read.ts";
import { answered } from "../../errors/revert.ts";
import { max } from "../../protocol/amounts.ts";
import type { Address } from "../../protocol/primitives.ts";
import { TxChain } from "../../transactions/chain.ts";
import { resolverAt } from "../events.ts";
import { gasOfGame, withRoom } from "../game/cost.ts";
import type { MoveGas } from "../game/play.ts";
import type { ResolverRead } from "./call.ts";
import { getMoveGas, resolverGas } from "./gas.ts";

/** Gas from which a defender's bond is calculated. Only the resolver of an outdated market asks for one. */
const DEFENDER_BOND_GAS = 2_055_000n;

/** Wei of the chain's own coin. */
export interface GetBondsReturn {
  readonly challenger: bigint;
  /** Nothing, where the contract does not ask for more than the stake that is at risk already. */
  readonly defender: bigint;
}

/**
 * The least bonds of a game at the base fee of the newest block. Base fees move: send some more. At most a third of the
 * challenger's pays for the gas of the defence, the rest is the winner's.
 *
 * @throws ConunError `RESOLVER_MISSING`, `CHAIN_UNAVAILABLE`.
 *
 * @example
 * const { challenger } = await getBonds(client);
 */
export async function getBonds(client: Client, parameters: ResolverRead = {}): Promise<GetBondsReturn> {
  const at = resolverAt(parameters.resolver);
  const [challenger, defender, fee, gas] = await Promise.all([
    readContract(client, at, "challengerBond", [], parameters),
    readContract(client, at, "defenderBond", [], parameters),
    bondFee(client, parameters),
    resolverGas(client, parameters),
  ]);
  return {
    // Three times what the defence takes; see `Bonds.sol`.
    challenger: max(challenger, 3n * gas.defence * fee),
    defender: defender === 0n ? 0n : max(defender, DEFENDER_BOND_GAS * fee),
  };
}

/**
 * What an answer to a data request costs at least, in wei of the chain's own coin, at the base fee of the newest block.
 *
 * @throws ConunError `RESOLVER_MISSING`, `CHAIN_UNAVAILABLE`.
 *
 * @example
 * const wei = await getDemandPayment(client);
 */
export async function getDemandPayment(client: Client, parameters: ResolverRead = {}): Promise<bigint> {
  const at = resolverAt(parameters.resolver);
  const [told, fee, gas] = await Promise.all([
    readContract(client, at, "demandPayment", [], parameters),
    bondFee(client, parameters),
    resolverGas(client, parameters),
  ]);
  // One and a half times what it takes.
  return max(told, (3n * gas.answer * fee) / 2n);
}

/** A side's bond with room for a base fee that rises until the block that includes it. */
export async function bondWithRoom(client: Client, side: keyof GetBondsReturn, at: ResolverRead): Promise<bigint> {
  return withRoom((await getBonds(client, { resolver: at.resolver, signal: at.signal }))[side]);
}

/** The payment for an answer, with the same room. */
export async function paymentWithRoom(client: Client, { resolver, signal }: ResolverRead): Promise<bigint> {
  return withRoom(await getDemandPayment(client, { resolver, signal }));
}

/**
 * The base fee of the newest block within a resolver's bounds. Nodes carry out calls with a base fee of zero, so that what
 * the contract says by itself may be the least only.
 */
async function bondFee(client: Client, options: ResolverRead): Promise<bigint> {
  const { block, signal, resolver } = options;
  const [{ minFee, maxFee }, newest] = await Promise.all([
    readContract(client, resolverAt(resolver), "parameters", [], options),
    answered(client.provider.getBlock(block ?? "latest"), "Reading the base fee", signal),
  ]);
  const fee = newest?.baseFeePerGas ?? 0n;
  return fee < minFee ? minFee : fee > maxFee ? maxFee : fee;
}

/** Wei of the chain's own coin that challenges at a time take. */
export interface WorkingCapital {
  /** Bonds, with room for a base fee that rises. A winner has them back, less the gas of the defence. */
  readonly bonds: bigint;
  /** Gas of all moves of the longest games, at the present price. */
  readonly gas: bigint;
  readonly total: bigint;
}

/** What so many challenges at a time take at most. Throws `RESOLVER_MISSING`, `CHAIN_UNAVAILABLE`. */
export async function workingCapital(
  client: Client,
  parameters: { readonly games?: number; readonly resolver?: Address | undefined; readonly gas?: MoveGas } = {},
): Promise<WorkingCapital> {
  const { games = 1, resolver, gas = await getMoveGas(client, { resolver }) } = parameters;
  const [{ challenger }, price] = await Promise.all([getBonds(client, { resolver }), gasPriceOf(client)]);
  const bonds = BigInt(games) * withRoom(challenger);
  const cost = BigInt(games) * gasOfGame("challenger", gas) * price;
  return { bonds, gas: cost, total: bonds + cost };
}

/** Wei for a unit of gas now: what the newest block asks at least. */
export async function gasPriceOf(client: Client): Promise<bigint> {
  const { gasPrice, baseFee = 0n } = await new TxChain(client.provider).feeMarket();
  return max(gasPrice, baseFee);
}
