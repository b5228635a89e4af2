import { writeFile } from "node:fs/promises";
import { coinName } from "@conun/cli-kit/internal";
import { formatCon, getDemandPayment, type RequestedData } from "@conun/sdk";
import type { DemandKind } from "@conun/sdk/internal";
import { connect } from "../../connect.ts";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { timeText } from "../../output/output.ts";
import { attachJob } from "../job/job-id.ts";
import { confirmSpending } from "../job/plan/confirm.ts";
import { requireFraudProofs } from "./provable.ts";

export interface DataRequestOptions {
  readonly batch: number;
  readonly slot: number;
  readonly position: number;
  readonly of: DemandKind;
  readonly chunk: number;
  readonly out?: string;
}

/**
 * `conun dispute request JOB`: pays the holder of a result to show 4096 bytes, or reads what it has shown before. Who does
 * not show them is refuted: then it fails with RESULT_REFUTED.
 */
export async function dataRequestCommand(context: Context, id: string, options: DataRequestOptions): Promise<void> {
  const { signal, out } = context;
  const { slot, position, of: kind, chunk: index, out: file } = options;
  await using conun = await connect(context, { signer: context.dryRun ? "optional" : "required" });
  const job = await attachJob(context, conun, id);
  if (context.dryRun) {
    await requireFraudProofs(job, "This is a quorum job, which has no data requests.", signal);
    const payment = await getDemandPayment(conun.client, { resolver: job.spec.resolver, signal });
    const text = `the answer costs ${formatCon(payment)} ${coinName(conun.client.deployment)} at most`;
    out.result({ ok: true, dryRun: true, jobId: job.id, payment }, text);
    return;
  }
  const shown = await job.requestData({
    ...{ batch: BigInt(options.batch), slot, position: BigInt(position), kind, index, signal },
    confirm: (payment) =>
      confirmSpending(context, `Pay up to ${formatCon(payment)} ${coinName(conun.client.deployment)} for the answer?`),
    onWait: (until) =>
      out.note(`waiting for the answer; if there is none by ${timeText(until)}, the result is refuted`),
  });
  const chunk = shown.kind === "chunk" ? shown : undefined;
  const text = TEXT[shown.kind];
  if (shown.kind !== "refuted") {
    out.note(chunk === undefined ? text : `${text}: ${chunk.data.length} of ${chunk.length} bytes`);
  }
  if (chunk !== undefined && file !== undefined) await writeFile(file, chunk.data);
  if (out.format === "json") {
    const { length = null, data = null } = chunk ?? {};
    out.result({ ok: true, jobId: job.id, ...options, out: file ?? null, kind: shown.kind, length, data }, "");
  } else if (chunk !== undefined && file === undefined) await out.raw(chunk.data);
  if (shown.kind !== "refuted") return;
  throw cliError("RESULT_REFUTED", `${TEXT.refuted}. Its worker loses ${formatCon(job.spec.bond)} CON of stake.`);
}

const TEXT: Readonly<Record<RequestedData["kind"], string>> = {
  chunk: "shown",
  empty: "this position is empty, as it should be",
  refuted: "the data was not published: the result is refuted",
  void: "no answer is required any more: this job's dispute resolver is disabled",
};
