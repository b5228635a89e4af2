import { roughCon } from "@conun/cli-kit/internal";
import { type Address, failure, formatCon } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import { connect } from "../connect.ts";
import type { Context } from "../globals.ts";
import { COMMAND } from "../name.ts";
import { conText, pairs } from "../output/output.ts";
import { confirmSpending } from "./job/plan/confirm.ts";
import { ownAddress } from "./wallet.ts";

/** `conun prepaid show`: what the account has prepaid in the market, and what it holds itself. */
export async function prepaidShow(context: Context): Promise<void> {
  await using conun = await connect(context, { signer: "optional" });
  const address = await ownAddress(context);
  const { prepaid, con } = await holdings(conun, address);
  const balances = (await conun.earlier()).map(async (one) => ({
    market: one.client.deployment.market,
    prepaid: await one.prepaid(address),
  }));
  const earlier = (await Promise.all(balances)).filter((one) => one.prepaid > 0n);
  const hints = earlier.map(
    ({ market, prepaid }) =>
      `\n${conText(prepaid)} are prepaid in an earlier market: ${COMMAND} prepaid withdraw ${formatCon(prepaid)} --market ${market}`,
  );
  const rows = [
    ["address", address],
    ["prepaid", roughCon(prepaid, "down")],
    ["holds", roughCon(con, "down")],
  ] as const;
  context.out.result(
    { ok: true, address, prepaid, con, ...(earlier.length > 0 && { earlier }) },
    pairs(rows) + hints.join(""),
  );
}

/** `conun prepaid deposit CON`: moves CON of the account into its prepaid balance. */
export function prepaidDeposit(context: Context, amount: bigint): Promise<void> {
  return move(context, amount, {
    question: `Deposit ${conText(amount)} in the market to pay for jobs?`,
    after: ({ prepaid }) => prepaid + amount,
    require: ({ con }, address) => {
      if (con >= amount) return;
      const message = `${address} holds ${conText(con)}, but needs ${conText(amount)}.`;
      throw failure("BALANCE_TOO_LOW", message, { details: { address, balance: con, needed: amount } });
    },
    send: (conun) => conun.deposit(amount, { signal: context.signal }),
  });
}

/** `conun prepaid withdraw CON`: moves CON of the prepaid balance back to the account. */
export function prepaidWithdraw(context: Context, amount: bigint): Promise<void> {
  return move(context, amount, {
    question: `Withdraw ${conText(amount)} from the prepaid balance?`,
    after: ({ prepaid }) => prepaid - amount,
    require: ({ prepaid }, address) => {
      if (prepaid >= amount) return;
      const message = `${address} has ${conText(prepaid)} prepaid, which is less than ${conText(amount)}.`;
      const hint = "Withdraw less; funds reserved by jobs return when the jobs are settled.";
      throw failure("PREPAID_TOO_LOW", message, { hint, details: { address, balance: prepaid, needed: amount } });
    },
    send: (conun) => conun.withdrawPrepaid(amount, { signal: context.signal }),
  });
}

interface Holdings {
  readonly prepaid: bigint;
  readonly con: bigint;
}

interface Movement {
  readonly question: string;
  /** The prepaid balance that it leads to. */
  readonly after: (before: Holdings) => bigint;
  /** Throws if there is not enough. */
  readonly require: (before: Holdings, address: Address) => void;
  readonly send: (conun: Conun) => Promise<unknown>;
}

async function move(context: Context, amount: bigint, { question, after, require, send }: Movement): Promise<void> {
  const { dryRun, out } = context;
  await using conun = await connect(context, { signer: dryRun ? "optional" : "required" });
  const address = conun.address ?? (await ownAddress(context));
  const before = await holdings(conun, address);
  require(before, address);
  if (dryRun) {
    const prepaid = after(before);
    const text = `the prepaid balance would be ${conText(prepaid)}\nnothing was sent (--dry-run)`;
    return out.result({ ok: true, dryRun, address, amount, prepaid }, text);
  }
  await confirmSpending(context, question);
  await send(conun);
  const prepaid = await conun.prepaid(address);
  out.result({ ok: true, address, amount, prepaid }, `prepaid balance: ${conText(prepaid)}`);
}

async function holdings(conun: Conun, address: Address): Promise<Holdings> {
  const [prepaid, con] = await Promise.all([conun.prepaid(address), conun.balance(address)]);
  return { prepaid, con };
}
