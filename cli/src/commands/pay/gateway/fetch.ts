import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { errorsOf } from "@conun/cli-kit/internal";
import { createPayer } from "@conun/pay-node";
import { PayNodeError, payNodeErrors, type Quote } from "@conun/pay-node/internal";
import { address } from "@conun/sdk";
import { conunPaths } from "@conun/sdk/node";
import { formatAmount, getPayToken, parseAmount } from "@conun/sdk/pay";
import { connect } from "../../../connect.ts";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { confirmSpending } from "../../job/plan/confirm.ts";

interface Options {
  readonly method?: string;
  readonly data?: string;
  readonly header?: readonly string[];
  readonly max?: string;
  readonly token?: string;
  readonly scheme?: Quote["scheme"];
  readonly refund?: boolean;
}

/** Without --max a person sees each amount before it is signed. */
const ANY = 2n ** 120n;
/** Ends a dry run at the question. */
const NOT_PAID = new Error("dry run");

/** Strangers' text without what would steer a terminal. */
const harmless = (text: string): string => text.replace(/[^\P{Cc}\n\t]/gu, "");

/** `conun pay fetch URL`: fetches an address, and pays its 402. */
export async function payFetchCommand(context: Context, url: string, options: Options): Promise<void> {
  const { out, yes, dryRun } = context;
  const init = await requestOf(context, url, options);
  if (yes && options.max === undefined && !options.refund) {
    throw cliError("USAGE", "--yes would pay whatever the seller asks.", { hint: "Set a limit with --max." });
  }
  if (dryRun && options.refund) throw cliError("USAGE", "--refund has no dry run: it only returns money.");
  await using conun = await connect(context, { signer: "required" });
  const { client } = conun;
  const token = await getPayToken(client, options.token === undefined ? undefined : address(options.token, "--token"));
  const told = (amount: bigint): string => `${formatAmount(amount, token)} ${harmless(token.symbol)}`;
  let sentKey: string | undefined;
  const payer = await createPayer({
    client,
    dataDir: join(conunPaths().data, "x402"),
    token: token.address,
    max: options.max === undefined ? ANY : parseAmount(options.max, token),
    scheme: options.scheme,
    onAttempt: (attempt, key) => {
      sentKey = key;
      if (attempt === 2) out.note("no response yet; sending the same payment again, which cannot be charged twice");
    },
    confirm: async (quote) => {
      const { scheme, amount, deposit, payTo } = quote;
      const how =
        deposit > 0n ? `from a deposit of ${told(deposit)}, whose remainder --refund returns` : `by ${scheme}`;
      const what = `${scheme === "exact" ? "" : "up to "}${told(amount)} to ${payTo}, ${how}`;
      if (dryRun) {
        out.result({ ok: true, dryRun, ...quote }, `would pay ${what}\nnothing was signed (--dry-run)`);
        throw NOT_PAID;
      }
      await confirmSpending(context, `Pay ${what}?`, false);
      if (yes) out.note(`paying ${what}`);
    },
  });
  if (options.refund) {
    const amount = await payer.refund(url, init);
    return out.result({ ok: true, amount, token: token.address }, `${told(amount)} refunded`);
  }
  try {
    await print(context, await payer.fetch(url, init));
  } catch (error) {
    if (error === NOT_PAID) return;
    // Interrupted, or the body broke off. The payer's own errors have their hints.
    if (sentKey !== undefined && !(error instanceof PayNodeError)) {
      const retry = `repeat the command with --header "Idempotency-Key: ${sentKey}"`;
      out.note(`the payment may have been taken; to get a CONUN seller's response without paying again, ${retry}`);
    }
    throw error;
  }
}

async function requestOf(
  { signal }: Context,
  url: string,
  { data, method, header = [] }: Options,
): Promise<RequestInit> {
  if (!/^https?:\/\//i.test(url)) throw cliError("USAGE", `"${url}" is not an http(s) address.`);
  try {
    const headers = new Headers(data === undefined ? {} : { "content-type": "application/json" });
    for (const line of header) {
      const [, name = line, value = ""] = /^([^:]+):(.*)$/.exec(line) ?? [];
      headers.set(name, value);
    }
    const file = data?.startsWith("@") ? data.slice(1) : undefined;
    const read = file === undefined ? undefined : await (file === "-" ? buffer(process.stdin) : readFile(file));
    const body = read === undefined ? (data ?? null) : new Uint8Array(read);
    const init = { method: method?.toUpperCase() ?? (body === null ? "GET" : "POST"), headers, body, signal };
    new Request(url, init); // throws at what HTTP does not take
    return init;
  } catch (cause) {
    throw cliError("USAGE", "These arguments do not form a valid request.", { cause });
  }
}

async function print({ out }: Context, answer: Response): Promise<void> {
  const { ok, status, headers } = answer;
  if (out.format === "json") {
    const bodyBase64 = Buffer.from(await answer.arrayBuffer()).toString("base64");
    out.result({ ok, status, headers: Object.fromEntries(headers), bodyBase64 }, "");
  } else if (process.stdout.isTTY) out.result(undefined, harmless(await answer.text()));
  else for await (const chunk of answer.body ?? []) await out.raw(chunk);
  if (ok) return;
  const more = ["location", "retry-after"].flatMap((name) =>
    headers.has(name) ? [`${name}: ${headers.get(name)}`] : [],
  );
  throw errorsOf(payNodeErrors, PayNodeError)(
    "X402_REFUSED",
    harmless([`The answer has status ${status}`, ...more].join("; ")),
  );
}
