/** The optional fields of a job that are in its manifest, or in its envelope if it is private: docs/design/formats.md, section 7. */
import * as z from "zod/mini";
import { isConfidence } from "../../requester/verify/confidence.ts";

const count = z.int().check(z.nonnegative());
const jobId = z.templateLiteral(["0x", z.string().check(z.regex(/^[0-9a-f]{64}$/))]);
const owners = z.array(z.templateLiteral(["0x", z.string().check(z.regex(/^[0-9a-fA-F]{40}$/))]));

export const annotationFields = {
  /** The confidence that every reader checks the results with. */
  confidence: z.optional(z.number().check(z.refine(isConfidence, "not a confidence"))),
  /** The job's seed as a decimal number, or `index`. Only the web app records it. */
  seed: z.optional(z.string().check(z.regex(/^(\d{1,78}|index)$/))),
  /** The job whose tasks a retry with a key runs again. Any other retry has this link in its salt. */
  retryOf: z.optional(jobId),
  /** Set in a trial, check or backup of a pool's job. `CheckRecord` explains the fields. */
  rerun: z.optional(
    z.strictObject({
      purpose: z.enum(["trial", "check", "tiebreak", "redo", "backup"]),
      /** Consecutive task numbers as `[first, count]`. */
      tasks: z.array(z.tuple([count, count])),
      tolerance: z.optional(z.union([z.number(), z.literal("custom")])),
      compareIgnore: z.optional(z.string()),
      background: z.optional(z.literal(true)),
      liars: z.optional(owners),
      vouched: z.optional(owners),
    }),
  ),
  /** Only read: releases up to 0.3.0 named the operator and the stream's number of each task that had already run. */
  seal: z.optional(z.array(z.tuple([z.string().check(z.regex(/^0x[0-9a-f]{10}$/)), count]))),
  /** Set in a later job of a long run: the run's first job, and the CID of this job's links. */
  continues: z.optional(z.strictObject({ run: jobId, links: z.string().check(z.maxLength(200)) })),
};

export type JobAnnotations = z.infer<z.ZodMiniObject<typeof annotationFields>>;
