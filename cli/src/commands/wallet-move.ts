import { withHint } from "@conun/cli-kit/internal";
import { type Address, address, ConunError, failure, toCoins, toCon, transfer } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import { connect } from "../connect.ts";
import { cliError } from "../errors.ts";
import type { Context } from "../globals.ts";
import { COMMAND } from "../name.ts";
import { conText } from "../output/output.ts";
import { confirmSpending } from "./job/plan/confirm.ts";
import { requireReceiver } from "./receiver.ts";
import { balancesOf, ownAddress } from "./wallet.ts";

const STILL_PENDING = "The transfer is signed and may still arrive. Repeating this command would send a second one.";

/** `conun wallet send ADDRESS CON`. */
export async function walletSend(context: Context, named: string, amount: bigint): Promise<void> {
  const { dryRun, out, signal } = context;
  const to = address(named);
  if (amount === 0n) throw failure("AMOUNT_INVALID", "The amount must be greater than zero.");
  await using conun = await connect(context, { signer: dryRun ? "optional" : "required" });
  const from = conun.address ?? (await ownAddress(context));
  requireReceiver(conun.client.deployment, to);
  await requireHeld(conun, from, amount);
  if (dryRun) return out.result({ ok: true, dryRun, from, to, amount }, `${to} would get ${conText(amount)}`);
  await confirmSpending(context, `Send ${conText(amount)} to ${to}? This cannot be undone.`);
  const { receipt } = await transfer(conun.client, { to, amount, signal }).catch((error: unknown) => {
    const isPending = error instanceof ConunError && conun.client.tx?.pending().length;
    throw isPending ? withHint(error, STILL_PENDING) : error;
  });
  out.result({ ok: true, from, to, amount, transaction: receipt.hash }, `${to} got ${conText(amount)}`);
}

/** `conun wallet exchange gas CON`, and `conun wallet exchange back [CON]`. Nothing is lost by it, so nothing is asked. */
export async function walletExchange(context: Context, way: "gas" | "back", wanted: bigint | undefined): Promise<void> {
  const { dryRun, out, signal } = context;
  if (way === "gas" && wanted === undefined) {
    throw cliError("USAGE", "The amount to convert to gas is missing.", {
      hint: `For example: ${COMMAND} wallet exchange gas 1`,
    });
  }
  await using conun = await connect(context, { signer: dryRun ? "optional" : "required" });
  const { client } = conun;
  const own = conun.address ?? (await ownAddress(context));
  const done = way === "gas" ? "set aside for gas" : "taken back from gas";
  if (client.deployment.exchange === undefined) {
    throw cliError("USAGE", `CON does not pay for gas on chain ${client.chainId}: there is nothing to exchange.`, {
      hint: "Only private networks have an exchange. On this chain, the native token pays for gas.",
    });
  }
  if (dryRun) {
    const amount = wanted ?? (await balancesOf(conun, own)).gas;
    return out.result({ ok: true, dryRun, address: own, amount }, `up to ${conText(amount)} would be ${done}`);
  }
  const { amount, hash } = await (way === "gas"
    ? toCoins(client, { amount: wanted as bigint, signal })
    : toCon(client, { amount: wanted, signal }));
  const { con, gas } = await balancesOf(conun, own);
  out.result(
    { ok: true, address: own, amount, transaction: hash, con, gas },
    `${conText(amount)} were ${done}; the account holds ${conText(con)}, and ${conText(gas)} for gas`,
  );
}

async function requireHeld(conun: Conun, holder: Address, needed: bigint): Promise<void> {
  const balance = await conun.balance(holder);
  if (balance >= needed) return;
  const message = `${holder} holds ${conText(balance)}, but needs ${conText(needed)}.`;
  throw failure("BALANCE_TOO_LOW", message, { details: { address: holder, balance, needed } });
}
