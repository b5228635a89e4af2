// Conversions between numbers of WebAssembly. https://webassembly.github.io/spec/core/exec/numerics.html#conversions

import { MachineOp } from "../../opcodes.ts";
import { fromNumber64, toNumberS64, toNumberU64 } from "../integers.ts";
import type { State } from "../state.ts";
import { fault, type Instructions } from "./instruction.ts";

const TWO_31 = 2 ** 31;
const TWO_32 = 2 ** 32;
const TWO_63 = 2 ** 63;
const TWO_64 = 2 ** 64;

/** Whether truncation has an i32 result; false for a NaN. */
const fitsS32 = (x: number): boolean => x > -TWO_31 - 1 && x < TWO_31;
const fitsU32 = (x: number): boolean => x > -1 && x < TWO_32;
/** No double lies between -2^63 - 1 and -2^63. */
const fitsS64 = (x: number): boolean => x >= -TWO_63 && x < TWO_63;
const fitsU64 = (x: number): boolean => x > -1 && x < TWO_64;

const saturateS32 = (x: number): number => (fitsS32(x) ? x | 0 : x > 0 ? 0x7fff_ffff : x < 0 ? -TWO_31 : 0);
const saturateU32 = (x: number): number => (fitsU32(x) ? x | 0 : x > 0 ? -1 : 0);

/** Writes the integer part of a number that fits. */
function truncate64(out: Int32Array, at: number, x: number): void {
  fromNumber64(out, at, Math.trunc(x));
}

function saturateS64(out: Int32Array, at: number, x: number): void {
  if (fitsS64(x)) truncate64(out, at, x);
  else {
    out[at] = x > 0 ? -1 : 0;
    out[at + 1] = x > 0 ? 0x7fff_ffff : x < 0 ? -TWO_31 : 0;
  }
}

function saturateU64(out: Int32Array, at: number, x: number): void {
  if (fitsU64(x)) truncate64(out, at, x);
  else {
    out[at] = x > 0 ? -1 : 0;
    out[at + 1] = x > 0 ? -1 : 0;
  }
}

/**
 * Low half of an i64 for conversion to f32. From 2^53 on a conversion to double first would round twice: what lies below
 * the last digit of the double is replaced by one bit that tells whether it was zero, which is all that rounding asks.
 */
function sticky(low: number): number {
  return (low & 0x7ff) === 0 ? low : (low & ~0x7ff) | 0x800;
}

const truncate = (m: State, pc: number, x: number): number => {
  truncate64(m.halves, m.placeA(pc), x);
  return m.wrote(pc);
};
const saturatedS64 = (m: State, pc: number, x: number): number => {
  saturateS64(m.halves, m.placeA(pc), x);
  return m.wrote(pc);
};
const saturatedU64 = (m: State, pc: number, x: number): number => {
  saturateU64(m.halves, m.placeA(pc), x);
  return m.wrote(pc);
};

/** Largest upper half of an i64 whose magnitude is below 2^53. */
const EXACT = 2 ** 21;

/**
 * Conversions. A value that has no integer representation causes a fault; a NaN becomes the canonical one, as in
 * arithmetic. `reinterpret` and `i64.extend_i32_u` have no instruction: the word is the same.
 */
export const conversions: Instructions = {
  [MachineOp.i32TruncF32S]: (m, pc) => {
    const x = m.leftF32(pc);
    return fitsS32(x) ? m.setI32(pc, x | 0) : fault(m, pc);
  },
  [MachineOp.i32TruncF32U]: (m, pc) => {
    const x = m.leftF32(pc);
    return fitsU32(x) ? m.setI32(pc, x | 0) : fault(m, pc);
  },
  [MachineOp.i32TruncF64S]: (m, pc) => {
    const x = m.leftF64(pc);
    return fitsS32(x) ? m.setI32(pc, x | 0) : fault(m, pc);
  },
  [MachineOp.i32TruncF64U]: (m, pc) => {
    const x = m.leftF64(pc);
    return fitsU32(x) ? m.setI32(pc, x | 0) : fault(m, pc);
  },
  [MachineOp.i64TruncF32S]: (m, pc) => (fitsS64(m.leftF32(pc)) ? truncate(m, pc, m.leftF32(pc)) : fault(m, pc)),
  [MachineOp.i64TruncF32U]: (m, pc) => (fitsU64(m.leftF32(pc)) ? truncate(m, pc, m.leftF32(pc)) : fault(m, pc)),
  [MachineOp.i64TruncF64S]: (m, pc) => (fitsS64(m.leftF64(pc)) ? truncate(m, pc, m.leftF64(pc)) : fault(m, pc)),
  [MachineOp.i64TruncF64U]: (m, pc) => (fitsU64(m.leftF64(pc)) ? truncate(m, pc, m.leftF64(pc)) : fault(m, pc)),

  [MachineOp.f32ConvertI32S]: (m, pc) => m.setF32(pc, m.leftI32(pc)),
  [MachineOp.f32ConvertI32U]: (m, pc) => m.setF32(pc, m.leftI32(pc) >>> 0),
  [MachineOp.f32ConvertI64S]: (m, pc) => {
    const low = m.leftI32(pc);
    const high = m.leftHigh(pc);
    return m.setF32(pc, toNumberS64(high >= -EXACT && high < EXACT ? low : sticky(low), high));
  },
  [MachineOp.f32ConvertI64U]: (m, pc) => {
    const low = m.leftI32(pc);
    const high = m.leftHigh(pc);
    return m.setF32(pc, toNumberU64(high >>> 0 < EXACT ? low : sticky(low), high));
  },
  [MachineOp.f32DemoteF64]: (m, pc) => m.setF32(pc, m.leftF64(pc)),
  [MachineOp.f64ConvertI32S]: (m, pc) => m.setF64(pc, m.leftI32(pc)),
  [MachineOp.f64ConvertI32U]: (m, pc) => m.setF64(pc, m.leftI32(pc) >>> 0),
  [MachineOp.f64ConvertI64S]: (m, pc) => m.setF64(pc, toNumberS64(m.leftI32(pc), m.leftHigh(pc))),
  [MachineOp.f64ConvertI64U]: (m, pc) => m.setF64(pc, toNumberU64(m.leftI32(pc), m.leftHigh(pc))),
  [MachineOp.f64PromoteF32]: (m, pc) => m.setF64(pc, m.leftF32(pc)),

  [MachineOp.i32TruncSatF32S]: (m, pc) => m.setI32(pc, saturateS32(m.leftF32(pc))),
  [MachineOp.i32TruncSatF32U]: (m, pc) => m.setI32(pc, saturateU32(m.leftF32(pc))),
  [MachineOp.i32TruncSatF64S]: (m, pc) => m.setI32(pc, saturateS32(m.leftF64(pc))),
  [MachineOp.i32TruncSatF64U]: (m, pc) => m.setI32(pc, saturateU32(m.leftF64(pc))),
  [MachineOp.i64TruncSatF32S]: (m, pc) => saturatedS64(m, pc, m.leftF32(pc)),
  [MachineOp.i64TruncSatF32U]: (m, pc) => saturatedU64(m, pc, m.leftF32(pc)),
  [MachineOp.i64TruncSatF64S]: (m, pc) => saturatedS64(m, pc, m.leftF64(pc)),
  [MachineOp.i64TruncSatF64U]: (m, pc) => saturatedU64(m, pc, m.leftF64(pc)),
};
