// How a machine joins a closed network with an invitation for machines.
import type { JsonRpcApiProvider, Signer } from "ethers";
import { abortable } from "../abort.ts";
import type { Client } from "../client/client.ts";
import { chainError } from "../errors/revert.ts";
import { encodeWorkerProfile, type WorkerProfile } from "../pools/profile.ts";
import { quotaErrorIn } from "../rpc/refusals.ts";
import { JOIN_METHOD, PROFILE_METHOD } from "./methods.ts";

/** Like a host name. */
export const MACHINE_NAME: RegExp = /^[\p{L}\p{N}][\p{L}\p{M}\p{N}._-]{0,63}$/u;
/** CON that a machine gets for gas beside its stake: a hundred million batches at the usual price. */
export const MACHINE_GAS_CON = 100;

interface Joining {
  /** The invitation's name. */
  readonly user: string;
  /** SHA-256 of the secret that the machine uses from then on. */
  readonly hash: string;
}

/** What both keys of a machine sign. */
export const joinStatement = (chainId: number, { user, hash }: Joining): string =>
  `This machine joins CONUN network ${chainId} with the invitation "${user}" and the secret of hash ${hash}.`;

interface JoinRequest extends Joining {
  readonly name: string;
  /** Otherwise a machine keeps its earlier name, and a name that is taken gets a number. */
  readonly isNameChosen: boolean;
  readonly owner: Signer;
  readonly operator: Signer;
  readonly signal: AbortSignal;
}

/**
 * Takes a place of the client's invitation, unless this owner has one.
 *
 * @returns The machine's name; undefined on a network that is open.
 * @throws ConunError `QUOTA_EXCEEDED` if there is no place for it.
 */
export async function joinAsMachine(client: Client, request: JoinRequest): Promise<string | undefined> {
  const { name, isNameChosen, hash, signal } = request;
  const statement = joinStatement(client.chainId, request);
  const ownerSignature = await request.owner.signMessage(statement);
  const operatorSignature = await request.operator.signMessage(statement);
  const params = [{ name, isNameChosen, hash, ownerSignature, operatorSignature }];
  return (await askValidator(client, { method: JOIN_METHOD, params, action: "Joining the network" }, signal)).name;
}

/** Has a validator record the profile of the machine whose secret the client uses. That takes neither stake nor gas. */
export async function recordProfile(client: Client, profile: WorkerProfile, signal: AbortSignal): Promise<void> {
  const params = [encodeWorkerProfile(profile)];
  await askValidator(client, { method: PROFILE_METHOD, params, action: "Recording the machine's profile" }, signal);
}

async function askValidator(
  client: Client,
  { method, params, action }: { readonly method: string; readonly params: unknown[]; readonly action: string },
  signal: AbortSignal,
): Promise<{ readonly name?: string }> {
  try {
    return await abortable((client.provider as JsonRpcApiProvider).send(method, params), signal);
  } catch (error) {
    signal.throwIfAborted();
    throw quotaErrorIn(error) ?? chainError(error, action);
  }
}
