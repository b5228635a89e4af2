/** What is said between a command's start and the posting of its job. */
import type { LoadedProgram, Program } from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import type { Context } from "../../../globals.ts";
import { activity, doing } from "../../../output/activity.ts";
import { mibText, type Output } from "../../../output/output.ts";

/** Bytes of a program from which on checking, compiling or hashing it may take seconds. */
const LARGE = 2 * 2 ** 20;

export const isLarge = (program: Program): boolean =>
  program instanceof Uint8Array
    ? program.length > LARGE
    : typeof program === "object" && "bytes" in program && isLarge(program.bytes);

/** Loads a program, and says so. Throws as `conun.load`. */
export function loadTold({ out, signal }: Context, conun: Conun, program: Program): Promise<LoadedProgram> {
  const what = `${typeof program === "string" ? "fetching and " : ""}checking the program and adding step metering`;
  return doing(out, what, isLarge(program), () => conun.load(program, signal));
}

/** Says what happens to a program on its way into a job. @param prefix Which job it is, where there are several. */
export function showPreparing(out: Output, program: LoadedProgram, prefix = "") {
  const shown = activity(out);
  const begin = (text: string, holdsThread = isLarge(program)): void => shown.begin(prefix + text, holdsThread);
  const size = isLarge(program) ? ` (${mibText(program.bytes.length)})` : "";
  return {
    measuring: () =>
      begin(
        program.traits.isDeterministic
          ? "compiling the program and running some tasks locally to estimate the price"
          : "planning the job",
      ),
    storing: () => begin(`uploading the program${size} and the inputs to storage`),
    posting: () => begin("posting the job: waiting for the network", false),
    [Symbol.dispose]: shown[Symbol.dispose],
  };
}
