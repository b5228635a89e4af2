import { coinName } from "@conun/cli-kit/internal";
import { type Address, formatCon, getBondCredit, withdrawBonds } from "@conun/sdk";
import { connect } from "../../connect.ts";
import type { Context } from "../../globals.ts";

/** `conun dispute withdraw`: takes out the coins that games and data requests have left to the account. */
export async function withdrawCommand(context: Context): Promise<void> {
  const { signal, out, dryRun } = context;
  await using conun = await connect(context, { signer: "required" });
  const amount = await getBondCredit(conun.client, { account: conun.address as Address, signal });
  if (amount > 0n && !dryRun) await withdrawBonds(conun.client, { signal });
  const text = `${formatCon(amount)} ${coinName(conun.client.deployment)} ${dryRun ? "can be withdrawn" : "withdrawn"}`;
  out.result({ ok: true, ...(dryRun ? { dryRun } : {}), amount }, text);
}
