/** What is said in a lab when a job's results have arrived. */
import type { RunSummary } from "@conun/sdk";
import { shortId } from "../commands/job/job-id.ts";
import { evidenceText, runRows } from "../commands/job/results/summary.ts";
import { clockText, type Standing } from "../commands/job/settle/leaving.ts";
import { COMMAND } from "../name.ts";
import { type Row, timeText } from "../output/output.ts";
import { LAB_WORDS } from "./words.ts";

/** Whether a verdict only says that a trusted lab's results needed no check. */
export const isAsTrusted = ({ isTrusted, outcome }: RunSummary["verdicts"][number]): boolean =>
  isTrusted === true && outcome === "unchecked";

export const TRUSTED_MACHINES = "no result, because the lab's machines are trusted";

export function checkedText(run: RunSummary): string {
  const { verdicts, bought, checked } = run;
  const isUnchecked = verdicts.length > 0 && verdicts.every(({ outcome }) => outcome === "unchecked");
  if (!isUnchecked || bought + checked.recomputed > 0) return evidenceText(run);
  return verdicts.every(isAsTrusted) ? TRUSTED_MACHINES : "no result";
}

export const usedText = ({ settled, cost }: RunSummary): string => LAB_WORDS.amount(settled?.spent ?? cost);

/** What was checked, what was wrong, and how much of the quota was used. */
export function labRunRows(jobId: string, run: RunSummary, foundEarlier: boolean): Row[] {
  const wrong = runRows(jobId, run, foundEarlier, 0, LAB_WORDS).filter(
    ([name]) => name === "corrected" || name === "forgeries",
  );
  return [["checked", checkedText(run)], ...wrong, ["used", usedText(run)]];
}

/** For results that were taken before they were checked. @param windowEnd Undefined if they are final. */
export function labUncheckedRows(jobId: string, windowEnd: number | undefined): Row[] {
  return [
    ["checked", "no result (--revealed)"],
    ["final after", windowEnd === undefined ? undefined : timeText(windowEnd)],
    ["afterwards", `run \`${COMMAND} job get ${shortId(jobId)}\` without --revealed to finish the job`],
  ];
}

/**
 * The line that lets a user go. Undefined if there is nothing to do and the command ends within seconds anyway.
 *
 * @param isFinal Whether the job has no challenge window.
 */
export function labLeavingText({ jobId, paidBy, refund, stays }: Standing, isFinal: boolean): string | undefined {
  if (refund !== "requester" && (isFinal || !stays)) return undefined;
  const release = `Run \`${COMMAND} job get ${shortId(jobId)}\` afterwards to release the rest of its quota.`;
  const sentences = [
    `All results have arrived, and are final by ${clockText(paidBy)}${stays ? "; you can exit (ctrl-C)" : ""}.`,
    ...(refund === "requester" ? [release] : []),
  ];
  return sentences.join(" ");
}
