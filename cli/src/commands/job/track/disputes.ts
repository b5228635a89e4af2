/** The disputes that keep results of a job from being paid or refuted. */
import {
  type Client,
  clockEnd,
  getDisputeEvents,
  getGameClock,
  type Hex,
  type JobId,
  type JobState,
  type PlayedGame,
} from "@conun/sdk";
import type { GameClock } from "@conun/sdk/internal";
import { isProvable } from "@conun/sdk/protocol";
import { count, table, timeText } from "../../../output/output.ts";
import { shortId } from "../job-id.ts";

/** Disputes that `job describe` lists. */
const LISTED = 20;

export interface OpenDispute {
  readonly gameId: Hex;
  readonly jobId: JobId;
  readonly batch: bigint;
  /** The side that loses if nobody moves. */
  readonly waitsFor: "worker" | "challenger";
  /** Unix seconds. */
  readonly deadline: number;
}

const awaitedSide = ({ state }: GameClock): OpenDispute["waitsFor"] => (state === "picking" ? "challenger" : "worker");

/** Why a command stays although it has its results; undefined if none of its disputes waits for a worker. */
export function disputeWaitText(games: Iterable<PlayedGame>): string | undefined {
  const unanswered = [...games].find(({ clock }) => awaitedSide(clock) === "worker");
  if (unanswered === undefined) return undefined;
  const deadline = timeText(clockEnd(unanswered.clock));
  return `All results are checked. This command stays for its disputes, so that wrong results are not paid. A worker that does not answer loses at ${deadline}.`;
}

/** @param run The ids of all jobs of the long run that this job starts. @returns The earliest deadline first. */
export async function openDisputes(
  client: Client,
  { jobId: own, spec, postedBlock, timeline }: JobState,
  run: readonly JobId[] | undefined,
  signal: AbortSignal,
): Promise<OpenDispute[]> {
  const mayHaveAny = run !== undefined || timeline.some(({ name }) => name === "ResultContested");
  if (!isProvable(spec) || !mayHaveAny) return [];
  const { resolver } = spec;
  const jobs = new Set(run ?? [own]);
  const filter = { resolver, jobId: run === undefined ? own : undefined, names: ["PositionChallenged"] } as const;
  const disputes: OpenDispute[] = [];
  for await (const { events } of getDisputeEvents(client, { ...filter, fromBlock: postedBlock, signal })) {
    for (const event of events) {
      if (event.name !== "PositionChallenged" || !jobs.has(event.jobId)) continue;
      const { id: gameId, jobId, batch } = event;
      const clock = await getGameClock(client, { id: gameId, resolver, signal });
      if (clock.state === "over") continue;
      disputes.push({ gameId, jobId, batch, waitsFor: awaitedSide(clock), deadline: clockEnd(clock) });
    }
  }
  return disputes.sort((a, b) => a.deadline - b.deadline);
}

/** A paragraph to append to a description; empty without disputes. */
export function disputesText(disputes: readonly OpenDispute[]): string {
  const last = disputes.at(-1);
  if (last === undefined) return "";
  const heading = `${count(disputes.length, "open dispute")}. A side that misses its deadline loses; the last deadline is ${timeText(last.deadline)}.`;
  const listed = table(disputes.slice(0, LISTED), {
    job: ({ jobId }) => shortId(jobId),
    batch: ({ batch }) => batch,
    "waits for": ({ waitsFor }) => waitsFor,
    deadline: ({ deadline }) => timeText(deadline),
    dispute: ({ gameId }) => gameId,
  });
  return `\n\n${heading}\n${listed}`;
}
