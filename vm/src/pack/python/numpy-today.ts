import { Op } from "../../wasm/opcodes.ts";
import type { Patch } from "../patch.ts";

/** The address of a byte at the far end of the stack, next to `OVERFLOW_FLAG`. */
export const TODAY_FLAG = 17;

const I32_STORE8 = 0x3a;
/** The C library's `time`. */
const TIME = 88_458;

/** Makes `np.datetime64("today")` and `np.datetime64("now")` set a flag. */
export const TODAY_PATCH: Patch = {
  func: "NpyDatetime_ParseISO8601Datetime",
  replace: [
    {
      find: [[Op.call, TIME]],
      count: 2,
      write: (out) => out.i32(TODAY_FLAG).i32(1).op(I32_STORE8, 0, 0).call(TIME),
    },
  ],
};
