import { setTimeout as sleep } from "node:timers/promises";
import { firstOf, within } from "@conun/sdk/internal/storage";
import { shardOfContent } from "./placement.ts";
import type { SpreadParts } from "./spread.ts";

/** Milliseconds that a receipt waits for a second copy at most. */
const LONGEST_MS = 10_000;
/** Milliseconds after which the next member is asked beside a slow one: so many, and one for each kilobyte. */
const PATIENCE_MS = 500;
const AGAIN_MS = 100;

/** Has another member keep pinned content, the first that does; false if none has in time. */
export async function secondCopy({ calls, inventory, roster, signal }: SpreadParts, cid: string): Promise<boolean> {
  const entry = inventory.find(`pin/${cid}`);
  if (entry?.kind !== "pin") return false;
  const members = new Map(roster.reachable(shardOfContent(cid)).map((member) => [String(member.account), member]));
  const keeps = async (account: string, wanted: AbortSignal): Promise<true> => {
    for (const member = members.get(account); ; await sleep(AGAIN_MS, undefined, { signal: wanted })) {
      const [answer] = (member && (await calls.offer(member, [entry], wanted))) ?? [];
      if (answer === "held") return true;
      if (answer !== "coming") throw new Error(`${account} takes no copy`);
    }
  };
  const patience = PATIENCE_MS + entry.size / 1000;
  return within(`A second copy of ${cid}`, LONGEST_MS, signal, (limited) =>
    firstOf([...members.keys()], keeps, { patience, signal: limited }),
  ).catch(() => false);
}
