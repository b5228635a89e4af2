import { type Address, exitCode, sameAddress } from "@conun/sdk";
import type { ClaimedRows } from "@conun/sdk/internal/pay";
import type { PayList } from "@conun/sdk/pay";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { activity } from "../../../output/activity.ts";
import { count } from "../../../output/output.ts";
import { confirmSpending } from "../../job/plan/confirm.ts";
import { ownAddress } from "../../wallet.ts";
import { inboxOf } from "./inbox.ts";
import { type Found, standingOf } from "./rows.ts";
import { openList, openSession, type Session } from "./session.ts";

export interface ClaimOptions {
  readonly all?: true;
  readonly address?: Address;
  readonly token?: Address;
  readonly hub?: string;
}

/** Refused rows that are named. */
const NAMED = 20;

/** `conun pay list claim`. @returns The exit code. */
export async function listClaim(context: Context, name: string | undefined, options: ClaimOptions): Promise<number> {
  const { out, signal, dryRun } = context;
  const { all, hub } = options;
  await using session = await openSession(context, dryRun || hub !== undefined ? "none" : "required");
  if (all) {
    if (name === undefined || options.address !== undefined)
      throw cliError("USAGE", "--all needs a list, and cannot be used with --address.");
    return await claimAll(context, session, (await openList(session, name, signal)).list); // before it is disconnected
  }
  const [claims, lines, refused]: [object[], string[], Found[]] = [[], [], []];
  for (const { list, row, state } of await standingOf(await chosenRows(context, session, name, options), signal)) {
    const what = `${(await session.money(list.terms.token))(row.amount)} to ${row.to}`;
    if (state !== "open" && name === undefined) continue;
    if (state === "claimed") lines.push(`already sent: ${what}`);
    else if (dryRun) lines.push(`${state === "open" ? "would be sent" : "was reclaimed"}: ${what}`);
    else {
      const done =
        hub === undefined ? await list.claim([row.index], { signal }) : await list.relay(row.index, hub, { signal });
      if (done && done.refused.length > 0) refused.push({ list, row });
      else lines.push(`sent: ${what}`);
    }
    const now = dryRun ? state : refused.at(-1)?.row === row ? "refused" : "claimed";
    claims.push({ ...row, token: list.terms.token, state: now });
  }
  lines.push(...refused.map(({ row }) => refusalText(row)));
  if (lines.length === 0) lines.push("There is nothing to claim.");
  out.result({ ok: refused.length === 0, ...(dryRun && { dryRun }), claims }, lines.join("\n"));
  return refused.length === 0 ? exitCode.ok : exitCode.chain;
}

const refusalText = ({ index, to }: Found["row"]): string => `the token refuses to pay row ${index}, to ${to}`;

/** The row that a code names; else an account's rows in a list, or in all lists of one token. */
async function chosenRows(
  context: Context,
  session: Session,
  name: string | undefined,
  options: ClaimOptions,
): Promise<readonly Found[]> {
  const { signal } = context;
  const opened = name === undefined ? undefined : await openList(session, name, signal);
  if (opened?.index !== undefined) return [{ list: opened.list, row: await opened.list.row(opened.index, { signal }) }];
  const account = options.address ?? (await ownAddress(context));
  if (opened === undefined) {
    // A stranger's token is never called unasked: it could burn all the gas that it is given.
    const { found } = await inboxOf(context, session, account);
    const wanted = found.filter(({ list }) =>
      sameAddress(list.terms.token, options.token ?? session.client.deployment.token),
    );
    if (wanted.length < found.length)
      context.out.note("Claim rows in other tokens with their codes or with --token: see `conun pay list inbox`.");
    return wanted;
  }
  const { list } = opened;
  const rows = await list.rowsOf(account, { signal });
  if (rows.length > 0) return rows.map((row) => ({ list, row }));
  throw cliError("USAGE", `List ${list.id} has no row for ${account}.`, {
    hint: "Give another --address, or claim every row with --all.",
  });
}

async function claimAll(context: Context, session: Session, list: PayList): Promise<number> {
  const { out, signal, dryRun } = context;
  const { rows, transactions, gas } = await list.estimateClaim("all", { signal });
  const cost = `${count(transactions, "transaction")}${gas ? ` and about ${gas.toLocaleString("en")} gas` : ""}`;
  if (dryRun) {
    const text = `${count(rows, "row")} would be sent, using ${cost}\nnothing was sent (--dry-run)`;
    out.result({ ok: true, dryRun, list: list.id, rows, transactions, gas }, text);
    return exitCode.ok;
  }
  if (rows > 0) await confirmSpending(context, `Pay out ${count(rows, "row")}, using ${cost} at your expense?`);
  let done: ClaimedRows;
  {
    using shown = activity(out);
    done = await list.claim("all", {
      signal,
      onProgress: (soFar) => shown.begin(`sent ${soFar.rows} of ${rows} rows`),
    });
  }
  const gasUsed = done.receipts.reduce((sum, receipt) => sum + receipt.gasUsed, 0n);
  const lines = [
    `sent ${(await session.money(list.terms.token))(done.amount)} to ${count(done.rows, "row")}, for ${gasUsed} gas`,
  ];
  const { refused } = done;
  for (const index of refused.slice(0, NAMED)) lines.push(refusalText(await list.row(index, { signal })));
  if (refused.length > NAMED) lines.push(`and ${refused.length - NAMED} more`);
  const value = {
    list: list.id,
    rows: done.rows,
    amount: done.amount,
    transactions: done.receipts.length,
    gasUsed,
    refused,
  };
  out.result({ ok: refused.length === 0, ...value }, lines.join("\n"));
  return refused.length === 0 ? exitCode.ok : exitCode.chain;
}
