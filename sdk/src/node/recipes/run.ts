import { inputRegion } from "@conun/vm";
import { packProgram } from "@conun/vm/pack";
import { failure } from "../../errors/failure.ts";
import { MOST_PACKED_BYTES, withData } from "../../scripts/files.ts";
import type { Following } from "../packages/progress.ts";
import { nodePreparer } from "../scripts/preparer.ts";

export type Files = ReadonlyMap<string, Uint8Array>;

const LIMITS = { steps: 10n ** 12n, pages: 16_384, outputBytes: MOST_PACKED_BYTES };
/** Bytes of each stream that an error shows. */
const MOST_SHOWN = 2000;

export const packed = (built: Uint8Array, files: Files, args: readonly string[]): Uint8Array =>
  packProgram(built, { files: withData(files), args, deepStack: true, asAtHome: true });

interface Run {
  readonly input?: string | undefined;
  /** What it has to print somewhere. */
  readonly expect?: string;
  /** How the error begins. */
  readonly otherwise: string;
}

/**
 * What a program prints on this machine.
 *
 * @throws ConunError `COMPILE_FAILED` if it fails.
 */
export async function printedBy(
  program: Uint8Array,
  { input = "", expect = "", otherwise }: Run,
  following: Following,
): Promise<Uint8Array> {
  const region = inputRegion({ stdin: Buffer.from(input), args: ["program"] });
  const { output, log, kind, code } = await nodePreparer(following).run(program, region, LIMITS);
  const printed = Buffer.from(output.buffer, output.byteOffset, output.length);
  if (kind === "halted" && code === 0 && printed.includes(expect)) return output;
  const words = Buffer.concat([output.subarray(-MOST_SHOWN), log.subarray(-MOST_SHOWN)])
    .toString()
    .trim();
  throw failure("COMPILE_FAILED", `${otherwise}; it has ${kind} with ${code}:\n${words}`);
}
