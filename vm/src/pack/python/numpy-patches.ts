/**
 * numpy's default integer is `intp`, which has 32 bits in WebAssembly. These patches make it `int64` in the C functions that
 * choose it. `intp` remains the type of indices, since compiled code relies on its size.
 */
import { Op } from "../../wasm/opcodes.ts";
import { I32, VOID } from "../../wasm/types.ts";
import type { Writer } from "../../wasm/writer.ts";
import type { Instruction, Patch, Replacement } from "../patch.ts";

/** numpy's type numbers. Each unsigned type follows its signed one. */
const [INTP, INT64] = [7, 9];
/** Addresses of `PyArray_IntpDType` and `PyArray_Int64DType`, and of the table that says what small integers are summed as. */
const [INTP_DTYPE, INT64_DTYPE, SUM_TYPES] = [27_642_972, 27_642_964, 22_081_920];
/** Offsets of an array's descriptor, and of a descriptor's type number. */
const [DESCR, TYPE_NUM] = [28, 16];
const [FORCECAST, UNSAFE_CASTING, SAME_VALUE] = [0x10, 4, 0x40];
/** `SAME_VALUE` travels in this unused bit of the flags of `PyArray_FromArray`. */
const CHECKED = 0x4000_0000;
/** A byte at the far end of the stack, which is set when 32-bit arithmetic overflows. */
export const OVERFLOW_FLAG = 16;

const [I32_LOAD8_U, I32_STORE8, F64_GT, F64_MUL, F64_FROM_I32] = [0x2d, 0x3a, 0x64, 0xa2, 0xb7];
const constant = (value: number): Instruction => [Op.i32Const, value];
const int64 = (count = 1, ...next: readonly Instruction[]): Replacement => ({
  find: [constant(INTP), ...next],
  count,
  write: (out) => out.i32(INT64),
});

const DEFAULT_INTEGER: readonly Patch[] = [
  { func: "discover_descriptor_from_pylong", replace: [int64(2)] },
  { func: "int_default_descriptor", replace: [int64()] },
  { func: "_convert_from_any", replace: [int64()] },
  { func: "PyArray_ArangeObj", replace: [int64(1, [Op.call])] },
  {
    func: "int_common_dtype",
    replace: [{ find: [[Op.i32Load, INTP_DTYPE]], count: 2, write: (out) => out.op(Op.i32Load, 2).u32(INT64_DTYPE) }],
  },
  {
    func: "reducelike_promote_and_resolve",
    replace: [
      int64(),
      { find: [constant(3), [Op.i32LeU]], write: (out) => out.i32(7) }, // the largest size in bytes that is widened
      {
        find: [[I32_LOAD8_U, SUM_TYPES]],
        write: (out) => {
          out.op(I32_LOAD8_U, 0).u32(SUM_TYPES);
          out.i32(INT64 - INTP).op(Op.i32Add);
        },
      },
    ],
  },
  {
    // Its shortcut for a single Python number, as in `np.square(100_000)`.
    func: "ufunc_generic_fastcall",
    replace: [
      int64(1, [Op.call]),
      { find: [[Op.i32Store, 304], constant(INTP)], write: (out) => out.op(Op.i64ExtendI32S, Op.i64Store, 3).u32(304) },
    ],
  },
];

/** Where C code asks for an array of `intp`, one of `int64` is converted; a value that does not fit raises an error. */
const INDICES: Patch = {
  func: "PyArray_FromArray",
  prologue: (out) => {
    const [array, wanted, flags] = [0, 1, 2];
    out.get(wanted).op(Op.if, VOID);
    out.get(wanted).op(Op.i32Load, 2, TYPE_NUM).i32(INTP).op(Op.i32Eq);
    out.get(array).op(Op.i32Load, 2, DESCR, Op.i32Load, 2, TYPE_NUM).i32(INT64).op(Op.i32Eq, Op.i32And);
    out.get(flags).i32(FORCECAST).op(Op.i32And, Op.i32Eqz, Op.i32And, Op.if, VOID);
    out
      .get(flags)
      .i32(FORCECAST | CHECKED)
      .op(Op.i32Or)
      .set(flags)
      .op(Op.end, Op.end);
  },
  replace: [
    {
      find: [constant(UNSAFE_CASTING), [Op.call]],
      write: (out) =>
        out
          .i32(UNSAFE_CASTING | SAME_VALUE)
          .i32(UNSAFE_CASTING)
          .get(2)
          .i32(CHECKED)
          .op(Op.i32And, Op.select),
    },
  ],
};

/** Puts an operand of a ufunc's inner loop on the stack, as an i32. */
type Operand = (which: 0 | 1) => Writer;

/** Before the loop `func(args, dimensions, steps)` runs, its results are computed as floats to see whether they fit. */
const noticesOverflow = (
  func: string,
  exact: (operand: Operand, indexOf: (name: string) => number) => void,
): Patch => ({
  func,
  locals: [{ count: 1, type: I32 }],
  prologue: (out, { firstLocal: item, indexOf }) => {
    const operand: Operand = (which) => {
      out
        .get(0)
        .op(Op.i32Load, 2, 4 * which)
        .get(2)
        .op(Op.i32Load, 2, 4 * which);
      return out.get(item).op(Op.i32Mul, Op.i32Add, Op.i32Load, 2, 0);
    };
    out.op(Op.block, VOID, Op.loop, VOID).get(item).get(1).op(Op.i32Load, 2, 0, Op.i32GeS, Op.brIf, 1);
    exact(operand, indexOf);
    out
      .op(Op.f64Abs)
      .i32(2 ** 31 - 1)
      .op(F64_FROM_I32, F64_GT, Op.if, VOID);
    out.i32(OVERFLOW_FLAG).i32(1).op(I32_STORE8, 0, 0, Op.end);
    out.get(item).i32(1).op(Op.i32Add).set(item).op(Op.br, 0, Op.end, Op.end);
  },
});

/** C's `int` and `long` both have 32 bits, and numpy takes the loop of either. */
const OVERFLOWS: readonly Patch[] = ["INT", "LONG"].flatMap((type) => [
  noticesOverflow(`${type}_multiply`, (operand) => {
    operand(0).op(F64_FROM_I32);
    operand(1).op(F64_FROM_I32, F64_MUL);
  }),
  noticesOverflow(`${type}_square`, (operand) => {
    operand(0).op(F64_FROM_I32);
    operand(0).op(F64_FROM_I32, F64_MUL);
  }),
  noticesOverflow(`${type}_power`, (operand, indexOf) => {
    operand(0).op(F64_FROM_I32);
    operand(1).op(F64_FROM_I32).call(indexOf("pow"));
  }),
  noticesOverflow(`${type}_left_shift`, (operand, indexOf) => {
    operand(0).op(F64_FROM_I32);
    operand(1).call(indexOf("scalbn"));
  }),
]);

export const NUMPY_PATCHES: readonly Patch[] = [...DEFAULT_INTEGER, INDICES, ...OVERFLOWS];
