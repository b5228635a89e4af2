import { LOCAL_CHAIN_ID } from "@conun/sdk";
import type { CheckProgress, RunEvent } from "@conun/sdk/internal";
import { chainLag } from "@conun/sdk/internal";
import type { Conun } from "@conun/sdk/node";
import { hasMembers, OWN_CHAIN } from "@conun/sdk/protocol";
import { COMMAND } from "../../../name.ts";
import { count } from "../../../output/output.ts";

/** Seconds after a window in which workers settle and send back the rest. */
const SETTLING = { quick: 30, elsewhere: 300 } as const;

/** How a job stands whose results are all here. */
export interface Standing extends Pick<Extract<RunEvent, { type: "released" }>, "checks" | "failed" | "refund"> {
  readonly jobId: string;
  /** Unix seconds by which workers are paid. */
  readonly paidBy: number;
  /** Whether the command goes on waiting. */
  readonly stays: boolean;
  /** Whether wrong results were found and not challenged. */
  readonly hasUnchallenged?: boolean;
  /** The command that removes the marker of the results folder, if one will stay there. */
  readonly finalCommand?: string | undefined;
}

/** "All 12 results are here and checked", as far as that is so. */
function hereText({ results, recomputed, bought = 0, unchecked, segments }: CheckProgress): string {
  const here = results === 1 ? "The result has arrived" : `All ${results} results have arrived`;
  if (unchecked > 0) return `${here}; ${unchecked} could not be checked`;
  if (segments !== undefined) return `${here}; ${segments.confirmed} of ${segments.total} segments are confirmed`;
  if (recomputed === 0) return bought === 0 ? `${here}, unchecked` : `${here}; ${bought} checked by other workers`;
  return recomputed < results
    ? `${here} and passed spot checks (${recomputed} recomputed)`
    : `${here} and passed a full check`;
}

/** The line that lets a requester go. */
export function leavingText(standing: Standing, now: Date = new Date()): string {
  const { jobId, checks, failed, paidBy, refund, stays } = standing;
  const by = clockText(paidBy, now);
  const unchallenged = standing.hasUnchallenged === true ? "; wrong batches are paid unless you challenge them" : "";
  const go = stays ? "; you can exit (ctrl-C)" : unchallenged;
  const finalCommand = stays ? undefined : standing.finalCommand;
  const marker = finalCommand === undefined ? "" : ` The NOT-FINAL marker stays until you run \`${finalCommand}\`.`;
  const get = finalCommand ?? `${COMMAND} job get ${jobId}`;
  const purpose = `refund the unspent budget${finalCommand === undefined ? "" : " and remove the NOT-FINAL marker"}`;
  const money =
    refund === "workers"
      ? `The job settles automatically by ${by}${go}.${marker}`
      : refund === "requester"
        ? `The results are final by ${by}${stays ? `${go}, and` : ";"} run \`${get}\` afterwards to ${purpose}.`
        : `The job is final by ${by}${go}.${marker}`;
  return `${hereText(checks)}${failed === 0 ? "" : `; ${count(failed, "task")} failed`}. ${money}`;
}

/** The one time that people are told of a window that ends: results are final by then, and paid. Unix seconds. */
export function settledBy(client: Conun["client"], windowEnd: number): number {
  const { chainId, deployment } = client;
  if (!hasMembers(deployment)) return windowEnd + (chainId === LOCAL_CHAIN_ID ? SETTLING.quick : SETTLING.elsewhere);
  // A private network's time stands still while it is down, and catches up slowly. A small lag is only a block's age.
  const lag = chainLag(client);
  return windowEnd + SETTLING.quick + (lag > OWN_CHAIN.longestStep ? lag : 0);
}

/** A time on this machine's clock, to the next minute; with its day unless that is today. */
export function clockText(seconds: number, now: Date = new Date()): string {
  const time = new Date(Math.ceil(seconds / 60) * 60_000);
  const clock = time.toLocaleTimeString("en-GB", { hour: "2-digit", minute: "2-digit" });
  if (time.toDateString() === now.toDateString()) return clock;
  return `${clock} on ${time.toLocaleDateString("en-GB", { day: "numeric", month: "long" })}`;
}
