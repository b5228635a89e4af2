import { isPrivate, type Job, sameAddress } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import { connect } from "../../connect.ts";
import type { Context } from "../../globals.ts";
import { ownAddress } from "../wallet.ts";

/**
 * Unlocks the wallet if it is needed to decrypt a job: the key follows from its signature.
 *
 * @returns Undefined if the job is public, `reader` can decrypt it already, or it is another account's.
 */
export async function privateReader(context: Context, reader: Conun, { spec }: Job): Promise<Conun | undefined> {
  if (!isPrivate(spec) || sameAddress(reader.address, spec.requester)) return undefined;
  const account = await ownAddress(context).catch(() => undefined);
  return sameAddress(account, spec.requester) ? connect(context, { signer: "required" }) : undefined;
}
