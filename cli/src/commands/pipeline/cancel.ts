import { connect } from "../../connect.ts";
import type { Context } from "../../globals.ts";
import { wordsFor } from "../../lab/words.ts";
import { COMMAND } from "../../name.ts";
import { count } from "../../output/output.ts";
import { argumentText } from "../../output/words.ts";
import { confirmSpending } from "../job/plan/confirm.ts";
import { NOT_STOPPED } from "../job/settle/cancel.ts";
import { NO_UPLOAD, readPipeline } from "./file.ts";
import { otherRunning, removeRunning } from "./running-jobs.ts";
import { latestSteps } from "./seed.ts";
import { requestStop } from "./stop-request.ts";

/** `conun pipeline cancel FILE`: closes the jobs of all steps, and keeps further steps from starting. */
export async function cancelCommand(
  context: Context,
  path: string,
  { now }: { readonly now?: boolean },
): Promise<void> {
  const { signal, out } = context;
  const { inputs, findKey, load, out: folder } = await readPipeline(context, path, NO_UPLOAD);
  await inputs.close();
  await using conun = await connect(context, { signer: "required", usesScheduler: true });
  const unseeded = await load(conun);
  const key = await findKey(conun, unseeded);
  const steps = await latestSteps({ steps: unseeded, key, out: folder });
  if (context.dryRun) {
    const jobs = (await conun.pipelineJobs(steps, { key, signal })).flat().map(({ id }) => id);
    for (const { id } of await otherRunning(path, conun, jobs, signal)) jobs.push(id);
    out.result(
      { ok: true, dryRun: true, jobs },
      `${count(jobs.length, "job")} would be closed\nnothing was sent (--dry-run)`,
    );
    return;
  }
  const words = wordsFor(context);
  const loss = now ? "The work of its running tasks is lost." : words.runsOn;
  await confirmSpending(context, `Cancel the pipeline? ${loss}`);
  await requestStop(path, signal);
  let { jobs, running, unstopped } = await conun.cancelPipeline(steps, { key, now, signal });
  for (const job of await otherRunning(path, conun, jobs, signal)) {
    const cancelled = await job.cancel({ now, signal });
    jobs = [...jobs, job.id];
    running += cancelled.running;
    if (cancelled.unstopped) unstopped = (unstopped ?? 0) + cancelled.unstopped;
  }
  await removeRunning(path, conun, jobs);
  if (unstopped) out.note(`warning: ${count(unstopped, "task")} did not stop: ${NOT_STOPPED}`);
  const resume = `resume with: ${COMMAND} pipeline run ${argumentText(path)}`;
  const text =
    jobs.length === 0
      ? `the pipeline has no job; if it was started on another machine and has changed since, \`${COMMAND} job list\` shows the earlier jobs`
      : `${count(jobs.length, "job")} closed, ${count(running, "task")} not final yet; the unspent budget is ${words.refunded}\n${resume}`;
  out.result({ ok: true, jobs, running, unstopped }, text);
}
