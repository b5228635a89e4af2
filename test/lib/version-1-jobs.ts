import { ZERO_HASH } from "../../sdk/src/protocol/primitives.ts";
import { planJob } from "../../sdk/src/requester/plan/plan.ts";

const ANY_PROJECT = `0x${"01".repeat(32)}` as const;

/** Plans a job with a specification of version 1. Among provable jobs, the SDK does that only for research projects. */
export const planVersion1Job: typeof planJob = (options, ...rest) => ({
  ...planJob({ project: ANY_PROJECT, ...options }, ...rest),
  project: options.project ?? ZERO_HASH,
});
