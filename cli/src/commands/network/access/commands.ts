import type { Actions } from "@conun/cli-kit/internal";
import { DEFAULT_TERMS, MAX_MACHINES, POOL_TERMS } from "@conun/sdk/internal";
import { type Command, InvalidArgumentError, Option } from "commander";
import type { Context } from "../../../globals.ts";
import { compute, whole } from "../../job/options.ts";
import { memberCommand } from "../member-option.ts";
import type { Limit } from "./terms.ts";

const UNITS = { b: 1, kb: 1e3, mb: 1e6, gb: 1e9, tb: 1e12, kib: 2 ** 10, mib: 2 ** 20, gib: 2 ** 30, tib: 2 ** 40 };
const MS = { h: 3_600_000, d: 86_400_000, w: 604_800_000 };
const MAX_WEI = 2n ** 95n;

function conAmount(text: string): bigint {
  const wei = compute(text);
  if (wei >= MAX_WEI) throw new InvalidArgumentError("It is more CON than exists.");
  return wei;
}

function size(text: string): number {
  const [, number, unit = ""] = /^(\d+(?:\.\d+)?) ?([a-z]+)$/.exec(text.toLowerCase()) ?? [];
  const bytes = text === "0" ? 0 : Math.round(Number(number) * UNITS[unit as keyof typeof UNITS]);
  if (Number.isSafeInteger(bytes)) return bytes;
  throw new InvalidArgumentError("It must be a size with a unit, such as 500MB or 20GB, or none.");
}

/** Unix seconds. A date means the end of that day in UTC. */
function expiry(text: string): number {
  const [, count, unit = ""] = /^(\d{1,4})([hdw])$/.exec(text) ?? [];
  const day = new Date(/^\d{4}-\d\d-\d\d$/.test(text) ? text : Number.NaN);
  const isDay = !Number.isNaN(day.getTime()) && day.toISOString().startsWith(text);
  const ms = isDay ? day.getTime() + MS.d : Date.now() + Number(count) * MS[unit as keyof typeof MS];
  if (ms > Date.now()) return Math.floor(ms / 1000);
  throw new InvalidArgumentError(
    "It must be a future date such as 2030-06-30, a time such as 12h, 90d or 4w, or none.",
  );
}

function month(text: string): string {
  if (/^\d{4}-(0[1-9]|1[0-2])$/.test(text)) return text;
  throw new InvalidArgumentError("It must be a month, such as 2027-01.");
}

function stake(text: string): bigint {
  if (/^[1-9]\d{0,9}$/.test(text)) return conAmount(text);
  throw new InvalidArgumentError("It must be a whole number of CON above 0.");
}

const orNone =
  <T>(parse: (text: string) => T) =>
  (text: string): Limit<T> =>
    text === "none" ? text : parse(text);

const withTerms = (command: Command, defaults: Readonly<Record<string, string>> = {}): Command => {
  const usual = (key: string): string => (key in defaults ? ` (default: ${defaults[key]})` : "");
  return command
    .argument("<name>", "the user's name")
    .option(
      "--compute <con>",
      `CON for jobs per period, thread-hours such as 5000h, or none for no limit${usual("compute")}`,
      orNone(conAmount),
    )
    .option("--storage-quota <size>", `uploads per period, or none for no limit${usual("storage")}`, orNone(size))
    .option(
      "--output-quota <size>",
      `its worker's outputs per period, or none for no limit${usual("outputs")}`,
      orNone(size),
    )
    .addOption(new Option("--per <period>", `when quotas renew${usual("per")}`).choices(["day", "week", "month"]))
    .option("--expires <when>", `a date, a time such as 90d, or none${usual("expires")}`, orNone(expiry))
    .option("--worker", "allow the user to run a worker")
    .option(
      "--machines <n>",
      "let this many machines join the network's pool; such an invitation cannot post jobs",
      whole(1, MAX_MACHINES),
    )
    .option(
      "--stake <con>",
      `CON that its worker gets as stake; implies --worker (default with --worker: ${DEFAULT_TERMS.stakeCon})`,
      stake,
    );
};

/** Adds the commands that close a network, and manage its invitations and quotas. */
export function addAccessCommands(group: Command, act: Actions<Context>): void {
  const decisions = () => import("./decisions.ts");
  memberCommand(group, "close")
    .description("admit only users with an invitation, on all validators")
    .action(act(async () => (await decisions()).closeCommand));
  memberCommand(group, "open")
    .description("admit everybody again, without quotas; invitations are kept")
    .action(act(async () => (await decisions()).openCommand));
  memberCommand(group, "trust")
    .description("trust a lab's machines, so that results do not wait for spot checks")
    .option("--undo", "have jobs wait for their spot checks again")
    .action(act(async () => (await import("./trust.ts")).trustCommand));
  withTerms(memberCommand(group, "invite"), {
    compute: `${DEFAULT_TERMS.computeCon}, or ${POOL_TERMS.computeCon} on a network with its own pool`,
    storage: `${DEFAULT_TERMS.storageGb}GB, or ${POOL_TERMS.storageGb}GB on a network with its own pool`,
    outputs: `${DEFAULT_TERMS.outputsGb}GB, ${POOL_TERMS.outputsGb}GB on a network with its own pool, or none with --machines`,
    per: DEFAULT_TERMS.per,
    expires: DEFAULT_TERMS.expires ?? "none",
  })
    .description("issue an invitation to a user, and print it; keep it secret")
    .option("--replace", "revoke the user's current invitation; its quotas and usage are kept")
    .action(act(async () => (await decisions()).inviteCommand));
  memberCommand(group, "revoke")
    .description("revoke a user's invitation on all validators")
    .argument("<name>", "the user's name")
    .action(act(async () => (await decisions()).revokeCommand));
  memberCommand(group, "admit")
    .description("after a sole validator was restored, confirm which of the backup's users and machines are let in")
    .option("--except <names...>", "revoke these users and invitations, and remove these machines")
    .action(act(async () => (await import("./admit.ts")).admitCommand));
  withTerms(memberCommand(group, "quota"))
    .description("change a user's quotas or expiry")
    .action(act(async () => (await decisions()).quotaCommand));
  memberCommand(group, "drain")
    .description("have a machine finish its running tasks, and take no new ones")
    .argument("<machine>", "its name, as in `conun status`")
    .option("--undo", "let it take tasks again")
    .action(act(async () => (await import("./drain.ts")).drainCommand));
  memberCommand(group, "usage")
    .description("show quotas and usage: all users' from a validator's folder, or your own with an invitation")
    .option("--month <yyyy-mm>", "report this month instead of each user's current period", month)
    .option("--csv", "print CSV")
    .action(act(async () => (await import("./usage.ts")).usageCommand));
}
