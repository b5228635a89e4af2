import { duration, pairs, roughCon, SYSTEM_VARIABLE, timeText } from "@conun/cli-kit/internal";
import { LOCAL_CHAIN_ID } from "@conun/sdk";
import type { NodeRecord } from "../fleet/public/node-record.ts";
import type { FleetOutlook, Statement, Terms } from "../fleet/public/protocol.ts";
import { typed } from "../installation/commands.ts";
import { evidenceText } from "./exclusion-shown.ts";

const amount = (wei: string): string => roughCon(BigInt(wei));

export const shareText = ({ sharePercent, holdBackPercent, holdBackDays }: Terms): string =>
  `The coordinator keeps ${sharePercent} % of the pay, and holds ${holdBackPercent} % of your part back for ${holdBackDays} days.`;

/** What a machine with so many cores can expect. Undefined if the coordinator is of a release that does not say. */
export function outlookText({ outlook }: Terms, cores: number): string | undefined {
  if (outlook === undefined) return undefined;
  const { firstDay, later, waitSeconds } = outlook;
  const useText = (use: FleetOutlook["later"], when: string): string[] =>
    use === undefined
      ? []
      : [`${roughCon(BigInt(use.hourlyPay) * BigInt(cores))} an hour ${when} (${use.busyPercent} % busy)`];
  const uses = [...useText(firstDay, "on its first day"), ...useText(later, "after its first day")];
  if (uses.length === 0) return "This fleet has had no nodes lately, so it cannot estimate your wait or your earnings.";
  if (!firstDay?.busyPercent && !later?.busyPercent)
    return "This fleet's nodes have had almost no work in the last hour. Expect to wait.";
  const wait =
    waitSeconds === undefined
      ? ""
      : `While there was work, new nodes waited about ${duration(Math.max(1, waitSeconds))} for a first task. `;
  return `${wait}Judging by the last hour, this machine would earn about ${uses.join(", and ")}.`;
}

export const TRUST = "You trust it for what is unpaid. CON pays for computing, and cannot be cashed out.";

export function warningOf({ excluded, isPayoutBlocked }: Statement): string | undefined {
  if (excluded !== undefined) return `The coordinator has excluded this node: ${excluded}`;
  return isPayoutBlocked ? "The coordinator cannot pay at present." : undefined;
}

export const earnedText = ({ earned, heldBack, paid }: Statement): string =>
  `Earned ${amount(earned)}, held back ${amount(heldBack)}, paid ${amount(paid)}.`;

/** Flags, so that the user's own wallet and network stay as they are. */
export function spendText({ terms: { network }, wallet }: NodeRecord): string {
  const known = network.url ?? (network.chainId === LOCAL_CHAIN_ID ? "local" : undefined);
  const command = typed(["conun", "job", "run", "PROGRAM", "--network", known ?? "NAME", "--wallet", wallet]);
  const where = known === undefined ? `, on the network with chain id ${network.chainId}` : "";
  return `To spend what was paid${where}:\n  ${process.env[SYSTEM_VARIABLE] ? "sudo " : ""}${command}`;
}

/** A public node's account, for `status` and `earnings`. */
export function nodeText(record: NodeRecord): string {
  const { address, at, statement, terms } = record;
  const threshold = BigInt(terms.minPayout) > 0n ? ` of reaching ${amount(terms.minPayout)}` : "";
  const rule = `paid within ${Math.ceil(terms.payoutSeconds / 3600)} h${threshold}`;
  const table = pairs([
    ["node", address],
    ["coordinator", `${terms.url}, which keeps ${terms.sharePercent} %; its figures of ${timeText(at / 1000)}`],
    ["warning", warningOf(statement)],
    ["tasks", `${statement.tasks}`],
    ["pending", `${amount(statement.pending)}, until the results are final`],
    ["earned", amount(statement.earned)],
    ["  held back", `${amount(statement.heldBack)}, for ${terms.holdBackDays} days`],
    ["  due", `${amount(statement.due)}, ${rule}`],
    ["  paid", amount(statement.paid)],
  ]);
  return [table, evidenceText(record) ?? [], spendText(record)].flat().join("\n\n");
}
