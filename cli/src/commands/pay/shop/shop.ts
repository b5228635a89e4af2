import { dirname, join, resolve } from "node:path";
import { errorsOf, pairs, readToml, untilAborted } from "@conun/cli-kit/internal";
import { startShop } from "@conun/pay-node";
import { type Catalogue, PayNodeError, payNodeErrors } from "@conun/pay-node/internal";
import { conunPaths } from "@conun/sdk/node";
import { connectionOf, networkOf } from "../../../connect.ts";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { writeExample } from "./example.ts";
import { officeOf } from "./office.ts";

interface Options {
  readonly example?: boolean;
  readonly app?: string;
  readonly hub?: string;
  readonly url?: string;
  readonly trustedProxy?: readonly string[];
  readonly host: string;
  readonly port: number;
  readonly dataDir?: string;
}

/** `conun pay shop FILE`: sells until it is interrupted. */
export async function shopCommand(context: Context, file: string, options: Options): Promise<void> {
  const { out, signal } = context;
  if (context.dryRun) throw cliError("USAGE", "A shop has no dry run: it only takes what buyers pay.");
  if (options.example) {
    await writeExample(file);
    return out.result({ ok: true, file }, `wrote ${file}: edit it, and run the same command without --example`);
  }
  const fail = (message: string, cause: unknown) =>
    errorsOf(payNodeErrors, PayNodeError)("SHOP_FILE_INVALID", message, { cause });
  const catalogue = readToml(file, { mustExist: true, fail }) as Catalogue;
  const purses = await pursesOf(context, options);
  if (purses === undefined) out.note("only x402 clients can pay: --app lets people pay from a payment channel");
  else out.note(`the shop is a POS terminal at ${purses.hub}; on its first start it waits for that hub's cover`);
  const shop = await startShop({
    ...options,
    trustedProxies: options.trustedProxy,
    catalogue,
    purses,
    signal,
    folder: dirname(resolve(file)),
    connection: await connectionOf(context, { signer: "required" }),
    dataDir: options.dataDir ?? join(conunPaths().data, "shop"),
    office: await officeOf(file),
    onError: (error) => out.error(error),
  });
  try {
    const { url, address, ticketKey, links } = shop;
    const rows = [["shop", url], ["account", address], ["ticket key", ticketKey], ...Object.entries(links)] as const;
    out.result({ ok: true, url, address, ticketKey, links }, pairs(rows));
    await untilAborted(signal);
    out.note("stopping: finishing payments in progress");
  } finally {
    await shop.stop();
  }
}

async function pursesOf(context: Context, { app, hub: named }: Options) {
  if (app === undefined && named === undefined) return undefined;
  const hub = named ?? (await networkOf(context)).pay?.hub;
  if (app !== undefined && hub !== undefined) return { app, hub };
  const lacking =
    app === undefined ? "the web app's URL with --app" : "a payment hub with --hub, since the network has no default";
  throw cliError("USAGE", "Payment channels need a payment hub and the web app.", { hint: `Give ${lacking}.` });
}
