// What the scheduler remembers of a job's spot checks, so that every reader knows which results are suspect.
import { z } from "zod";
import { askScheduler } from "./ask.ts";
import {
  type CheckState,
  comparisonSchema,
  conclusionSchema,
  type Dispute,
  disputeSchema,
  machineNameSchema,
} from "./messages.ts";

export const SCHEDULER_FINDINGS_PATH = "/scheduler/findings";

export const findingSchema = z.discriminatedUnion("type", [
  z.object({ type: z.literal("found"), dispute: disputeSchema, comparison: comparisonSchema }),
  z.object({ type: z.literal("decided"), dispute: disputeSchema, faulty: machineNameSchema.optional() }),
  z.object({ type: z.literal("concluded"), conclusion: conclusionSchema, results: z.int() }),
]);

export type Finding = z.infer<typeof findingSchema>;

export const disputeId = ({ repeat }: Dispute): string => `${repeat.job} ${repeat.index}`;

export const isSuspect = ({ disputes, faulty }: CheckState, machine: string): boolean =>
  faulty.includes(machine) || disputes.some(({ machines }) => machines.includes(machine));

/** Resolves when the server has stored what a check of the caller's job has found. Throws as {@link askScheduler}. */
export async function reportFinding(
  validator: string,
  name: string,
  finding: Finding,
  signal: AbortSignal,
): Promise<void> {
  const fields = { name, finding: JSON.stringify(finding) };
  await askScheduler(validator, { method: "POST", path: SCHEDULER_FINDINGS_PATH }, fields, signal);
}
