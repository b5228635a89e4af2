/**
 * numpy's default integer is `intp`, which has 32 bits in WebAssembly. These patches make it `int64` in the C functions that
 * choose it. `intp` remains the type of indices, since compiled code relies on its size.
 */
import { Op } from "../../wasm/opcodes.ts";
import { VOID } from "../../wasm/types.ts";
import type { Instruction, Patch, Replacement } from "../patch.ts";
import { OVERFLOW_PATCHES } from "./numpy-overflow.ts";
import { TODAY_PATCH } from "./numpy-today.ts";

/** numpy's type numbers. Each unsigned type follows its signed one. */
const [INTP, INT64] = [7, 9];
/** Addresses of `PyArray_IntpDType` and `PyArray_Int64DType`, and of the table that says what small integers are summed as. */
const [INTP_DTYPE, INT64_DTYPE, SUM_TYPES] = [27_642_972, 27_642_964, 22_081_920];
/** Offsets of an array's descriptor, and of a descriptor's type number. */
const [DESCR, TYPE_NUM] = [28, 16];
const [FORCECAST, UNSAFE_CASTING, SAME_VALUE] = [0x10, 4, 0x40];
/** `SAME_VALUE` travels in this unused bit of the flags of `PyArray_FromArray`. */
const CHECKED = 0x4000_0000;

const I32_LOAD8_U = 0x2d;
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
  // A ufunc chooses its loop as if each Python integer were an array of this type, as in `np.power(10, 12)`.
  { func: "_multiarray_umath_exec", replace: [int64(1, [Op.call], constant(0), [Op.call], [Op.localTee])] },
  { func: "convert_ufunc_arguments", replace: [int64(1, [Op.i32Eq])] },
  { func: "py_resolve_dtypes_generic", replace: [int64(2, [Op.call])] },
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

export const NUMPY_PATCHES: readonly Patch[] = [...DEFAULT_INTEGER, INDICES, ...OVERFLOW_PATCHES, TODAY_PATCH];
