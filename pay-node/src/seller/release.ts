import { X402_ADDRESSES } from "@conun/contracts";
import { authCaptureEscrowAbi } from "@conun/contracts/internal";
import { type Client, ConunError, NOBODY } from "@conun/sdk";
import type { TransactionManager } from "@conun/sdk/internal";
import { PayContract } from "@conun/sdk/pay";
import type { Hold } from "./books.ts";
import { refOf } from "./outbox.ts";

/** The step that brings a payment in. */
export const BRING = "bring";

export const TRANSFER = ["function transfer(address, uint256) returns (bool)"];
/** The escrow's words for a payment that has gone back to its payer, or has to. */
const OVER = ["AfterAuthorizationExpiry", "InsufficientAuthorization", "ZeroAuthorization"];

/**
 * Gives the seller what is due of a hold, and its payer the rest. It goes by what the account has sent, so it may be
 * called again after whatever ended it: nothing is sent twice, and nothing goes back that never came.
 */
export async function release(client: Client, { id, scheme, token, payer, amount, due = 0n }: Hold): Promise<void> {
  const tx = client.tx as TransactionManager;
  const ref = refOf(id, BRING);
  const brought = await tx.record(ref);
  if (brought === undefined || brought.status === "dropped" || brought.status === "reverted") return;
  await tx.send(brought, { ref }); // waits for the one that was sent
  const once = async (contract: PayContract, name: string, args: readonly unknown[]): Promise<void> =>
    void (await sendOnce(client, id, contract, name, args));
  if (scheme === "exact") return once(new PayContract(client, token, TRANSFER), "transfer", [payer, amount - due]);
  const escrow = new PayContract(client, X402_ADDRESSES.escrow, authCaptureEscrowAbi);
  const [terms] = escrow.codec.decodeFunctionData("authorize", brought.data);
  if (due > 0n) await once(escrow, "capture", [terms, due, 0n, NOBODY]);
  if (due < amount) await once(escrow, "void", [terms]);
}

/** Calls a function once under an id, and again where that was reverted. @returns False if the escrow says that it is over. */
export async function sendOnce(
  client: Client,
  id: string,
  contract: PayContract,
  name: string,
  args: readonly unknown[],
): Promise<boolean> {
  let attempt = 0;
  while ((await client.tx?.record(refOf(id, name + attempt)))?.status === "reverted") attempt++;
  try {
    await contract.write(name, args, { ref: refOf(id, name + attempt) });
    return true;
  } catch (error) {
    if (error instanceof ConunError && OVER.includes(String(error.details.errorName))) return false;
    throw error;
  }
}
