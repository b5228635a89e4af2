/** Makes numpy's signed 32-bit arithmetic set a flag when it overflows. The results stay the same. */
import { Op } from "../../wasm/opcodes.ts";
import { I32, I64, VOID } from "../../wasm/types.ts";
import type { Writer } from "../../wasm/writer.ts";
import type { Patch, Replacement } from "../patch.ts";

/** The address of the flag, a byte at the far end of the stack. */
export const OVERFLOW_FLAG = 16;

const [I32_STORE8, I64_NE] = [0x3a, 0x52];
const LOCALS = [
  { count: 1, type: I64 },
  { count: 1, type: I32 },
] as const;

const flagIf = (out: Writer): Writer => out.op(Op.if, VOID).i32(OVERFLOW_FLAG).i32(1).op(I32_STORE8, 0, 0, Op.end);

/** `i32.wrap_i64`, which sets the flag if the value changes. */
const wrap: Replacement["write"] = (out, { firstLocal: exact }) => {
  out.tee(exact).op(Op.i32WrapI64, Op.i64ExtendI32S).get(exact).op(I64_NE);
  flagIf(out).get(exact).op(Op.i32WrapI64);
};

const inSixtyFourBits = (narrow: number, wide: number): Replacement => ({
  find: [[narrow]],
  count: "any",
  write: (out, context) => {
    const right = context.firstLocal + 1;
    out.set(right).op(Op.i64ExtendI32S).get(right).op(Op.i64ExtendI32S, wide);
    wrap(out, context);
  },
});

/** These also check address arithmetic, so an array that spans the address 2^31 sets the flag needlessly. */
const ARITHMETIC = [
  inSixtyFourBits(Op.i32Add, Op.i64Add),
  inSixtyFourBits(Op.i32Sub, Op.i64Sub),
  inSixtyFourBits(Op.i32Mul, Op.i64Mul),
];

/** A shift by 32 or more overflows unless it shifts 0, but its loop does not always execute a shift instruction. */
const checksShifts: Patch["prologue"] = (out, { firstLocal }) => {
  const [args, dimensions, steps, item] = [0, 1, 2, firstLocal + 1];
  const operand = (offset: number): Writer => {
    out.get(args).op(Op.i32Load, 2, offset).get(steps).op(Op.i32Load, 2, offset);
    return out.get(item).op(Op.i32Mul, Op.i32Add, Op.i32Load, 2, 0);
  };
  out.op(Op.block, VOID, Op.loop, VOID).get(item).get(dimensions).op(Op.i32Load, 2, 0, Op.i32GeS, Op.brIf, 1);
  operand(0).i32(0).op(Op.i32Ne);
  operand(4).i32(32).op(Op.i32GeS, Op.i32And);
  flagIf(out).get(item).i32(1).op(Op.i32Add).set(item).op(Op.br, 0, Op.end, Op.end);
};

const checked = (func: Patch["func"], replace: readonly Replacement[] = ARITHMETIC): Patch => ({
  func,
  replace,
  locals: LOCALS,
});
const SHIFT = [inSixtyFourBits(Op.i32Shl, Op.i64Shl)];

const LOOPS = "add subtract multiply square power lcm dot matmul add_indexed subtract_indexed multiply_indexed".split(
  " ",
);
const EINSUM_LOOPS = [
  ...["", "contig_", "outstride0_"].flatMap((layout) => ["one", "two", "three", "any"].map((count) => layout + count)),
  ...["stride0_contig", "contig_stride0"].flatMap((inputs) => [`${inputs}_outcontig_two`, `${inputs}_outstride0_two`]),
  "contig_outstride0_one",
  "contig_contig_outstride0_two",
];
/** numpy's `long_add`, whose name CPython also uses. */
const SCALAR_ADD = 12_413;

export const OVERFLOW_PATCHES: readonly Patch[] = [
  // C's `int` and `long` both have 32 bits, and numpy takes the loop of either.
  ...["INT", "LONG"].flatMap((type) => [
    ...LOOPS.map((loop) => checked(`${type}_${loop}`)),
    ...EINSUM_LOOPS.map((loop) => checked(`${type.toLowerCase()}_sum_of_products_${loop}`)),
    { ...checked(`${type}_left_shift`, SHIFT), prologue: checksShifts },
  ]),
  ...[SCALAR_ADD, "int_add"].map((func) => checked(func)),
  ...["int", "long"].flatMap((type) => [
    checked(`${type}_subtract`),
    checked(`${type}_power`),
    checked(`${type}_multiply`, [{ find: [[Op.i32WrapI64]], write: wrap }]),
    checked(`${type}_lshift`, SHIFT),
  ]),
];
