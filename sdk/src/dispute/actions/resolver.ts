import type { Client } from "../../client/client.ts";
import { readContract } from "../../client/read.ts";
import { signing, type WriteOptions } from "../../client/write.ts";
import type { GameClock } from "../../protocol/dispute.ts";
import { type Address, type Hex, NOBODY } from "../../protocol/primitives.ts";
import { resolverAt } from "../events.ts";
import { type Called, callResolver, type ResolverRead } from "./call.ts";

/**
 * What an account can withdraw of games, in wei of the chain's own coin.
 *
 * @throws ConunError `RESOLVER_MISSING`, `CHAIN_UNAVAILABLE`.
 *
 * @example
 * const wei = await getBondCredit(client, { account });
 */
export function getBondCredit(
  client: Client,
  parameters: ResolverRead & { readonly account: Address },
): Promise<bigint> {
  return readContract(client, resolverAt(parameters.resolver), "credit", parameters, parameters);
}

/**
 * Pays an account, the client's if left out, the coins that games credited to it; anyone may call, the account gets them.
 *
 * @throws ConunError ContractError `NothingToWithdraw`, `TransferRefused`.
 *
 * @example
 * await withdrawBonds(client, {});
 */
export function withdrawBonds(
  client: Client,
  parameters: WriteOptions &
    Pick<ResolverRead, "resolver"> & {
      readonly account?: Address | undefined;
      /** Who gets what the client's own account was credited, if that takes no coins. */
      readonly receiver?: Address | undefined;
    },
): Promise<Called> {
  const { receiver } = parameters;
  if (receiver !== undefined) return callResolver(client, "withdrawTo", { receiver }, parameters);
  return callResolver(client, "withdraw", { account: parameters.account ?? signing(client).address }, parameters);
}

/**
 * The key that an owner named to play for it; the zero address: none.
 *
 * @throws ConunError `RESOLVER_MISSING`, `CHAIN_UNAVAILABLE`.
 *
 * @example
 * const hub = await getDefender(client, { owner });
 */
export function getDefender(client: Client, parameters: ResolverRead & { readonly owner: Address }): Promise<Address> {
  return readContract(client, resolverAt(parameters.resolver), "defenderOf", parameters, parameters);
}

/**
 * Names a key, a hub's say, that may play games for the results of the client's account, an owner; nobody if left out.
 *
 * @throws ConunError `SIGNER_MISSING`, `RESOLVER_MISSING`, `GAS_TOO_LOW`.
 *
 * @example
 * await setDefender(client, { defender: hub });
 */
export function setDefender(
  client: Client,
  parameters: WriteOptions & Pick<ResolverRead, "resolver"> & { readonly defender?: Address | undefined },
): Promise<Called> {
  return callResolver(client, "setDefender", { defender: parameters.defender ?? NOBODY }, parameters);
}

/** What {@link getGameParameters} gives: numbers that were fixed when the resolver was deployed. */
export interface GetGameParametersReturn {
  /** Seconds for the first answer, before the share that grows with the step limit. */
  readonly answerFloor: number;
  /** Seconds of each side's clock after that, before the same share. */
  readonly gameFloor: number;
  /** Least base fee that bonds are reckoned with, in wei. */
  readonly minFee: bigint;
  /** Greatest one. */
  readonly maxFee: bigint;
  /** The market whose results it judges. */
  readonly market: Address;
  /** The contract that judges its steps. */
  readonly machine: Address;
}

/**
 * What a resolver was deployed with.
 *
 * @throws ConunError `RESOLVER_MISSING`, `CHAIN_UNAVAILABLE`.
 *
 * @example
 * const { answerFloor } = await getGameParameters(client);
 */
export async function getGameParameters(
  client: Client,
  parameters: ResolverRead = {},
): Promise<GetGameParametersReturn> {
  const at = resolverAt(parameters.resolver);
  const [values, market, machine] = await Promise.all([
    readContract(client, at, "parameters", [], parameters),
    readContract(client, at, "market", [], parameters),
    readContract(client, at, "machine", [], parameters),
  ]);
  return { ...values, market, machine };
}

/**
 * Where a game stands, its clocks and its bonds; `gameId` computes its id.
 *
 * @throws ConunError `RESOLVER_MISSING`, `CHAIN_UNAVAILABLE`.
 *
 * @example
 * const { state, movedAt } = await getGameClock(client, { id });
 */
export function getGameClock(client: Client, parameters: ResolverRead & { readonly id: Hex }): Promise<GameClock> {
  return readContract(client, resolverAt(parameters.resolver), "clock", parameters, parameters);
}

/**
 * Hash of the segment in question; zero before the position was opened. `segmentHash` computes it from events.
 *
 * @throws ConunError `RESOLVER_MISSING`, `CHAIN_UNAVAILABLE`.
 *
 * @example
 * const stored = await getSegmentHash(client, { id });
 */
export function getSegmentHash(client: Client, parameters: ResolverRead & { readonly id: Hex }): Promise<Hex> {
  return readContract(client, resolverAt(parameters.resolver), "segmentHash", parameters, parameters);
}
