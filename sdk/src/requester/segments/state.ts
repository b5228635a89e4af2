import type { Client } from "../../client/client.ts";
import { sum } from "../../protocol/amounts.ts";
import type { Chain } from "./chains.ts";
import { getPrices, shortageOf } from "./funds.ts";
import type { RunView } from "./jobs.ts";
import type { LongRunState, LongTask } from "./types.ts";

/** Whether a task can no longer change. A refutation of an unconfirmed segment can revive an unsolved one. */
const isOver = ({ final, status, segments }: LongTask): boolean =>
  final || (status === "unsolved" && segments.every(({ result }) => result?.final !== false));

export async function stateOf(
  client: Client,
  view: RunView,
  chains: readonly Chain[],
  signal: AbortSignal | undefined,
): Promise<LongRunState> {
  const tasks = chains.map(({ task }) => task);
  const { keptUntil, record } = view;
  const isFinished = tasks.every(isOver);
  const isDue = !record.cancelled && chains.some(({ isReady }) => isReady);
  const shortage = isDue ? shortageOf(view, await getPrices(client, signal)) : undefined;
  // An open job may still return enough for the next segment.
  const paused = shortage && keptUntil !== undefined ? { ...shortage, keptUntil } : undefined;
  const isComplete = tasks.every(({ final }) => final);
  const stopped = paused === undefined ? "running" : "paused";
  const jobs = [view.first, ...view.later];
  return {
    status: record.cancelled && !isComplete ? "cancelled" : isFinished ? "finished" : stopped,
    paused,
    shortage: paused === undefined ? shortage : undefined,
    tasks,
    segments: tasks.reduce((all, { segments }) => all + segments.filter(({ result }) => result).length, 0),
    steps: sum(tasks.map(({ steps }) => steps)),
    spent: sum(jobs.map(({ state }) => state.spent)),
    left: view.balance + view.held,
    reserved: view.held,
    gas: view.gas,
    jobs: jobs.map(({ job }) => job),
  };
}
