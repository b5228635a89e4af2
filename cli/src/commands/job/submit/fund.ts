import { type Job, sameAddress } from "@conun/sdk";
import { mayHaveSegments } from "@conun/sdk/internal";
import { isResumable } from "@conun/vm/internal";
import { connect } from "../../../connect.ts";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { wordsFor } from "../../../lab/words.ts";
import { COMMAND } from "../../../name.ts";
import { attachJob, shortId } from "../job-id.ts";
import { confirmSpending } from "../plan/confirm.ts";
import { findScheduled } from "../scheduler/find.ts";
import { fundScheduled } from "../scheduler/fund.ts";

/** `conun job fund JOB CON`: adds to the budget of a job, or to that of the later segments of its long tasks. */
export async function fundCommand(context: Context, id: string, amount: bigint): Promise<void> {
  const { out, signal } = context;
  if (amount === 0n) throw cliError("USAGE", "The amount is 0.", { hint: "Give the CON to add, such as 2.5." });
  await using conun = await connect(context, { signer: "required" });
  const scheduled = await findScheduled(context, conun, id);
  if (scheduled !== undefined) return await fundScheduled(context, scheduled, amount);
  const job = await attachJob(context, conun, id);
  const run = await job.longRun({ signal });
  const isLong = run !== undefined || (await lacksRun(job, signal));
  if (isLong && !sameAddress(conun.address, job.spec.requester)) {
    const hint = "Give the first job of the run, and use the wallet that posted it.";
    throw cliError("USAGE", `Job ${job.id} has long tasks, and only ${job.spec.requester} can fund them.`, { hint });
  }
  if ((await run?.state({ signal }))?.status === "finished") {
    const hint = `Fetch its results with \`${COMMAND} job get ${shortId(job.id)}\`.`;
    throw cliError("USAGE", `Job ${job.id} has finished; nothing was sent.`, { hint });
  }
  const value = { ok: true, jobId: job.id, amount };
  if (context.dryRun) {
    return out.result(
      { ...value, dryRun: true },
      `would add ${wordsFor(context).exact(amount)}\nnothing was sent (--dry-run)`,
    );
  }
  await confirmSpending(context, `Add ${wordsFor(context).exact(amount)} to the budget of job ${job.id}?`);
  if (!isLong) {
    await job.fund(amount, { signal });
    return out.result(value, `added ${wordsFor(context).exact(amount)}`);
  }
  await run?.topUp(amount, { signal });
  const { relayed } = run ?? (await conun.startLongRun(job, { budget: amount, signal }));
  const get = `\`${COMMAND} job get ${shortId(job.id)}\``;
  const next = relayed
    ? `the tasks go on, and ${get} follows them`
    : `there is no relay: the tasks go on while ${get} runs`;
  out.result({ ...value, relayed }, `added ${wordsFor(context).exact(amount)}; ${next}`);
}

/** Whether its tasks save checkpoints, although the command that posted it ended before it had funded their run. */
async function lacksRun(job: Job, signal: AbortSignal): Promise<boolean> {
  return mayHaveSegments(job.spec) && isResumable(await job.program({ signal }));
}
