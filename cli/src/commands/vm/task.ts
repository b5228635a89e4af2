import { basename } from "node:path";
import { setImmediate } from "node:timers/promises";
import type { NamedProgram } from "@conun/sdk";
import { ownWords } from "@conun/sdk/scripts";
import {
  type AnyMachine,
  FastMachine,
  type Image,
  inputRegion,
  type Origins,
  type ProgramId,
  ProgramRefused,
  pinWithOrigins,
  type TaskLimits,
} from "@conun/vm";
import { createPool } from "@conun/vm/pool";
import { cliError } from "../../errors.ts";
import { readInput } from "../../files.ts";
import type { Context } from "../../globals.ts";
import { readProgram, type SourceOptions } from "../program/source.ts";

export interface VmOptions extends SourceOptions {
  readonly input?: string;
  readonly arg?: readonly string[] | undefined;
  /** Units of the meter. */
  readonly steps: number;
  readonly pages: number;
  /** Bytes. */
  readonly maxOutput: number;
  /** Whether the program finds no arguments at all where none are given, not even its name. */
  readonly nameless?: boolean;
}

/** A program and what it runs on, ready for the engine and for the interpreter. */
export interface VmTask {
  /** The program as it was written. */
  readonly bytes: Uint8Array;
  readonly programId: ProgramId;
  readonly image: Image;
  /** Where the image's code comes from in the program. */
  readonly origins: Origins;
  readonly region: Uint8Array;
  readonly limits: TaskLimits;
}

/** Steps between two looks at the signal: some hundredths of a second. */
const SLICE = 20_000_000;

/** Reads program and input of a command, and pins and lowers the program. Throws CliError USAGE, PROGRAM_REFUSED. */
export async function readTask(context: Context, path: string, options: VmOptions): Promise<VmTask> {
  const stdin = await readInput(context.signal, options.input);
  return openTask(path, await readProgram(context, path, options), stdin, options);
}

/** Pins and lowers a program. Fails with PROGRAM_REFUSED if the machine does not run it. */
export function openTask(path: string, { bytes }: NamedProgram, stdin: Uint8Array, options: VmOptions): VmTask {
  const { id, image, origins } = pinned(path, bytes);
  return {
    bytes,
    programId: id,
    image,
    origins,
    ...workOf(path, stdin, options),
  };
}

/** What a program runs on, and how far. */
export function workOf(path: string, stdin: Uint8Array, options: VmOptions): Pick<VmTask, "region" | "limits"> {
  return {
    region: inputRegion({ stdin, args: argumentsOf(path, options) }),
    limits: { steps: BigInt(options.steps), pages: options.pages, outputBytes: options.maxOutput },
  };
}

function argumentsOf(path: string, { arg, nameless = false }: VmOptions): string[] {
  if (arg !== undefined) return [path, ...arg];
  return nameless ? [] : [basename(path)];
}

function pinned(path: string, bytes: Uint8Array): ReturnType<typeof pinWithOrigins> {
  try {
    return pinWithOrigins(bytes);
  } catch (cause) {
    if (!(cause instanceof ProgramRefused)) throw cause;
    throw cliError("PROGRAM_REFUSED", `${path} cannot run on CONUN.`, {
      cause,
      hint: "`conun validate` lists each problem and how to fix it.",
      details: { problems: cause.report.problems },
    });
  }
}

/** Runs a task as a worker does: on the engine, in a process of its own. */
export async function runOnEngine({ signal }: Context, { bytes, programId, region, limits }: VmTask) {
  await using pool = createPool({ size: 1, lowPriority: false });
  await pool.load(bytes, { signal });
  const ended = await pool.run(programId, region, limits, { signal });
  return { ...ended, log: await ownWords(ended.log, bytes) };
}

/** The interpreter at the start of a task. */
export function machineFor({ image, region, limits }: VmTask): AnyMachine {
  const { steps, pages, outputBytes } = limits;
  return new FastMachine(image, { input: region, steps, pages, outputLimit: outputBytes });
}

/** Runs a machine for so many steps, or to its end; throws the signal's reason when it aborts. */
export async function advance(machine: AnyMachine, steps: number, { signal }: Context): Promise<void> {
  for (let left = steps; left > 0 && !machine.ended; left -= SLICE) {
    signal.throwIfAborted();
    machine.run(Math.min(left, SLICE));
    await setImmediate();
  }
  signal.throwIfAborted();
}
