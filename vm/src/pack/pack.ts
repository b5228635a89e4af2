import { type Hex, toBytes } from "../formats/bytes.ts";
import { ProgramRefused } from "../pin.ts";
import { inspect } from "../validate.ts";
import { checkModule } from "../wasm/check.ts";
import type { CheckContext } from "../wasm/checker.ts";
import { decode } from "../wasm/decode.ts";
import { MAX_PAGES } from "../wasm/limits.ts";
import { Op } from "../wasm/opcodes.ts";
import { I32 } from "../wasm/types.ts";
import type { Writer } from "../wasm/writer.ts";
import { filesWasm } from "./files-wasm.ts";
import { type Packed, packedImage } from "./image.ts";
import { type Builtin, type JoinOptions, join, memoryInit } from "./join.ts";

export interface FileSystemOptions extends Pick<JoinOptions, "absent"> {
  /** Whether functions may call each other some ten times deeper than else, as interpreters do. */
  readonly deepStack?: boolean;
  /**
   * For programs that were not written for this place. A name that is not in `/` is looked for in `/out` and `/data`, and made
   * in `/out`; and the machine has been up for a second, since some take a clock at 0 for one that is not running.
   */
  readonly asAtHome?: boolean;
}

export interface PackOptions extends Packed, Omit<FileSystemOptions, "absent"> {
  /**
   * Pages for the program's own stack, in place of the one that it was linked with. Only for programs whose first global
   * is the stack's pointer, as clang makes them.
   */
  readonly stackPages?: number;
}

/** The global that clang keeps it in. */
const STACK_POINTER = 0;
const WASI = "wasi_snapshot_preview1";
let files: CheckContext | undefined;

/**
 * Puts files, arguments and environment into a program. The result is an ordinary program for `wasm32-wasip1`, which any
 * runtime runs: below `/` it finds the files, read-only, and the folders `/out` and `/tmp`, which it can write to. What
 * it leaves in `/out` comes behind its standard output (`taskFiles` takes them apart).
 *
 * @throws ProgramRefused If it is no program that runs.
 * @throws FormatError If a file's path cannot be one, or all is too large.
 */
export function packProgram(program: Uint8Array, options: PackOptions): Uint8Array {
  const image = packedImage(options);
  const inspected = inspect(program);
  if (inspected.program === undefined) throw new ProgramRefused(inspected.report);
  files ??= checkModule(decode(toBytes(filesWasm as Hex)));
  const write = (out: Writer): void => moveStack(out, options.stackPages ?? 0);
  const builtins = new Map([["pack.prepare", { type: { params: [], results: [] }, write }]]);
  const data = [{ offset: undefined, bytes: image }];
  return withFileSystem(inspected.program.context, files, { ...options, builtins, data });
}

/** Joins a program with a file system of `assembly/files`, whose image is the first of `data`. */
export function withFileSystem(
  base: CheckContext,
  addition: CheckContext,
  { asAtHome = false, ...options }: FileSystemOptions & Required<Pick<JoinOptions, "builtins" | "data">>,
): Uint8Array {
  const constant = (value: number): Builtin => ({
    type: { params: [], results: [I32] },
    write: (out) => out.i32(value),
  });
  const builtins = new Map<string, Builtin>([
    ...options.builtins,
    ["pack.read", memoryInit(base.module.data.length)],
    ["pack.maximum", constant(base.module.memories[0]?.max ?? MAX_PAGES)],
    ["pack.asAtHome", constant(Number(asAtHome))],
  ]);
  return join(base, addition, { ...options, serves: [WASI], builtins, maximumPages: MAX_PAGES });
}

/** Takes new memory for the stack, which grows down from its end. */
export function moveStack(out: Writer, pages: number): void {
  if (pages === 0) return;
  out.i32(pages).op(Op.memoryGrow, 0).i32(pages).op(Op.i32Add).i32(16).op(Op.i32Shl);
  out.indexed(Op.globalSet, STACK_POINTER);
}
