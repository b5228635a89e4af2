/** A variant of a pinned program whose wall clock starts where its input says. For local trials only: no job can name it. */
import { type ProgramId, toHex } from "../formats/bytes.ts";
import { keccak } from "../hash/keccak.ts";
import type { PinnedProgram } from "../pin.ts";
import { remembering } from "../remember.ts";
import type { SharedCode } from "../run/forms.ts";
import { Op } from "../wasm/opcodes.ts";
import { headOf } from "../wasm/sections.ts";
import { HOST_WORDS } from "./host.ts";

/** A word of the input region's header that is zero in every task of a job. */
const START_WORD = 6;
/** `i64.const 946684800000000000`, the start of the wall clock in `wasi.wat`. */
const FIXED_START = [Op.i64Const, 0x80, 0x80, 0x8c, 0x92, 0xf5, 0x99, 0xd3, 0x91, 0x0d];
/** The shim's instructions around it, which tell it from a program's own use of that number. */
const BEFORE = [Op.i64Const, 0];
const SOUGHT = [...BEFORE, ...FIXED_START, Op.localGet, 0];
/** One of these bytes that is rare in code, which makes the search fast. */
const RARE = 0xf5;
const READ_START = [Op.i32Const, START_WORD, Op.call, HOST_WORDS.indexOf("input_word")];

/** Replaces instructions by others of the same length. The code is metered already, so a task's steps stay the same. */
function patched(bytes: Uint8Array, code: Uint8Array = bytes): Uint8Array {
  const copy = new Uint8Array(bytes);
  for (let at = code.indexOf(RARE); at >= 0; at = code.indexOf(RARE, at + 1)) {
    const from = at - SOUGHT.indexOf(RARE);
    if (!SOUGHT.every((byte, place) => code[from + place] === byte)) continue;
    const start = from + BEFORE.length;
    copy.fill(Op.nop, start, start + FIXED_START.length).set(READ_START, start);
  }
  return copy;
}

/** Runtimes keep compiled code by id and by key, so the variant needs its own. */
const renamed = (name: string): string => toHex(keccak(new TextEncoder().encode(`movable clock ${name}`)));

const patchedCode = remembering(
  ({ key, first, exact }: SharedCode): SharedCode => ({
    key: renamed(key),
    first: patched(first),
    exact: exact && patched(exact),
  }),
);

/** The variant, whose input region must come from {@link withClockStart}. Undefined if the program cannot read a clock. */
export function withMovableClock(program: PinnedProgram): PinnedProgram | undefined {
  const { info, shared } = program;
  if (!info.imports.includes("wasi_snapshot_preview1.clock_time_get")) return undefined;
  let module: Uint8Array | undefined;
  return {
    id: renamed(program.id) as ProgramId,
    info,
    shared: shared?.withCode(patchedCode(shared.code)),
    get module(): Uint8Array {
      module ??= patched(program.module, headOf(program.module));
      return module;
    },
  };
}

/** A copy of an input region that starts the variant's wall clock at this Unix time, in whole seconds. */
export function withClockStart(region: Uint8Array, seconds: number): Uint8Array {
  const copy = new Uint8Array(region);
  new DataView(copy.buffer).setBigUint64(8 * START_WORD, BigInt(seconds) * 1_000_000_000n, true);
  return copy;
}
