import { coinName } from "@conun/cli-kit/internal";
import { formatCon } from "@conun/sdk";
import type { Unshown } from "@conun/sdk/internal";
import { connect } from "../../connect.ts";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { pairs, timeText } from "../../output/output.ts";
import { attachJob } from "../job/job-id.ts";
import { folderOf } from "../job/map.ts";
import { confirmSpending } from "../job/plan/confirm.ts";
import { readRecord } from "../job/record/record.ts";
import { ResultsFolder } from "../job/results/folder.ts";
import { requireFraudProofs } from "./provable.ts";

export interface OutputsOptions {
  /** Wei of the chain's own coin. */
  readonly maxCoins: bigint;
  readonly out?: string;
}

const WHY: Readonly<Record<Unshown, string>> = {
  refuted: "its result is refuted; other workers will recompute it",
  late: "it is too late to request it",
  coins: "--max-coins is too low; data that was already published is not paid for again",
};

/**
 * `conun dispute outputs JOB`: has all outputs shown on the chain that no storage serves, and writes the job's results. Where
 * some are not shown it fails with OUTPUTS_UNSHOWN.
 */
export async function outputsCommand(context: Context, id: string, options: OutputsOptions): Promise<void> {
  const { signal, out } = context;
  const { maxCoins } = options;
  await using conun = await connect(context, { signer: context.dryRun ? "optional" : "required" });
  const job = await attachJob(context, conun, id);
  await requireFraudProofs(job, "This is a quorum job, which has no data requests.", signal);
  const most = `${formatCon(maxCoins)} ${coinName(conun.client.deployment)} at most`;
  if (context.dryRun) {
    out.result({ ok: true, dryRun: true, jobId: job.id, maxCoins }, `the answers cost ${most}`);
    return;
  }
  const to = options.out ?? folderOf(job.id);
  const writer = await new ResultsFolder(to).openWriter(Number(job.spec.taskCount), (await readRecord(job.id)).names);
  await confirmSpending(context, `Pay ${most} for outputs that are missing from storage?`);
  const { results, unshown, spent } = await job.requestOutputs({
    maxCoins,
    signal,
    onWait: (open, until) => out.note(`waiting for ${open} chunks, until ${timeText(until)} at the latest`),
  });
  for (const result of results) await writer.write(result);
  out.result(
    { ok: unshown.length === 0, jobId: job.id, out: to, written: results.length, unshown, spent },
    pairs([
      ["results", `${results.length} of ${job.spec.taskCount} in ${to}`],
      ["spent", `${formatCon(spent)} ${coinName(conun.client.deployment)}`],
      ...unshown.map(({ batch, reason }) => [`batch ${batch}`, WHY[reason]] as const),
    ]),
  );
  if (unshown.length > 0)
    throw cliError("OUTPUTS_UNSHOWN", `The outputs of ${unshown.length} batches were not published.`);
}
