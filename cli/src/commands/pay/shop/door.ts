import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { duration } from "@conun/cli-kit/internal";
import type { Hex } from "@conun/sdk";
import { decodeText } from "@conun/sdk/internal";
import { conunPaths, openPayStore } from "@conun/sdk/node";
import { type Admission, Door } from "@conun/sdk/pay";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";

interface Options {
  readonly key: Hex;
  readonly event: string;
  readonly door: string;
  readonly refunded?: string;
  readonly dataDir?: string;
}

function textOf(admission: Admission): string {
  if (admission.verdict === "invalid") return "NO   this is not a ticket of this shop";
  const { event, seat, door } = admission.ticket;
  switch (admission.verdict) {
    case "admitted":
      return `YES  seat ${seat}`;
    case "used":
      return `NO   seat ${seat} came in ${duration((Date.now() - admission.at) / 1000)} ago`;
    case "refunded":
      return `NO   seat ${seat} was refunded`;
    case "other-door":
      return `NO   seat ${seat} goes to door ${door}`;
    case "other-event":
      return `NO   this ticket is for ${event}`;
  }
}

/** Gives the door the list in a file whenever that has changed. */
function listReader({ out }: Context, door: Door, path: string | undefined): () => Promise<void> {
  let known: string | undefined;
  return async () => {
    if (path === undefined) return;
    try {
      const text = decodeText(await readFile(path), path);
      if (text !== known) out.note(`refunded tickets of this event: ${await door.refuse(JSON.parse(text))}`);
      known = text;
    } catch (cause) {
      const hint = "Write it with `conun pay orders refunded` on the shop's machine.";
      // JSON's errors quote the file.
      const why = cause instanceof SyntaxError ? {} : { cause };
      throw cliError("USAGE", `${path} is not a list of this shop's refunded tickets.`, { ...why, hint });
    }
  };
}

/** `conun pay door`: answers each code that is typed, until the input ends. */
export async function doorCommand(context: Context, options: Options): Promise<void> {
  const { out, signal } = context;
  if (context.dryRun) throw cliError("USAGE", "A door has no dry run: try it with another --data-dir.");
  using store = await openPayStore(join(options.dataDir ?? conunPaths().data, "door.sqlite"));
  const door = new Door({ ...options, store });
  const readList = listReader(context, door, options.refunded);
  await readList();
  out.note(`door ${options.door} of ${options.event}: scan a ticket; press Ctrl-C to stop`);
  for await (const line of createInterface({ input: process.stdin, signal })) {
    if (line.trim() === "") continue;
    // A list that is being copied does not stop the queue: the door has kept the last one.
    await readList().catch((error: unknown) => out.error(error));
    const admission = await door.admit(line);
    const isIn = admission.verdict === "admitted";
    const text = textOf(admission);
    out.result({ ok: isIn, ...admission }, out.live && !isIn ? `${text}\x07` : text);
  }
}
