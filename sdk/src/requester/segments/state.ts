import type { Client } from "../../client/client.ts";
import { sum } from "../../protocol/amounts.ts";
import { address } from "../../protocol/primitives.ts";
import type { LongRunState, LongTask } from "../types/long-run.ts";
import type { RunReading } from "./chains.ts";
import { evidenceOf } from "./evidence.ts";
import { getPrices, shortageOf } from "./funds.ts";
import type { RunView } from "./jobs.ts";

/** Whether a task can no longer change. A refutation of an unconfirmed segment can revive an unsolved one. */
const isOver = ({ final, status, segments }: LongTask): boolean =>
  final || (status === "unsolved" && segments.every(({ result }) => result?.final !== false));

export async function stateOf(
  client: Client,
  view: RunView,
  { chains, conduct }: RunReading,
  signal: AbortSignal | undefined,
): Promise<LongRunState> {
  const tasks = chains.map(({ task }) => task);
  const { keptUntil, record } = view;
  const isFinished = tasks.every(isOver);
  const isDue = !record.cancelled && chains.some(({ requests }) => requests.length > 0);
  const shortage = isDue ? shortageOf(view, await getPrices(client, signal)) : undefined;
  // An open job may still return enough for the next segment.
  const paused = shortage && keptUntil !== undefined ? { ...shortage, keptUntil } : undefined;
  const isComplete = tasks.every(({ final }) => final);
  const stopped = paused === undefined ? "running" : "paused";
  const jobs = [view.first, ...view.later];
  const { total, confirmed } = evidenceOf(tasks);
  return {
    status: record.cancelled && !isComplete ? "cancelled" : isFinished ? "finished" : stopped,
    paused,
    shortage: paused === undefined ? shortage : undefined,
    tasks,
    segments: total,
    confirmed,
    distrusted: [...conduct.distrusted].map((owner) => address(owner)),
    steps: sum(tasks.map(({ steps }) => steps)),
    spent: sum(jobs.map(({ state }) => state.spent)),
    left: view.balance + view.held,
    reserved: view.held,
    gas: view.gas,
    jobs: jobs.map(({ job }) => job),
  };
}
