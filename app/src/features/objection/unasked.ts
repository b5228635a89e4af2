import type { JobView } from "@conun/sdk/history";
import { ChallengeLimit } from "@conun/sdk/internal/request";
import { moneyOf } from "../../core/money.ts";
import { countChallenges, isObjectedTo } from "../../core/objection.ts";
import { network } from "../../data/network.ts";
import { objections } from "../../data/objections.ts";
import { account } from "../../wallet/account.ts";
import { challenge, type Found, quote } from "./object.tsx";
import { isUnlocked } from "./unlocked.ts";

/**
 * Begins to challenge wrong results of the reader's own job, as far as the SDK's default limit allows. It does nothing
 * where signing would ask the reader, as a browser's wallet and a locked pocket wallet do.
 */
export async function challengeUnasked(view: JobView, found: readonly Found[]): Promise<void> {
  const { kind, address: own } = account.value ?? {};
  if (kind !== "pocket" || own?.toLowerCase() !== view.requester.toLowerCase() || !(await isUnlocked())) return;
  const { job, address, wrong, each, games } = await quote(view.id, found);
  const { chainId } = network().deployment;
  const limit = new ChallengeLimit({ chainId, money: moneyOf(network()) }, job.spec.budget, undefined);
  const charges = limit.chargesOf(job.spec, each);
  // The page may have been reloaded, so the earlier challenges are charged anew.
  const { running, won, lost } = countChallenges(view, objections.value, address);
  const covered = limit.take(running + won + lost, charges);
  if (covered < running + won + lost) return;
  limit.settle({ won, lost, missed: 0 }, charges);
  const isNew = (one: (typeof wrong)[number]): boolean =>
    !objections.value.some((known) => isObjectedTo(known, view.id, one)) &&
    !view.disputes.some(({ batch, wasRight }) => batch === Number(one.batch) && wasRight === false);
  const open = wrong.filter(isNew).slice(0, games);
  const chosen = open.slice(0, limit.take(open.length, charges));
  // One that does not begin is dropped, and so tried again.
  if (chosen.length > 0) challenge(job, chosen, address).catch(() => undefined);
}
