import { JsonRpcApiProvider, toQuantity } from "ethers";
import { abortable } from "../abort.ts";
import type { Client } from "../client/client.ts";
import { signing } from "../client/write.ts";
import { chainError } from "../errors/revert.ts";
import { secretFor } from "../http/invitations.ts";
import { ALLOWANCE_METHOD, type AllowanceGrant, type AllowancePurpose } from "../protocol/access.ts";
import { sawBlock } from "../rpc/newest.ts";
import { pollUntilFound } from "../rpc/poll.ts";
import { quotaErrorIn } from "../rpc/refusals.ts";

interface AllowanceRequest {
  readonly purpose: AllowancePurpose;
  readonly amount: bigint;
  /** Only checks the quota. */
  readonly dryRun?: boolean | undefined;
  readonly signal?: AbortSignal | undefined;
}

/**
 * On a closed network, checks that an amount fits the invitation's quota, and has a validator send the CON that the client's
 * account lacks for it. Does nothing without an invitation.
 *
 * @returns Whether CON was sent, or would be in a dry run.
 * @throws ConunError `QUOTA_EXCEEDED`, `INVITATION_REFUSED`, `CHAIN_UNAVAILABLE`.
 */
export async function drawAllowance(client: Client, request: AllowanceRequest): Promise<boolean> {
  const { hash, wouldSend } = await askAllowance(client, request);
  return hash !== undefined || wouldSend === true;
}

/** The largest budget that the invitation's compute quota allows now; undefined without such a quota. */
export async function availableQuota(client: Client, signal?: AbortSignal): Promise<bigint | undefined> {
  const { available } = await askAllowance(client, { purpose: "job", amount: 0n, dryRun: true, signal });
  return available === undefined ? undefined : BigInt(available);
}

/** With the `signature` of an `accountStatement`, the validator also records the account as the user's. */
export async function askAllowance(
  client: Client,
  { purpose, amount, dryRun, signature, signal }: AllowanceRequest & { readonly signature?: string },
): Promise<AllowanceGrant> {
  const { provider, rpc, pollingMs } = client;
  const isInvited = rpc?.health().some(({ url }) => secretFor(url) !== undefined);
  if (!isInvited || !(provider instanceof JsonRpcApiProvider)) return {};
  const request = { account: signing(client).address, purpose, amount: toQuantity(amount), dryRun, signature };
  try {
    const grant: AllowanceGrant = await abortable(provider.send(ALLOWANCE_METHOD, [request]), signal);
    const { hash } = grant;
    if (hash === undefined) return grant;
    // The next request may go to a validator that is a block behind.
    const look = async () => (await provider.getTransactionReceipt(hash)) ?? undefined;
    sawBlock(provider, (await pollUntilFound(look, pollingMs, signal))?.blockNumber ?? 0);
    return grant;
  } catch (error) {
    signal?.throwIfAborted();
    throw quotaErrorIn(error) ?? chainError(error, "Drawing on the invitation's quota");
  }
}
