import { roughCon } from "@conun/cli-kit/internal";
import { type Job, NOBODY, type RunSummary } from "@conun/sdk";
import { MARKET_WORDS } from "../../../lab/words.ts";
import { COMMAND } from "../../../name.ts";
import { count, type Row, timeText } from "../../../output/output.ts";
import { shortId } from "../job-id.ts";

/** How fast a job was. Times are known only to the command that posted it. */
export interface Speed {
  readonly workers: number;
  /** From the start of the command until every task had a checked result. */
  readonly seconds: number | undefined;
  /** The time of one local thread, estimated from the tasks that were timed here, divided by `seconds`. */
  readonly speedup: number | undefined;
}

export function speedOf({ workers, localSeconds }: RunSummary, seconds: number | undefined): Speed {
  return { workers, seconds, speedup: seconds && localSeconds && localSeconds / seconds };
}

/** "1,000 tasks in 3 min 10 s on 16 workers, 105x one local thread" */
export function speedText(results: number, { workers, seconds, speedup }: Speed, worker = "worker"): string {
  const tasks = `${results.toLocaleString("en")} ${results === 1 ? "task" : "tasks"}`;
  const time = seconds === undefined ? "" : ` in ${elapsedText(seconds)}`;
  const where = workers === 0 ? "" : ` on ${count(workers, worker)}`;
  if (speedup === undefined) return tasks + time + where;
  const factor = speedup >= 10 ? Math.round(speedup) : Number(speedup.toPrecision(2));
  return `${tasks}${time}${where}, ${speedup < 0.1 ? "slower than" : `${factor}x`} one local thread`;
}

/** What follows {@link speedText} if disputes kept the command running. @param ended Seconds from its start until their end. */
export function disputesText({ seconds }: Speed, ended: number | undefined): string {
  return seconds === undefined || ended === undefined || ended < seconds + 1
    ? ""
    : `; disputes ended after ${elapsedText(ended)}`;
}

function elapsedText(seconds: number): string {
  const whole = Math.max(1, Math.round(seconds));
  if (whole < 60) return `${whole} s`;
  const minutes = Math.floor(whole / 60);
  return minutes < 60 ? `${minutes} min ${whole % 60} s` : `${Math.floor(minutes / 60)} h ${minutes % 60} min`;
}

/** What became of the wrong batches; undefined if there were none. */
export function forgeriesText(
  { detected, refuted, accepted, open }: RunSummary["forgeries"],
  { paid } = MARKET_WORDS,
): string | undefined {
  const fates = [
    refuted > 0 && `${refuted} refuted`,
    accepted > 0 && `${accepted} ${paid} although wrong`,
    open > 0 && `${open} not refuted, and will be ${paid} unless challenged in time`,
  ].filter((fate) => fate !== false);
  return detected === 0 ? undefined : [count(detected, "wrong batch", "wrong batches"), ...fates].join("; ");
}

/** "19 of 128 tasks recomputed locally", or "720 of 720 segments confirmed by a second owner, 9 recomputed locally" */
export function evidenceText({ checked, bought, results, guarantee, verdicts }: RunSummary): string {
  const { recomputed, unchecked, segments } = checked;
  const not = unchecked === 0 ? "" : `; ${unchecked} could not be checked`;
  if (guarantee.kind === "pool") {
    const outcomes = [...new Set(verdicts.map(({ outcome }) => outcome))].join(", ");
    const largest = Math.max(0, ...verdicts.map(({ largestDifference }) => largestDifference?.relative ?? 0));
    const within = largest === 0 ? "" : `, equal within a relative ${largest.toExponential(1)}`;
    return `${outcomes || "unchecked"}; ${count(Math.max(recomputed, bought), "result")} checked${within}${not}`;
  }
  if (segments !== undefined) {
    const confirmed = `${segments.confirmed} of ${count(segments.total, "segment")} confirmed by a second owner`;
    return `${confirmed}, ${recomputed} recomputed locally${not}`;
  }
  const paid = bought === 0 ? "" : `, ${bought} by other workers`;
  return `${recomputed} of ${count(Math.max(results, recomputed), "task")} recomputed locally${paid}${not}`;
}

/** What the checks rule out, and in a job that can be audited, how many of its audits were answered. */
export function assuranceText({ assurance, audits, guarantee }: RunSummary): string {
  if (guarantee.kind !== "fraud-proof") return assurance.message;
  const { drawn, answered } = audits;
  return `${assurance.message} ${drawn === 0 ? "No audit was drawn." : `Audits: ${answered} of ${drawn} answered.`}`;
}

/** The fields of an event that tell a script the same. */
export function assuranceFields(run: RunSummary): Pick<RunSummary, "assurance" | "audits"> & { assuranceText: string } {
  return { assurance: run.assurance, audits: run.audits, assuranceText: assuranceText(run) };
}

/** @param reused Results in the folder that come from earlier jobs. */
export function assuranceRow(run: RunSummary, reused: number): Row {
  return ["assurance", `${assuranceText(run)}${reused === 0 ? "" : " This does not cover the reused results."}`];
}

/** What was checked and what it cost. @param foundEarlier Whether an earlier command found wrong results in this job. */
export function runRows(jobId: string, run: RunSummary, foundEarlier = false, reused = 0, words = MARKET_WORDS): Row[] {
  const { checked, forgeries, settled, cost, unfinished } = run;
  const found = forgeriesText(forgeries, words);
  const { corrected, liars } = checked;
  const later = `after the workers' deadline, \`${COMMAND} job get ${shortId(jobId)}\` refunds what is not spent`;
  return [
    ["checked", evidenceText(run)],
    assuranceRow(run, reused),
    ["corrected", corrected === 0 ? undefined : `${count(corrected, "wrong result")}, from ${liars.join(", ")}`],
    ["forgeries", found && foundEarlier ? `${found} (counting only what this command found)` : found],
    settled === undefined ? ["cost", `about ${roughCon(cost)}`] : ["spent", roughCon(settled.spent)],
    ["refunded", settled && roughCon(settled.refunded)],
    [
      "reserved",
      unfinished === 0
        ? undefined
        : `for ${count(unfinished, "task")} that ${run.guarantee.kind === "pool" || checked.segments ? "a backup" : "this machine"} finished first; ${later}`,
    ],
  ];
}

/** What has to be done with results that were taken before their window ended, and until when. */
export function windowRows({ id, spec }: Job, end: number): Row[] {
  const settle: Row = ["afterwards", `the requester settles the job with: ${COMMAND} job get ${id}`];
  if (spec.resolver === NOBODY) return [["final after", timeText(end)], settle];
  const check = `check the results before then with: ${COMMAND} audit-job ${id} --challenge`;
  return [["challengeable until", timeText(end)], ["not checked yet", check], settle];
}
