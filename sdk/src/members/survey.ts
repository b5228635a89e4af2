import type { Deployment } from "@conun/contracts";
import type { Upgrade } from "@conun/contracts/internal";
import { failure } from "../errors/failure.ts";
import { PIN_MISMATCH } from "../http/pin-mismatch.ts";
import type { NetworkMember } from "../protocol/own-chain.ts";
import { isInvitationRefused } from "../rpc/refusals.ts";
import { describe, listOf } from "./report.ts";

/** What one address says of a network. */
export interface Report {
  readonly url: string;
  readonly deployment: Deployment;
  readonly upgrades: readonly Upgrade[];
  readonly hasIndex: boolean;
  /** By the contract; undefined where its chain does not answer. */
  readonly members: readonly NetworkMember[] | undefined;
}

/** Milliseconds that are waited: for any answer, for a second one, and for the rest once it is settled. */
export const WAIT_MS = { first: 10_000, second: 2_000, rest: 150 } as const;

/**
 * Asks addresses at once, and does not wait for those that are dead or far.
 *
 * @returns What they said, the nearest one's first.
 * @throws ConunError `INVITATION_REFUSED` if that is all they say, `NETWORK_UNREACHABLE` if only a wrong certificate answers; the signal's reason.
 */
export async function survey(
  urls: readonly string[],
  deployment: Deployment,
  isSettled: (reports: readonly Report[]) => boolean,
  signal: AbortSignal | undefined,
): Promise<Report[]> {
  const over = new AbortController();
  const either = signal === undefined ? over.signal : AbortSignal.any([signal, over.signal]);
  const timers: ReturnType<typeof setTimeout>[] = [];
  const endIn = (ms: number): number => timers.push(setTimeout(() => over.abort(), ms));
  const reports: Report[] = [];
  const ask = async (url: string): Promise<void> => {
    const [told, members] = await Promise.all([describe(url, either), listOf(url, deployment, either)]);
    reports.push({ ...told, url, members });
    endIn(isSettled(reports) ? WAIT_MS.rest : members === undefined ? WAIT_MS.first : WAIT_MS.second);
  };
  endIn(WAIT_MS.first);
  const outcomes = await Promise.allSettled(urls.map(ask));
  over.abort();
  for (const timer of timers) clearTimeout(timer);
  signal?.throwIfAborted();
  if (reports.length > 0) return reports;
  const errors = outcomes.map((outcome) => Object(outcome).reason);
  const refusal = errors.find(isInvitationRefused);
  if (refusal !== undefined) throw refusal;
  const mismatch: Error | undefined = errors.find((error) => error?.cause?.code === PIN_MISMATCH)?.cause;
  if (mismatch !== undefined) throw failure("NETWORK_UNREACHABLE", `No validator answers: ${mismatch.message}.`);
  return reports;
}
