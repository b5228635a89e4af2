/** When a wait deserves a warning, and what to do about it. Pure. */
import { isLab } from "../access/directory.ts";
import { decodeExtension } from "../protocol/extension.ts";
import type { JobState } from "../protocol/state.ts";
import type { WaitingCause } from "../storage/service/waiting-causes.ts";
import { isRoutine } from "../storage/service/waiting-causes.ts";
import type { Names } from "./names.ts";
import { describeReason } from "./reasons.ts";
import type { WaitingReason } from "./types.ts";

/** A machine that gives no reason may be loading a large image. */
const PATIENCE_SECONDS = { refused: 10, unexplained: 180 } as const;

type Job = Pick<JobState, "jobId" | "spec">;

export function budgetAdvice({ jobId, spec }: Job, { shortage }: WaitingReason, inHours = false): string {
  if (shortage === "unfunded") return `\`conun research show ${spec.project}\` lists the announced payments.`;
  const fund = inHours
    ? `\`conun job fund ${jobId.slice(0, 10)} 100h\` lets it use 100 more thread-hours of your quota`
    : `\`conun job fund ${jobId} AMOUNT\` adds to the budget`;
  if (shortage === "used-up") return `${fund}, and \`conun job cancel ${jobId}\` ends the job.`;
  if (inHours) return `${fund}, so that more tasks run at once.`;
  return `${fund}. A larger --budget runs more batches at once, and the unspent part is refunded.`;
}

export function waitingAdvice({ jobId, spec }: Job, reasons: readonly WaitingReason[], { directory }: Names): string[] {
  const { pool } = decodeExtension(spec);
  const has = (wanted: WaitingCause): boolean => reasons.some(({ cause }) => cause === wanted);
  const whom = directory?.pool?.id === pool ? "--invited" : `--pool ${pool} --requester ${spec.requester}`;
  const allow = `conun-worker containers allow ${whom}`;
  const budget = reasons.find(({ cause }) => cause === "budget");
  return [
    budget !== undefined && budgetAdvice({ jobId, spec }, budget, isLab(directory)),
    (has("no-report") || has("declined")) && "`conun-worker why` on a machine says more.",
    pool !== 0 &&
      (has("not-allowed") || has("no-report")) &&
      `A machine's owner allows containers with \`${allow}\`, or in a lab with \`--invited\`.`,
  ].filter((sentence) => sentence !== false);
}

/** Undefined while any machine is on its way to the job. @param seconds For how long the causes have been the same. */
export function stallWarning(
  job: Job,
  reasons: readonly WaitingReason[],
  seconds: number,
  names: Names,
): string | undefined {
  if (reasons.length === 0 || reasons.some(({ cause }) => isRoutine(cause))) return undefined;
  // Without a pool, a worker that the directory does not list may take it.
  if (decodeExtension(job.spec).pool === 0) return undefined;
  const isExplained = reasons.every(({ cause }) => cause !== "no-report");
  if (seconds < PATIENCE_SECONDS[isExplained ? "refused" : "unexplained"]) return undefined;
  const why = reasons.map(describeReason).join("; ");
  return [`No machine takes job ${job.jobId.slice(0, 10)} now: ${why}.`, ...waitingAdvice(job, reasons, names)].join(
    " ",
  );
}
