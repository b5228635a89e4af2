import { getRewardClaim, type Job, sameAddress } from "@conun/sdk";
import { hasCode } from "@conun/sdk/internal";
import type { Conun } from "@conun/sdk/node";
import { connect } from "../../../connect.ts";
import type { Context } from "../../../globals.ts";
import { ownAddress } from "../../wallet.ts";

/**
 * Unlocks the wallet only if `job get` may have something to sign: to settle our own job, to claim a reward, or to challenge
 * a result that is not final.
 *
 * @param reader A connection for which no wallet was unlocked. On the local network it may already sign.
 * @returns A connection that signs, which may be `reader`; undefined if nothing is to be signed.
 */
export async function signerFor(context: Context, reader: Conun, job: Job): Promise<Conun | undefined> {
  const { out, signal } = context;
  const account = await ownAddress(context).catch((error: unknown) => {
    if (!hasCode(error, "KEYSTORE_MISSING") || context.config.wallet !== undefined) throw error;
  });
  if (account === undefined) {
    out.note("there is no wallet: results are fetched and checked, but nothing is settled or challenged");
    return undefined;
  }
  if (sameAddress(reader.address, account)) return reader;
  const unlock = () => connect(context, { signer: "required" });
  if (sameAddress(account, job.spec.requester)) return unlock();
  for (const { batch, assignments } of (await job.state({ signal })).batches.values()) {
    for (const { slot, turn } of assignments.filter(({ status }) => status === "refuted")) {
      const { kind } = await getRewardClaim(reader.client, { jobId: job.id, batch, slot, turn, account, signal });
      if (kind === "pledged" || kind === "right") return unlock();
    }
  }
  if ((await job.wait({ until: () => true, signal })).done) return undefined;
  return unlock().catch((error: unknown) => {
    if (!hasCode(error, "PASSWORD_MISSING")) throw error;
    out.note("the wallet stays locked without a password: wrong results are corrected, but not challenged");
    return undefined;
  });
}
