/** Reads the history of one task. Loaded on demand. */

import type { Client } from "../../client/client.ts";
import { chainTime } from "../../client/time.ts";
import { mapAtOnce } from "../../concurrent.ts";
import { answered } from "../../errors/revert.ts";
import { current, isBatchEvent, untouched } from "../../protocol/batch.ts";
import { NOBODY } from "../../protocol/primitives.ts";
import { batchOf } from "../../protocol/spec.ts";
import type { BatchState, JobState } from "../../protocol/state.ts";
import { type Explanation, sentence, type TimelineEntry, whyUnsolved } from "./explain.ts";
import { isOver, type Stage, stageOf } from "./progress.ts";

const READS_AT_ONCE = 8;

/** The history of one task, with times and costs read from the chain. Throws `ARGUMENT_INVALID` beyond the job. */
export async function explainTask(
  client: Client,
  state: JobState,
  task: number,
  signal?: AbortSignal,
): Promise<Explanation> {
  const number = batchOf(state.spec, task);
  const batch = state.batches.get(number) ?? untouched(state.spec, number);
  const events = state.timeline.filter((event) => (isBatchEvent(event) ? event.batch === number : true));
  const places = new Map(events.map(({ log }) => [log.transactionHash, log.blockNumber]));
  const facts = new Map(
    await mapAtOnce(READS_AT_ONCE, [...places], async ([hash, block]) => {
      const read = Promise.all([client.provider.getTransactionReceipt(hash), client.provider.getBlock(block)]);
      const [receipt, found] = await answered(read, "Reading the job's transactions", signal);
      return [
        hash,
        { time: found?.timestamp ?? 0, gasUsed: receipt?.gasUsed ?? 0n, cost: receipt?.fee ?? 0n },
      ] as const;
    }),
  );
  const judged = state.spec.resolver !== NOBODY;
  const timeline = events.map((event): TimelineEntry => {
    const { transactionHash: transaction, blockNumber: block } = event.log;
    const { time = 0, gasUsed = 0n, cost = 0n } = facts.get(transaction) ?? {};
    return { time, event: event.name, text: sentence(event, judged), told: event, transaction, block, gasUsed, cost };
  });
  const now = await chainTime(client, signal);
  const stage = stageOf(batch, now);
  return { task, batch, stage, waitsFor: waitsFor(stage, batch, state, now), timeline, paid: batch.paid ?? 0n };
}

const WAITS_FOR: Readonly<Record<Stage, string>> = {
  waiting: "A worker to claim it.",
  claimed: "The worker that runs it to commit, or its deadline.",
  committed: "All its workers to commit and reveal, or their deadlines.",
  revealed: "The end of its challenge window, then settlement.",
  settled: "Nothing: its result is final.",
  refunded: "Nothing: it ended without a result.",
};

/** Why the chain lets nobody claim a waiting batch any more; undefined if it still does. */
export function whyUnclaimable(state: JobState, batch: BatchState, now: number): string | undefined {
  if (!isOver(state, now)) return undefined;
  const { closed } = state;
  const isLate = closed ? "the job was closed" : "the time to claim it was over";
  const came = batch.assignments.length === 0 ? "anyone claimed it" : "anyone who claimed it had a result";
  return `${isLate} before ${came}.${closed ? "" : " Its requester gets the budget back by ending the job."}`;
}

function waitsFor(stage: Stage, batch: BatchState, state: JobState, now: number): string {
  if (current(batch).some(({ status, contests }) => status === "revealed" && contests > 0)) {
    return "The end of the open challenges and data requests.";
  }
  const unclaimable = stage === "waiting" && whyUnclaimable(state, batch, now);
  if (unclaimable) return `Nothing: ${unclaimable}`;
  return stage === "refunded" ? `${WAITS_FOR.refunded} ${whyUnsolved(state.spec, batch)}` : WAITS_FOR[stage];
}
