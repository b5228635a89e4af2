import { Op } from "../../wasm/opcodes.ts";
import { I32, VOID } from "../../wasm/types.ts";
import type { Patch } from "../patch.ts";
import { errnoPatches } from "./errno-patches.ts";

/**
 * In place of Python 3.12's `C_RECURSION_LIMIT` of 500. Entering the interpreter from C counts 2 or 3, and takes 8 KiB of stack
 * and some 450 slots of the machine's call-depth budget. With a higher limit the task would trap before Python raises.
 */
const C_RECURSION_LIMIT = 4000;

/** Offsets in an `int`, which has digits of 30 bits, and in its type. */
const [OB_TYPE, LV_TAG, DIGITS, TP_FLAGS] = [4, 8, 12, 84];
const THREE_DIGITS = 3 << 3;
const LONG_SUBCLASS = 1 << 24;

/** Scripts see 2^63 - 1 as `sys.maxsize`, and pass it to `islice`, `split` and others to mean "no limit". */
const acceptsMaxsize: Patch["prologue"] = (out) => {
  out.get(0).op(Op.i32Load, 2, LV_TAG).i32(THREE_DIGITS).op(Op.i32Eq, Op.if, VOID);
  out.get(0).op(Op.i32Load, 2, OB_TYPE, Op.i32Load, 2, TP_FLAGS).i32(LONG_SUBCLASS).op(Op.i32And).i32(0).op(Op.i32Ne);
  for (const [place, digit] of [2 ** 30 - 1, 2 ** 30 - 1, 7].entries()) {
    out
      .get(0)
      .op(Op.i32Load, 2, DIGITS + 4 * place)
      .i32(digit)
      .op(Op.i32Eq, Op.i32And);
  }
  out
    .op(Op.if, VOID)
    .i32(2 ** 31 - 1)
    .op(Op.return, Op.end, Op.end);
};

/** That build has no function names. */
const [NEW_THREADSTATE, PYLONG_AS_SSIZE_T] = [4011, 1506];

export const PYTHON_312_PATCHES: readonly Patch[] = [
  { func: NEW_THREADSTATE, replace: [{ find: [[Op.i32Const, 500]], write: (out) => out.i32(C_RECURSION_LIMIT) }] },
  { func: PYLONG_AS_SSIZE_T, prologue: acceptsMaxsize },
  ...errnoPatches({
    errno: 4_744_332,
    strerror: 11_376,
    setFromErrno: 3533,
    initState: 3982,
    afterNumber: [
      [Op.call, 1496],
      [Op.i32Store],
      [Op.block],
      [Op.localGet],
      [Op.i32Load],
      [Op.if],
      [Op.localGet],
      [Op.i32Load, 80],
    ],
    trapEintr: 7663,
  }),
];

/**
 * Python 3.15 limits recursion by the stack that it uses, and this build allows itself 128 KiB. Of its 16 MiB, this is about
 * what the machine's call-depth budget allows.
 */
const USABLE_STACK_BYTES = 190_000;
/** It also postpones deallocations when the stack is low, but they use none: so each is made to take this much. */
const DEALLOCATION_BYTES = 512;
const STACK_POINTER = 0;
/** The local that is added to `_Py_Dealloc`. */
const SAVED_POINTER = 10;
/** Two functions have this name. */
const INIT_INTERPRETER = 52;

/** What both engines with Python 3.15 need. */
export const sharedPatches = (usableStackBytes: number): Patch[] => [
  { func: "PyLong_AsSsize_t", prologue: acceptsMaxsize },
  {
    func: INIT_INTERPRETER,
    replace: [-1, 1].map((sign) => ({
      find: [[Op.i32Const, sign * 131_072]],
      write: (out) => out.i32(sign * usableStackBytes),
    })),
  },
];

/** Both engines with Python 3.15 have the same data. */
const ERRNO_ADDRESS = 28_058_676;

/** What the small engine's file lacks. Its functions have no names, and `build:python` can change their indices. */
export const SMALL_PYTHON_PATCHES: readonly Patch[] = errnoPatches({
  errno: ERRNO_ADDRESS,
  strerror: 9187,
  setFromErrno: 3412,
  initState: 981,
  afterNumber: [[Op.call, 1412]],
  trapEintr: 6226,
});

export const PYTHON_315_PATCHES: readonly Patch[] = [
  ...sharedPatches(USABLE_STACK_BYTES),
  ...errnoPatches({
    errno: ERRNO_ADDRESS,
    strerror: 88605,
    setFromErrno: 4102,
    initState: 1161,
    afterNumber: [[Op.call, 1669]],
    trapEintr: 7733,
  }),
  {
    func: "_Py_Dealloc",
    locals: [{ count: 1, type: I32 }],
    prologue: (out) => {
      out.indexed(Op.globalGet, STACK_POINTER).tee(SAVED_POINTER).i32(DEALLOCATION_BYTES).op(Op.i32Sub);
      out.indexed(Op.globalSet, STACK_POINTER);
    },
    replace: [
      {
        find: [[Op.globalSet, STACK_POINTER]],
        count: 2,
        write: (out) => out.op(Op.drop).get(SAVED_POINTER).indexed(Op.globalSet, STACK_POINTER),
      },
    ],
  },
];
