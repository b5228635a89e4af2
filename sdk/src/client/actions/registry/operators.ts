import { type Address, type AllotmentId, type Hex, NOBODY } from "../../../protocol/primitives.ts";
import type { Client } from "../../client.ts";
import { readContract } from "../../read.ts";
import { type WriteOptions, type Written, writeContract } from "../../write.ts";
import { requireEvent } from "../event.ts";
import type { ReadParameters, WriteParameters } from "../parameters.ts";

/** Parameters of {@link authorise}. */
export interface AuthoriseParameters extends WriteOptions {
  /** Key of a worker machine. */
  readonly operator: Address;
  /** Millionths of a CON that it gets. */
  readonly units: bigint;
  /** The operator's agreement, see {@link signOperator}; not needed where it is the owner itself. */
  readonly signature?: Hex | undefined;
  /** Until when the signature holds, as it was signed; zero without one. */
  readonly deadline?: number | undefined;
  /** The deployment's market, which judges by votes, if left out; a resolver by its address. */
  readonly market?: Address | undefined;
}

/**
 * Authorises an operator for a market, or for a resolver, and allocates stake of the client's account to it. An operator
 * has one allocation for each of them.
 * @throws ConunError ContractError `OperatorTaken`, `OperatorSignatureInvalid`, `SignatureExpired`, `MarketCapExceeded`, `InsufficientFreeStake`.
 * @example
 * const signature = await signOperator(client, { signer: operatorKey, owner, deadline });
 * const { allotmentId } = await authorise(client, { operator, units, deadline, signature });
 */
export async function authorise(
  client: Client,
  parameters: AuthoriseParameters,
): Promise<Written<"registry"> & { readonly allotmentId: AllotmentId }> {
  const { operator, units, signature = "0x", deadline = 0, market = client.deployment.market } = parameters;
  const args = { operator, market, units, deadline, signature };
  const written = await writeContract(client, "registry", "authorise", args, parameters);
  return { ...written, allotmentId: requireEvent(written.events, "OperatorAuthorised").allotmentId };
}

/**
 * Ends an operator's authorisation: no new assignment; its allocation goes back as its assignments end.
 * @throws ConunError ContractError `NotAllotmentOwner`.
 * @example await revoke(client, { allotmentId });
 */
export function revoke(client: Client, parameters: WriteParameters<"allotmentId">): Promise<Written<"registry">> {
  return writeContract(client, "registry", "revoke", { id: parameters.allotmentId }, parameters);
}

/**
 * Sets an allocation of the client's account; it cannot fall below what is reserved.
 * @throws ConunError ContractError `NotAllotmentOwner`, `InsufficientAllotment`, `InsufficientFreeStake`, `MarketCapExceeded`.
 * @example await setAllotment(client, { allotmentId, units: toUnits(con("50")) });
 */
export function setAllotment(
  client: Client,
  parameters: WriteParameters<"allotmentId" | "units">,
): Promise<Written<"registry">> {
  const { allotmentId: id, units } = parameters;
  return writeContract(client, "registry", "setAllotment", { id, units }, parameters);
}

/**
 * Opts in to a market, or to a resolver: at most this much of the account's stake may be allocated to it.
 * @throws ConunError `SIGNER_MISSING`, `GAS_TOO_LOW`.
 * @example await setMarketCap(client, { capUnits: toUnits(con("1000")) });
 */
export function setMarketCap(
  client: Client,
  parameters: WriteParameters<"capUnits", "market">,
): Promise<Written<"registry">> {
  const { capUnits, market = client.deployment.market } = parameters;
  return writeContract(client, "registry", "setMarketCap", { market, capUnits }, parameters);
}

/** What {@link getAllotment} gives. */
export interface GetAllotmentReturn {
  readonly owner: Address;
  /** Units allocated. */
  readonly units: bigint;
  /** Units of them that assignments hold. */
  readonly reserved: bigint;
  /** Units for further assignments. */
  readonly free: bigint;
}

/**
 * A part of an owner's stake in the hands of one operator, in units (millionths of a CON).
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const { free } = await getAllotment(client, { allotmentId });
 */
export async function getAllotment(
  client: Client,
  parameters: ReadParameters<"allotmentId">,
): Promise<GetAllotmentReturn> {
  const args = { id: parameters.allotmentId };
  const { owner, units, reserved } = await readContract(client, "registry", "allotment", args, parameters);
  return { owner, units, reserved, free: units - reserved };
}

/**
 * The number of an operator's allocation in a market; zero if it has none.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const allotmentId = await getAllotmentOf(client, { operator });
 */
export function getAllotmentOf(client: Client, parameters: ReadParameters<"operator", "market">): Promise<AllotmentId> {
  const { operator, market = client.deployment.market } = parameters;
  return readContract(client, "registry", "allotmentOf", { operator, market }, parameters);
}

/**
 * An owner's cap for a market and what it has allocated there, in units.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const { capUnits } = await getMarketCap(client, { owner });
 */
export function getMarketCap(
  client: Client,
  parameters: ReadParameters<"owner", "market">,
): Promise<{ readonly capUnits: bigint; readonly allottedUnits: bigint }> {
  const { owner, market = client.deployment.market } = parameters;
  return readContract(client, "registry", "marketCap", { owner, market }, parameters);
}

/**
 * The owner that an operator works for; undefined if none.
 * @throws ConunError `CHAIN_UNAVAILABLE`.
 * @example const owner = await getOwnerOf(client, { operator });
 */
export async function getOwnerOf(client: Client, parameters: ReadParameters<"operator">): Promise<Address | undefined> {
  const owner = await readContract(client, "registry", "ownerOf", parameters, parameters);
  return owner === NOBODY ? undefined : owner;
}
