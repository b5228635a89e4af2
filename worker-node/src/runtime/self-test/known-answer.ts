import { inputRegion, type ProgramId } from "@conun/vm";
import type { Pool } from "@conun/vm/internal/pool";
import type { Execute } from "../execute.ts";

/** `program.wat` beside this file, compiled. */
export const PROGRAM = Buffer.from(
  "AGFzbQEAAAABDAJgBH9/f38Bf2AAAAIjARZ3YXNpX3NuYXBzaG90X3ByZXZpZXcxCGZkX3dyaXRlAAADAgEBBQQBAIABBxMCBm1lbW9yeQIA" +
    "Bl9zdGFydAABCsMBAcABBAF/An4BfAF9A0AgAUKt/tXk1IX9qNgAfkIBfCEBIABBA3QgATcDACAAQQFqQf//P3EiAA0ACwNAIABB/QdsQf//" +
    "P3FBA3QpAwAhASACQgeJIAGFIAEgAEEDaq2CfCECIAMgAae4n0QAAAAAAAAIQKOgIQMgBCAAs0MAAEA/lJIhBCAAQQFqQf//P3EiAA0AC0EQ" +
    "IAI3AwBBGCADOQMAQSAgBDgCAEEAQRA2AgBBBEEUNgIAQQFBAEEBQQgQABoL",
  "base64",
);
const ANSWER = "456f2daa580c917efb0ee33ca36e0c422e0ec052";
const LIMITS = { steps: 10n ** 9n, pages: 256n, outputBytes: 64n };
const TIMEOUT_SECONDS = 60;

/** Known once any pool has loaded the program. */
let programId: ProgramId | undefined;

/**
 * Whether this machine gets an answer right that takes memory, integers and floats. It runs as tasks do, also while they stand still.
 *
 * @throws what keeps the program from running: that says nothing about how the machine computes.
 */
export async function passesSelfTest(
  pool: Pick<Pool, "has" | "load">,
  execute: Execute,
  signal: AbortSignal,
): Promise<boolean> {
  // Loading starts a process for every thread, and the test needs only one.
  if (programId === undefined || !pool.has(programId)) ({ programId } = await pool.load(PROGRAM, { signal }));
  const input = inputRegion({ stdin: new Uint8Array() });
  const task = {
    jobId: "",
    programId,
    index: 0n,
    input,
    limits: LIMITS,
    timeoutSeconds: TIMEOUT_SECONDS,
    urgent: true,
    spare: true,
  };
  // It stays loaded: it is tiny, and a job may run the same program.
  const { kind, code, output } = await execute(task, signal);
  return kind === "halted" && code === 0 && Buffer.from(output).toString("hex") === ANSWER;
}
