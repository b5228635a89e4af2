import { type FuncType, I64, V128, type ValType } from "../wasm/types.ts";

/** Each vector as two 64-bit halves, the low one first. */
export const halved = (types: readonly ValType[]): ValType[] =>
  types.flatMap((type) => (type === V128 ? [I64, I64] : [type]));

export const takesVectors = ({ params, results }: FuncType): boolean => params.includes(V128) || results.includes(V128);

export function halvedType(type: FuncType): FuncType {
  const { params, results } = type;
  return takesVectors(type) ? { params: halved(params), results: halved(results) } : type;
}

/** Where a function's locals stand once vectors are two words each. */
export interface HalvedLocals {
  /** New index of each local, of a vector that of its low half; the high one follows. */
  readonly low: Int32Array;
  /** Types of all of them, parameters first. */
  readonly types: readonly ValType[];
}

export function halvedLocals(locals: Uint8Array): HalvedLocals {
  const low = new Int32Array(locals.length);
  const types: ValType[] = [];
  locals.forEach((type, index) => {
    low[index] = types.length;
    if (type === V128) types.push(I64, I64);
    else types.push(type);
  });
  return { low, types };
}
