import { directoryFor, findFolders, foldersNamed, openFolder, reportFor } from "@conun/network-node/internal";
import { formatCon } from "@conun/sdk";
import type { UsageReport, UserUsage } from "@conun/sdk/internal";
import { spreadsheetText, threadHoursFigure } from "@conun/sdk/internal";
import { isLab, sizeText } from "@conun/sdk/internal/pools";
import { getUsage } from "@conun/sdk/members";
import { isMemberAddress } from "@conun/sdk/node";
import { networkOf } from "../../../connect.ts";
import type { Context } from "../../../globals.ts";
import { noteLab, wordsFor } from "../../../lab/words.ts";
import { count, table } from "../../../output/output.ts";
import { lineOf } from "../../economy/act.ts";
import { foldersHere } from "../folders-here.ts";
import type { MemberOption } from "../member-option.ts";

interface UsageOptions extends MemberOption {
  readonly month?: string;
  readonly csv?: boolean;
}

async function reportOf(context: Context, { member, month }: UsageOptions): Promise<UsageReport> {
  const { config, signal } = context;
  const isAdministrator =
    config.network === "local" || (!isMemberAddress(config.network) && (await findFolders(".")).length > 0);
  if (member !== undefined || isAdministrator) {
    const own = await openFolder((await foldersNamed(member))[0]);
    const report = await reportFor(own, { month, signal });
    noteLab(context, isLab(await directoryFor(own, signal).catch(() => undefined)));
    return report;
  }
  const network = await networkOf(context);
  // On a validator's machine, only `--network INVITATION` asks for one user's view.
  const [folder] = config.networkSource === "--network" ? [] : await foldersHere(network);
  if (folder !== undefined) return reportFor(folder, { month, signal });
  const { rpc } = network;
  return getUsage(
    rpc.map((url) => url.replace(/\/rpc$/, "")),
    { month, signal },
  );
}

const conOf = (wei: string | null): string => (wei === null ? "" : formatCon(BigInt(wei)));
const rounded = (value: number): string =>
  value.toLocaleString("en", { maximumSignificantDigits: 4, useGrouping: false });

/** Spreadsheets would turn a name such as 007, 1e5 or 3-4 into a number or a date, and run one that is a formula. */
const nameCell = (name: string): string =>
  `"${(/^[\d.]|^(true|false)$/i.test(name) ? `'${name}` : spreadsheetText(name)).replaceAll('"', '""')}"`;

const CSV: Readonly<Record<string, (user: UserUsage) => unknown>> = {
  name: ({ name }) => nameCell(name),
  state: ({ state }) => state,
  expires: ({ expires }) => expires,
  from: ({ from }) => from,
  until: ({ until }) => until,
  jobs: ({ jobs }) => jobs,
  compute_con: ({ computeUsed }) => conOf(computeUsed),
  compute_quota_con: ({ computeQuota }) => conOf(computeQuota),
  uploaded_bytes: ({ uploadedBytes }) => uploadedBytes,
  storage_quota_bytes: ({ storageQuota }) => storageQuota,
  quota_per: ({ per }) => per,
  output_bytes: ({ outputBytes }) => outputBytes,
  output_quota_bytes: ({ outputQuota }) => outputQuota,
  thread_hours: ({ time }) => time?.threadHours.toFixed(6),
  estimated_thread_hours: ({ time }) => time?.estimatedThreadHours.toFixed(6),
  gpu_hours: ({ time }) => time?.gpuHours.toFixed(6),
  uncounted_batches: ({ time }) => time?.uncountedBatches,
};

/** The byte order mark tells Excel that this is UTF-8. */
export const usageCsv = (users: readonly UserUsage[]): string =>
  `\uFEFF${[Object.keys(CSV), ...users.map((user) => Object.values(CSV).map((cell) => cell(user)))].join("\n")}`;

function threadHoursText({ time }: UserUsage): string {
  if (time === undefined) return "-";
  return `${time.estimatedThreadHours > 0 ? "~" : ""}${rounded(time.threadHours)}${time.uncountedBatches > 0 ? "+" : ""}`;
}

function quotaLeftText({ computeUsed, computeQuota, machines }: UserUsage): string {
  if (machines !== undefined) return "-";
  if (computeQuota === null) return "no limit";
  const [used, quota] = [BigInt(computeUsed), BigInt(computeQuota)];
  return `${threadHoursFigure(used < quota ? quota - used : 0n)} of ${threadHoursFigure(quota)}`;
}

/** What each mark in the column of thread-hours means. */
const MARKS: readonly (readonly [RegExp, string])[] = [
  [
    /^~/,
    "~ Partly estimated: WebAssembly by its steps, private or expired programs by their price (a GPU as 25 threads, not as GPU-hours).",
  ],
  [/\+$/, "+ Without jobs that have a price of their own and a private or expired program."],
  [/^-$/, "- The validator is still counting hours."],
];

function usageText({ closed, users }: UsageReport, month: string | undefined, inLab: boolean): string {
  const of = (used: string, quota: string | undefined): string => (quota && !month ? `${used} of ${quota}` : used);
  const sizeOf = (used: number, quota: number | null): string =>
    of(sizeText(used), quota === null ? "" : sizeText(quota));
  const list = table(users, {
    user: ({ name }) => lineOf(name),
    state: ({ state, machines }) => (machines === undefined ? state : `${state}, for ${count(machines, "machine")}`),
    jobs: ({ jobs }) => jobs,
    ...(inLab
      ? month === undefined && { "quota left (thread-hours)": quotaLeftText }
      : {
          "compute (CON)": (user: UserUsage) => of(rounded(Number(conOf(user.computeUsed))), conOf(user.computeQuota)),
        }),
    uploads: (user) => sizeOf(user.uploadedBytes, user.storageQuota),
    outputs: (user) => (user.stake === null ? "-" : sizeOf(user.outputBytes, user.outputQuota)),
    ...(month === undefined && { renews: ({ until }: UserUsage) => until.slice(0, 10) }),
    expires: ({ expires }) => expires?.slice(0, 16).replace("T", " ") ?? "never",
    "thread-hours": threadHoursText,
    "GPU-hours": ({ time }) => (time === undefined ? "-" : rounded(time.gpuHours)),
  });
  const state = closed ? "The network is closed." : "The network is open: quotas do not apply.";
  const notes = MARKS.filter(([mark]) => users.some((user) => mark.test(threadHoursText(user)))).map(
    ([, note]) => note,
  );
  return [
    users.length === 0 ? "Nobody has been invited." : list,
    "",
    ...notes,
    "Hours count finished tasks, not running or stopped ones.",
    ...(inLab && month === undefined ? ["Unfinished jobs reserve quota, and return what they do not use."] : []),
    `${state} Times are in UTC.`,
  ].join("\n");
}

/** `conun network usage` */
export async function usageCommand(context: Context, options: UsageOptions): Promise<void> {
  const report = await reportOf(context, options);
  context.out.result(
    { ok: true, ...report },
    options.csv ? usageCsv(report.users) : usageText(report, options.month, wordsFor(context).isLab),
  );
}
