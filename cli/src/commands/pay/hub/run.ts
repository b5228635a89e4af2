import { join } from "node:path";
import { untilAborted } from "@conun/cli-kit/internal";
import { startHub } from "@conun/pay-node";
import type { HubEvent, HubToken } from "@conun/pay-node/internal";
import { address, type Client, describeError } from "@conun/sdk";
import { getPayToken, type PayToken } from "@conun/sdk/pay";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { pairs } from "../../../output/output.ts";
import { lineOf } from "../../economy/act.ts";
import { TOTAL_COVER } from "../defaults.ts";
import { Device } from "../device.ts";
import { amountOf, amountText, goesAhead } from "../shown.ts";
import { statusRows } from "./control.ts";

/** By the names of their options. */
const LIMITS = {
  cover: "cover",
  "most-cover": "mostCover",
  "total-cover": "totalCover",
  "least-deposit": "leastDeposit",
  "least-payment": "leastPayment",
} as const;

type Limits = { readonly [K in (typeof LIMITS)[keyof typeof LIMITS]]?: string };

interface Options extends Limits {
  /** Hundredths of a percent. */
  readonly fee?: number;
  readonly stablecoin?: readonly string[];
  readonly merchant?: readonly string[];
  readonly open?: boolean;
  readonly tillsPerDay?: number;
  readonly sendsPerDay?: number;
  readonly listClaimsPerDay?: number;
  /** Hours. */
  readonly settle: number;
  readonly origin?: readonly string[];
  readonly keepDays?: number;
  readonly trustedProxy?: readonly string[];
  readonly host: string;
  readonly port: number;
  readonly dataDir?: string;
}

/** `conun pay hub`: runs one until it is interrupted. */
export async function hubCommand(context: Context, options: Options): Promise<void> {
  const { out, signal } = context;
  const merchants = options.merchant?.map((one) => address(one, "--merchant"));
  const origins = options.origin?.map(originOf);
  const stablecoins = (options.stablecoin ?? []).map(stablecoinOf);
  await using device = new Device(context);
  const client = await device.wallet();
  const given = [[client.deployment.token, options] as const, ...stablecoins];
  const taken = await Promise.all(given.map(([at, limits]) => tokenOf(client, at, limits)));
  const tokens = taken.map(({ limits }) => limits);
  const most = taken.map(({ token, limits }) => amountText(limits.totalCover ?? 0n, token)).join(" and ");
  const whose = options.open ? "any merchant's terminals" : "its merchants' terminals";
  const what = `run a payment hub that pays gas, and locks up to ${most} of ${client.address} for ${whose}`;
  if (!(await goesAhead(context, what, { tokens }))) return;

  const folder = options.dataDir ?? join(await device.folder(), `hub-${client.address?.toLowerCase()}`);
  const { fee: feeBps, tillsPerDay, sendsPerDay, listClaimsPerDay, host, port } = options;
  await using hub = await startHub({
    ...{ client, folder, tokens, feeBps, merchants, tillsPerDay, sendsPerDay, listClaimsPerDay, origins, host, port },
    open: options.open,
    keepDays: options.keepDays,
    trustedProxies: options.trustedProxy,
    settleSeconds: options.settle * 3600,
    onEvent: eventsTo(context),
  });
  const { url } = hub;
  const status = await hub.status();
  const rows = await statusRows(client, status);
  const admitted = options.open ? "anyone" : (merchants?.join(", ") ?? "no new ones; add --merchant ADDRESS or --open");
  const text = pairs([["hub", url], ["journal", folder], ["merchants", admitted], ...rows]);
  out.result({ ok: true, url, folder, ...status }, text);
  const error = await Promise.race([untilAborted(signal), hub.stopped]);
  if (error !== undefined) throw error;
  out.note("stopping; restart the hub within 30 days, or payment channels can take back what they have spent");
}

/** Tells of each transaction, and of each problem once for as long as it stays the same. */
function eventsTo({ out }: Context): (event: HubEvent) => void {
  const told = new Map<string, string>();
  return (event) => {
    if (event.type === "sent") {
      told.delete(event.what);
      return out.note(`${event.what} for ${event.count}: ${event.gas} gas, ${event.hash}`);
    }
    const message = lineOf(describeError(event.error).message);
    if (told.get(event.what) !== message) out.note(`${event.what} failed and will be retried: ${message}`);
    told.set(event.what, message);
  };
}

async function tokenOf(client: Client, at: string, given: Limits): Promise<{ token: PayToken; limits: HubToken }> {
  const token = await getPayToken(client, address(at, "--stablecoin"));
  const texts: Limits = { totalCover: TOTAL_COVER, ...given };
  const amounts = Object.values(LIMITS).flatMap((name) =>
    texts[name] === undefined ? [] : [[name, amountOf(texts[name], token)]],
  );
  return { token, limits: { address: token.address, ...Object.fromEntries(amounts) } };
}

function stablecoinOf(text: string): readonly [string, Limits] {
  const [at = "", ...parts] = text.split(",");
  const limits = parts.map((part) => {
    const [, name = "", amount] = /^(.+)=(.+)$/.exec(part) ?? [];
    if (Object.hasOwn(LIMITS, name)) return [LIMITS[name as keyof typeof LIMITS], amount];
    const hint = `Write NAME=AMOUNT, with one of ${Object.keys(LIMITS).join(", ")}.`;
    throw cliError("USAGE", `--stablecoin: "${part}" is not a valid limit.`, { hint });
  });
  return [at, Object.fromEntries(limits)];
}

function originOf(text: string): string {
  if (/^https?:\/\//.test(text) && URL.canParse(text)) return new URL(text).origin;
  throw cliError("USAGE", `--origin: "${text}" is not an http(s) address.`);
}
