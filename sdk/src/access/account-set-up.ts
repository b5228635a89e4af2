import type { Client } from "../client/client.ts";
import { signing } from "../client/write.ts";
import { directoryIfInvited } from "../pools/network-pool.ts";
import { askAllowance } from "./allowance.ts";
import { userWithAccount } from "./directory.ts";

const recorded = new WeakSet<Client>();

/** What an account signs to have its jobs count against an invitation. */
export const accountStatement = (chainId: number, user: string): string =>
  `This account posts jobs on CONUN network ${chainId} with the invitation "${user}".`;

/**
 * Does what would delay an account's first job in a lab by a block each: it draws an advance, gets gas, and has the account
 * recorded as the user's. Repeating it sends nothing.
 *
 * @throws ConunError `QUOTA_EXCEEDED`, `INVITATION_REFUSED`, `CHAIN_UNAVAILABLE`, `RELAY_REFUSED`.
 */
export async function setUpAccount(client: Client, user: string, signal?: AbortSignal): Promise<void> {
  const { signer, tx } = signing(client);
  const signature = await signer.signMessage(accountStatement(client.chainId, user));
  // Any transfer for a job includes the advance.
  await askAllowance(client, { purpose: "job", amount: 1n, signal });
  await Promise.all([askAllowance(client, { purpose: "job", amount: 0n, signature, signal }), tx.topUp?.(0n, signal)]);
}

/**
 * Has the client's account recorded as its user's, unless it is already. A lab's machines run only such an account's jobs.
 *
 * @throws ConunError `INVITATION_REFUSED`, `CHAIN_UNAVAILABLE`.
 */
export async function recordAccount(client: Client, signal: AbortSignal): Promise<void> {
  if (recorded.has(client)) return;
  const { signer, address } = signing(client);
  const { reader, users = [] } = (await directoryIfInvited(client, signal)) ?? {};
  if (reader !== undefined && userWithAccount(users, address)?.name !== reader) {
    const signature = await signer.signMessage(accountStatement(client.chainId, reader));
    await askAllowance(client, { purpose: "job", amount: 0n, signature, signal });
  }
  recorded.add(client);
}
