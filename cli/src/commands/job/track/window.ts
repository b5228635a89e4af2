import { type Job, NOBODY } from "@conun/sdk";
import { COMMAND } from "../../../name.ts";
import { type Row, timeText } from "../../../output/output.ts";

const finalRow = (end: number): Row => ["final after", timeText(end)];

/** What has to be done with results that were taken before their window ended, and until when. */
export function windowRows({ id, spec }: Job, end: number): Row[] {
  const settle: Row = ["afterwards", `the requester settles the job with: ${COMMAND} job get ${id}`];
  if (spec.resolver === NOBODY) return [finalRow(end), settle];
  const check = `check the results before then with: ${COMMAND} audit-job ${id} --challenge`;
  return [["challengeable until", timeText(end)], ["not checked yet", check], settle];
}
