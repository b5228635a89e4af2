// What the specification of a private job says without a key. It imports no cryptography.
import type { JobSpec, TaskLimits } from "../protocol/market.ts";

/** `conun/v1/private` in ASCII: the first half of every private job's `programId`. */
export const PRIVATE_PROGRAM_PREFIX = "0x636f6e756e2f76312f70726976617465";
const PRIVATE_PROGRAM = new RegExp(`^${PRIVATE_PROGRAM_PREFIX}`, "i");

/** Bytes that encryption adds to a task's output, besides padding: nonce, result header and authentication tag. */
export const RESULT_OVERHEAD_BYTES = 52;

/** The trap of a result that does not decrypt, or whose steps are not those that were billed. */
export const UNDECRYPTABLE = "undecryptable";

const STEP_BITS = 4;

/** Whether a job's program, inputs and outputs are encrypted. */
export const isPrivate = ({ programId }: { readonly programId: string }): boolean => PRIVATE_PROGRAM.test(programId);

/** The limits under which a job's tasks run. A private job's output limit on chain includes the encryption's overhead. */
export function taskLimitsOf(spec: Pick<JobSpec, "programId" | "limits">): TaskLimits {
  if (!isPrivate(spec)) return spec.limits;
  return { ...spec.limits, outputBytes: spec.limits.outputBytes - BigInt(RESULT_OVERHEAD_BYTES) };
}

/** Steps as a private job shows and pays them: rounded up to four significant bits, which adds less than an eighth. */
export function roundSteps(steps: bigint): bigint {
  const unit = 1n << BigInt(Math.max(0, steps.toString(2).length - STEP_BITS));
  return ((steps + unit - 1n) / unit) * unit;
}
