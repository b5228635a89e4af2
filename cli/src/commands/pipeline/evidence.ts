import type { Guarantee, PipelineStage, RunSummary } from "@conun/sdk";
import { readNames } from "@conun/sdk/internal/status";
import type { Context } from "../../globals.ts";
import { checkedText } from "../../lab/summary.ts";
import { MARKET_WORDS, wordsFor } from "../../lab/words.ts";
import { count } from "../../output/output.ts";
import { loggedIn } from "../job/logs/logged.ts";
import { readRecord, updateRecord } from "../job/record/record.ts";
import { guaranteeText } from "../job/results/guarantee.ts";
import { assuranceText, evidenceText, forgeriesText } from "../job/results/summary.ts";

/** What a step cost, and what stands behind its results. The counts are there if this command has checked it. */
export interface StepReport
  extends Pick<PipelineStage, "spent" | "leftOut" | "seed">,
    Partial<Pick<RunSummary, "checked" | "assurance" | "audits" | "verdicts" | "forgeries" | "logged">> {
  /** From 1. */
  readonly step: number;
  readonly jobId: string;
  readonly guarantee: Guarantee | undefined;
  readonly evidence: string;
}

/** Keeps a step's seed and evidence for later commands, which do not check it again once another step has read it. */
export async function recordEvidence({ job, summary, seed }: PipelineStage, words = MARKET_WORDS): Promise<void> {
  if (seed !== undefined) await updateRecord(job.id, { seed: String(seed) });
  if (summary === undefined) return;
  const texts = [evidenceText(summary), forgeriesText(summary.forgeries, words) ?? []];
  await updateRecord(job.id, { evidence: texts.flat().join("; "), assurance: assuranceText(summary) });
}

export const evidenceOf = async (jobId: string): Promise<string> =>
  (await readRecord(jobId)).evidence ?? "no record of checks on this machine";

/** The warning about long tasks whose results rest on a single owner. */
export function unconfirmedWarning(place: number, { summary }: PipelineStage): string | undefined {
  const { total = 0, confirmed = 0 } = summary?.checked.segments ?? {};
  if (confirmed === total) return undefined;
  return `warning: step ${place + 1}: no second owner has confirmed ${total - confirmed} of ${count(total, "segment")}`;
}

/** Prints the summary of a step. */
export async function reportStep(context: Context, place: number, stage: PipelineStage): Promise<StepReport> {
  const { out, signal } = context;
  const words = wordsFor(context);
  const { job, leftOut, summary } = stage;
  // Results that are not final have not been paid yet.
  const spent = summary?.windowEnd !== undefined && summary.cost > stage.spent ? summary.cost : stage.spent;
  await recordEvidence(stage, words);
  const evidence = await evidenceOf(job.id);
  // The program of an old step may have expired from storage.
  const guarantee = summary?.guarantee ?? (await job.guarantee({ signal }).catch(() => undefined));
  const without = leftOut === 0 ? "" : `; missing ${count(leftOut, "output")} of earlier steps, whose tasks failed`;
  const step = place + 1;
  out.note(`step ${step}: job ${words.job(job.id)}, ${words.amount(spent)}${without}`);
  if (words.isLab) {
    out.note(`step ${step}: checked: ${summary?.forgeries.detected === 0 ? checkedText(summary) : evidence}`);
  } else {
    const basis = guarantee ? `${guaranteeText(guarantee, job.spec, await readNames(job.client, undefined))}; ` : "";
    out.note(`step ${step}: ${basis}checked: ${evidence}`);
    const { assurance } = await readRecord(job.id);
    if (assurance !== undefined) out.note(`step ${step}: ${assurance}`);
  }
  const logged = summary?.logged && (await loggedIn(job.id, summary));
  for (const { message } of logged ?? []) out.note(`warning: step ${step}: ${message}`);
  const counts = summary && {
    checked: summary.checked,
    assurance: summary.assurance,
    audits: summary.audits,
    verdicts: summary.verdicts,
    forgeries: summary.forgeries,
  };
  return {
    step,
    jobId: job.id,
    seed: stage.seed,
    spent,
    leftOut,
    guarantee,
    evidence,
    ...counts,
    ...(logged && { logged }),
  };
}
