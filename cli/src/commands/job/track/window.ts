import { getWindowEnd, type Job, type JobState, NOBODY } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import { COMMAND } from "../../../name.ts";
import { type Row, timeText } from "../../../output/output.ts";

/** When the last results that were revealed can be paid, unix seconds; undefined if none wait for that. */
export async function lastWindowEnd(
  { client }: Conun,
  { spec, batches, timeline }: JobState,
  signal: AbortSignal,
): Promise<number | undefined> {
  const last = timeline.findLast(
    (event) => event.name === "ResultRevealed" && batches.get(event.batch)?.status === "revealed",
  );
  if (last?.name !== "ResultRevealed") return undefined;
  return getWindowEnd(client, { spec, batch: last.batch, signal });
}

const finalRow = (end: number): Row => ["final after", timeText(end)];

/** What has to be done with results that were taken before their window ended, and until when. */
export function windowRows({ id, spec }: Job, end: number): Row[] {
  const settle: Row = ["afterwards", `the requester settles the job with: ${COMMAND} job get ${id}`];
  if (spec.resolver === NOBODY) return [finalRow(end), settle];
  const check = `check the results before then with: ${COMMAND} audit-job ${id} --challenge`;
  return [["challengeable until", timeText(end)], ["not checked yet", check], settle];
}
