import { existsSync } from "node:fs";
import { rename } from "node:fs/promises";
import { dirname, join } from "node:path";
import { address } from "@conun/sdk";
import { openPayStore } from "@conun/sdk/node";
import { approveTill, getHubInfo, getPayToken, readTillRequest, Till } from "@conun/sdk/pay";
import type { Context } from "../../../globals.ts";
import { pairs } from "../../../output/output.ts";
import { Device } from "../device.ts";
import { codeText, feeText, goesAhead, symbolOf } from "../shown.ts";
import { statusRows } from "./books.ts";
import { type TillChoice, tillFile } from "./find.ts";

interface Options extends TillChoice {
  readonly name?: string;
  readonly token?: string;
}

/** `conun pay till open` */
export async function openCommand(context: Context, options: Options): Promise<void> {
  await using device = new Device(context);
  const { signal } = device;
  const file = await tillFile(device, options);
  const before = await tillIn(file, device);
  const kept = before?.isClosed ? undefined : before?.till;
  const hub = await device.hub(options.hub ?? kept?.hubUrl);
  const named = options.token === undefined ? kept?.token.address : address(options.token, "--token");
  const client = await device.wallet();
  const token = await getPayToken(client, named, { signal });
  const { feeBps } = kept?.line ?? (await getHubInfo({ hub, signal }));
  const what = `open a POS terminal that pays ${symbolOf(token)} to ${client.address}; the hub at ${hub} keeps ${feeText(feeBps)}`;
  if (!(await goesAhead(context, what, { hub, token, feeBps }, true))) return;

  if (before?.isClosed && options.till === undefined) {
    const aside = join(dirname(file), `till-${before.till.id.slice(0, 18)}.sqlite`);
    await rename(file, aside);
    context.out.note(`the records of the closed terminal are now at --till ${aside}`);
  }
  context.out.note("waiting for the hub's cover to be confirmed on chain");
  const store = await device.store(file);
  const { name } = options;
  const till = await Till.open({ store, client, merchant: client, hub, name, token: token.address, signal });
  const status = await till.status();
  const value = { ok: true, till: till.id, file, hub, line: till.line, token, ...status };
  context.out.result(value, pairs([...statusRows(till, status), ["file", file]]));
}

/** `conun pay till approve REQUEST` */
export async function approveCommand(context: Context, request: string): Promise<void> {
  const line = readTillRequest(request);
  await using device = new Device(context);
  const { signal } = device;
  const what = `let the device ${line.till} sell for ${line.merchant} in the token ${line.token}, and refund what it takes; the hub ${line.hub} keeps ${feeText(line.feeBps)}`;
  if (!(await goesAhead(context, what, { line }))) return;
  const approval = await approveTill(await device.wallet(), request, { signal });
  context.out.result({ ok: true, line, approval }, codeText(context, approval));
}

/** The file is closed again, so that it can be moved. */
async function tillIn(file: string, { reader }: Device) {
  if (!existsSync(file)) return undefined;
  using store = await openPayStore(file);
  const till = await Till.load({ store, client: reader });
  return till && { till, isClosed: (await till.status()).state === "closed" };
}
