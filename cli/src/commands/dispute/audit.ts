import type { Address, JobId, JobState, PlayedGame } from "@conun/sdk";
import type { VerifiedResult, VerifyProgress } from "@conun/sdk/internal";
import { connect } from "../../connect.ts";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { count, pairs, type Row, table, timeText } from "../../output/output.ts";
import { attachJob } from "../job/job-id.ts";
import { challengeNow } from "./challenge.ts";
import { tellClaims } from "./claims.ts";

interface AuditOptions {
  readonly share: number;
  readonly challenge?: boolean;
  /** Owners. */
  readonly worker?: readonly Address[];
}

/**
 * `conun audit-job JOB`: computes revealed results again, of long tasks in all segments. Fails with RESULTS_WRONG while a wrong one stands, with
 * RESULTS_WITHHELD where results are not served, and with CHECKPOINTS_RELEASED if only old segments could not be checked.
 */
export async function auditCommand(
  context: Context,
  id: string,
  { share, challenge = false, worker }: AuditOptions,
): Promise<void> {
  const { signal, out } = context;
  const signs = challenge && !context.dryRun;
  await using conun = await connect(context, { signer: signs ? "required" : "optional" });
  const job = await attachJob(context, conun, id);
  const onProgress = (progress: VerifyProgress): void => tell(context, job.id, progress);
  const found = await job.verify({ share, owners: worker, signal, onProgress });
  const open = found.wrong.filter(({ challengeUntil, wrong, withheld }) => {
    return challengeUntil !== undefined && (wrong.length > 0 || withheld !== undefined);
  });
  const games: PlayedGame[] = [];
  const states = new Map<JobId, JobState>();
  const suspects = found.wrong.filter(isWrong);
  for (const jobId of new Set([job.id, ...suspects.map((result) => result.jobId)])) {
    const one = jobId === job.id ? job : await conun.attach(jobId, { signal });
    const accused = open.filter((result) => result.jobId === jobId);
    if (signs && accused.length > 0) games.push(...(await challengeNow(context, conun, one, accused)));
    if (signs) await one.claimRewards({ signal, ...tellClaims(context) });
    // Somebody else's game may have ended it, or that its leaves were not shown.
    states.set(jobId, await one.state({ signal }));
  }
  const isLater = ({ jobId }: VerifiedResult): boolean => jobId !== job.id;
  const refuted = ({ jobId, batch, slot, turn }: VerifiedResult): boolean =>
    states
      .get(jobId)
      ?.batches.get(batch)
      ?.assignments.find((one) => one.slot === slot && one.turn === turn)?.status === "refuted";
  const standing = found.wrong.filter((result) => !refuted(result));
  out.result(
    {
      ok: standing.length === 0,
      jobId: job.id,
      share,
      tasks: Number(job.spec.taskCount),
      recomputed: found.recomputed,
      steps: found.steps,
      seconds: found.seconds,
      results: found.results.map((result) => ({
        ...plain(result),
        ...(isLater(result) && { jobId: result.jobId }),
        refuted: refuted(result),
      })),
      games: games.map(({ id: gameId, end }) => ({ gameId, ...end })),
    },
    [
      table(found.results, {
        ...(found.results.some(isLater) && { job: ({ jobId }: VerifiedResult) => jobId }),
        batch: ({ batch }) => batch,
        slot: ({ slot }) => slot,
        owner: ({ owner }) => owner,
        found: (result) => (refuted(result) ? "wrong, and refuted" : textOf(result)),
        "wrong tasks": ({ tasks }) => tasks.join(", "),
        "can be challenged until": untilText,
      }),
      "",
      pairs([
        ["recomputed", `${count(found.recomputed, "task")}, ${found.steps} steps, ${found.seconds.toFixed(1)} s`],
        ...games.map(({ id: gameId, end }): Row => ["dispute", `${gameId} ${end?.won === true ? "won" : "lost"}`]),
      ]),
    ].join("\n"),
  );
  if (standing.length === 0) return;
  const details = { jobId: job.id };
  const wrong = standing.filter(isWrong);
  const withheld = standing.filter(({ verdict, isReleased }) => verdict === "withheld" && !isReleased);
  if (wrong.length + withheld.length === 0) {
    const old = `${count(standing.length, "old segment")} of job ${job.id}`;
    throw cliError("CHECKPOINTS_RELEASED", `Nothing wrong was found, but ${old} can no longer be recomputed.`, {
      details,
    });
  }
  const [code, what, failed] =
    wrong.length > 0
      ? (["RESULTS_WRONG", "wrong", wrong] as const)
      : (["RESULTS_WITHHELD", "not served", withheld] as const);
  const are = `${count(failed.length, "result")} of job ${job.id} ${failed.length === 1 ? "is" : "are"} ${what}.`;
  const hint =
    "A segment cannot be recomputed without the checkpoint before it. Check the storage service, and try again.";
  const lacksCheckpoints = wrong.length === 0 && failed.some(isLater);
  throw cliError(code, are, { ...(lacksCheckpoints && { hint }), details });
}

const isWrong = ({ verdict }: VerifiedResult): boolean => verdict === "wrong" || verdict === "ask";

const SAID: Readonly<Record<VerifiedResult["verdict"], string>> = {
  right: "right",
  sampled: "right, as far as checked",
  wrong: "WRONG",
  ask: "WRONG, its leaves are withheld",
  withheld: "not served",
};

const textOf = ({ verdict, isReleased }: VerifiedResult): string =>
  isReleased ? "final, not checked: its checkpoint was released" : SAID[verdict];

function plain(result: VerifiedResult): Record<string, unknown> {
  const { tasks, wrong, batch, challengeUntil, jobId: _, withheld: _leaves, truth: _truth, ...rest } = result;
  return {
    ...rest,
    batch,
    wrongTasks: tasks.map(Number),
    wrongPositions: wrong.map(Number),
    challengeUntil: challengeUntil ?? null,
  };
}

function tell({ out }: Context, audited: JobId, progress: VerifyProgress): void {
  if (progress.stage !== "verified") return;
  const { jobId, batch, slot, seconds } = progress.result;
  out.note(
    `${jobId === audited ? "" : `segment ${jobId}, `}batch ${batch}, slot ${slot}: ${textOf(progress.result)} (${seconds.toFixed(1)} s)`,
  );
}

function untilText({ challengeUntil }: VerifiedResult): string {
  if (challengeUntil === undefined) return "-";
  // Other results of the batch are not there yet.
  return challengeUntil === 0 ? "not started" : timeText(challengeUntil);
}
