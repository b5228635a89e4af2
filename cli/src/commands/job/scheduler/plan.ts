/** The plan of a job that a lab's scheduler runs, before it is sent or in place of that. */
import type { Estimate } from "@conun/sdk";
import { requireFittingMachine, scheduledEstimate, termsOf } from "@conun/sdk/internal/streams";
import type { Conun } from "@conun/sdk/node";
import type { Context } from "../../../globals.ts";
import { scheduledPlan } from "../../../lab/plan.ts";
import type { Lab } from "../last-lab.ts";
import { estimateTold, withoutOutputs } from "../plan/budget.ts";
import { confidenceIn, labFor, type Order, scheduledOptions } from "./choose.ts";

export function planText(lab: Lab, order: Order, readers: Estimate["readers"] = []): string {
  const { program, inputs, options } = order;
  const terms = termsOf({ program, options: { ...scheduledOptions(order), measured: lab.measured } });
  const plan = {
    tasks: inputs.count,
    budget: options.budget,
    share: options.check,
    confidence: confidenceIn(lab, options),
    readers,
  };
  return scheduledPlan({ ...terms, isDeterministic: program.traits.isDeterministic, ...plan }, lab.names);
}

/** Undefined if the job would go to the market. */
export async function estimateScheduled(
  context: Context,
  conun: Conun,
  order: Order,
): Promise<{ readonly estimate: Estimate; readonly text: string } | undefined> {
  const lab = await labFor({ ...context, dryRun: false }, conun, order);
  if (lab === undefined) return undefined;
  const { program, inputs } = order;
  const work = { program, options: { ...scheduledOptions(order), measured: lab.measured, signal: context.signal } };
  await requireFittingMachine(conun.client, work);
  // The market would refuse a budget that does not cover a batch at its limits, and a confidence without proofs.
  const refused = { confidence: undefined, ...(!lab.measured?.cut && { budget: undefined }) };
  const asked = { ...work.options, ...refused, taskCount: inputs.count };
  const estimate = scheduledEstimate(await estimateTold(context, conun, program, inputs.read(), asked), work);
  return { estimate: withoutOutputs(estimate), text: planText(lab, order, estimate.readers) };
}

/** @returns Whether the command is a dry run of a scheduled job, whose plan this has shown. */
export async function showDryRun(context: Context, conun: Conun, order: Order): Promise<boolean> {
  const planned = context.dryRun ? await estimateScheduled(context, conun, order) : undefined;
  if (planned === undefined) return false;
  const { estimate, text } = planned;
  const budget = order.options.budget ?? estimate.suggestedBudget;
  const value = { ok: true, dryRun: true, budget, reused: order.reused, estimate };
  context.out.result(value, `${text}\nnothing was sent (--dry-run)`);
  return true;
}
