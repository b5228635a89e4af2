import { setTimeout as sleep } from "node:timers/promises";
import { describeError } from "@conun/sdk";
import type { KeptList } from "@conun/sdk/internal/pay";
import type { PayList } from "@conun/sdk/pay";
import type { Context } from "../../../globals.ts";
import { timeText } from "../../../output/output.ts";
import { argumentText } from "../../../output/words.ts";
import { openList, openSession } from "./session.ts";

/** Seconds between two renewals. */
const PAUSE = { least: 1, afterFailure: 60, most: 86_400 };

/** How long rows are stored, and what to do where that is too short. @param name What the list is called in a command. */
export function keptText({ until }: KeptList, { terms }: PayList, name: string): string {
  if (until >= terms.until) return `until ${timeText(until)}`;
  return `only until ${timeText(until)}: before then, run \`conun pay list keep ${argumentText(name)}\`; --watch renews it automatically`;
}

/** `conun pay list keep`. */
export async function listKeep(context: Context, name: string, { watch }: { readonly watch?: true }): Promise<void> {
  const { out, signal, dryRun } = context;
  await using session = await openSession(context, "none");
  const { list: named } = await openList(session, name, signal);
  if (dryRun)
    return out.result(
      { ok: true, dryRun, list: named.id },
      `list ${named.id} would be stored\nnothing was sent (--dry-run)`,
    );
  // All rows are held here, so that a storage which loses them gets them back.
  const list = await session.lists.openFile(await named.file({ signal }), { signal });
  const keep = async (): Promise<number> => {
    const kept = await list.keep({ signal });
    const text = watch ? `until ${timeText(kept.until)}` : keptText(kept, list, name);
    out.result({ ok: true, list: list.id, keptUntil: kept.until, until: list.terms.until }, `stored ${text}`);
    return kept.until;
  };
  const pauseBefore = (until: number): number =>
    Math.max(PAUSE.least, Math.min(PAUSE.most, (until - Date.now() / 1000) / 2));
  let pause = pauseBefore(await keep());
  while (watch && Date.now() / 1000 < list.terms.until) {
    try {
      await sleep(pause * 1000, undefined, { signal });
      if ((await list.status({ signal })).left === 0n) return out.note("Nothing is left to claim.");
      pause = pauseBefore(await keep());
    } catch (error) {
      if (signal.aborted) return;
      out.note(`warning: ${describeError(error).message} Retrying.`);
      pause = Math.min(pause, PAUSE.afterFailure);
    }
  }
}
