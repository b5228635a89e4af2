import type { Address } from "@conun/sdk";
import type { PayTable } from "@conun/sdk/internal/pay";
import { getPayToken, type ListPlan, type SentList } from "@conun/sdk/pay";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { activity, doing } from "../../../output/activity.ts";
import { count, pairs, timeText } from "../../../output/output.ts";
import { argumentText, pathText } from "../../../output/words.ts";
import { lineOf } from "../../economy/act.ts";
import { confirmSpending } from "../../job/plan/confirm.ts";
import { ownAddress } from "../../wallet.ts";
import { ListFiles } from "./files.ts";
import { keptText } from "./keep.ts";
import { openSession, type Session } from "./session.ts";
import { readTableFile, type TableOptions } from "./table.ts";

export interface SendOptions extends TableOptions {
  readonly token?: Address;
  readonly key?: string;
  readonly days?: number;
  readonly app?: string;
  readonly out?: string;
}

const STEPS = { building: "encrypting and hashing the rows", storing: "storing the rows", paying: "paying" };
const AGAIN = "To pay this table again, give a new --key, such as the month.";

/** `conun pay list send`. */
export async function listSend(context: Context, name: string, options: SendOptions): Promise<void> {
  const { out, signal, dryRun } = context;
  const { key, days = 90 } = options;
  const app = options.app === undefined ? undefined : appOf(options.app);
  if (key?.trim() === "") throw cliError("USAGE", "--key is empty.", { hint: "Give a text, such as the month." });
  await using session = await openSession(context, dryRun ? "none" : "required");
  const { client, lists } = session;
  const token = await getPayToken(client, options.token, { signal });
  const table = await doing(out, "reading the table", false, () =>
    readTableFile(client, name, { ...options, token }, signal),
  );
  const payer = dryRun ? await ownAddress(context) : client.address;
  const plan = await lists.plan({ token, payments: table.payments, key, payer, signal });
  const money = await session.money(token.address);
  const files = new ListFiles(name, options.out);
  const facts = { rows: plan.rows.length, total: plan.total, token: token.address, payer: plan.payer };

  if (plan.paid === undefined) {
    const summary = await summaryOf(session, { table, plan, days });
    if (dryRun) {
      const value = { ok: true, dryRun, ...facts, balance: plan.balance, notes: table.notes };
      return out.result(value, `${summary}\nnothing was sent (--dry-run)`);
    }
    out.note(summary);
    await confirmSpending(context, `Pay ${money(plan.total)} to ${count(facts.rows, "row")}?`, false);
  } else {
    const before = `${key === undefined ? "This table" : "This key"} was paid before, as list ${plan.paid}. ${AGAIN}`;
    if (dryRun)
      return out.result({ ok: true, dryRun, ...facts, paid: plan.paid }, `${before}\nnothing was sent (--dry-run)`);
    out.note(before);
  }

  let sent: SentList;
  {
    using shown = activity(out);
    sent = await lists.send(plan, { days, files, signal, onStep: (step) => shown.begin(STEPS[step]) });
  }
  const { list, receipt, kept } = sent;
  await files.keepOnly(list.id);
  const [file, codes] = [files.path(list.id), await files.writeCodes(list, table, plan, app)];
  const { until } = list.terms;
  const value = { list: list.id, sent: receipt !== undefined, transaction: receipt?.hash, gasUsed: receipt?.gasUsed };
  const text = pairs([
    [
      "paid",
      receipt === undefined ? "before; nothing was sent now" : `${money(plan.total)}, for ${receipt.gasUsed} gas`,
    ],
    ["list", list.id],
    ["claimable", `until ${timeText(until)}`],
    ["stored", keptText(kept, list, pathText(file))],
    ["its file", `${pathText(file)}: keep it, because claiming needs the rows`],
    ["codes", `${pathText(codes)}: give each recipient their own`],
    ["or send it", `conun pay list claim ${argumentText(pathText(file))} --all`],
  ]);
  out.result({ ok: true, ...value, ...facts, until, keptUntil: kept.until, file, codes }, text);
}

function appOf(text: string): string {
  const url = URL.parse(text);
  if (url !== null && /^https?:$/.test(url.protocol)) return `${url.origin}${url.pathname}`;
  throw cliError("USAGE", `--app: "${text}" is not an http(s) address.`);
}

interface Planned {
  readonly table: PayTable;
  readonly plan: ListPlan;
  readonly days: number;
}

async function summaryOf(session: Session, { table, plan, days }: Planned): Promise<string> {
  const { payments, names, columns } = table;
  const money = await session.money(plan.token.address);
  const byAmount = payments.toSorted((a, b) => Number(a.amount - b.amount));
  const rowText = (row: (typeof payments)[number] | undefined) => row && `${money(row.amount)} in line ${row.line}`;
  const called = (at: number | undefined): string => `"${lineOf(names[at ?? -1] ?? "", 40)}"`;
  const unread = [...names.keys()].filter((at) => !Object.values(columns).includes(at));
  const messages = payments.filter(({ message }) => message !== undefined).length;
  return pairs([
    ["pays", `${money(plan.total)} to ${count(payments.length, "row")}`],
    ["from", `${plan.payer}, which holds ${plan.balance < plan.total ? "only " : ""}${money(plan.balance)}`],
    ["smallest", rowText(byAmount[0])],
    ["largest", rowText(byAmount.at(-1))],
    ["columns", `${called(columns.address)} gets ${called(columns.amount)}`],
    ["not read", unread.length === 0 ? undefined : unread.slice(0, 20).map(called).join(", ")],
    [
      "messages",
      messages === 0 ? "none" : `${messages} from ${called(columns.message)}, each readable only by its recipient`,
    ],
    ["public", "all addresses and amounts, and which rows have a message"],
    ["claimable", `${count(days, "day")}; only then can you reclaim what is left`],
    ...table.notes.map((note) => ["note", note] as const),
  ]);
}
