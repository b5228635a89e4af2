import type { ResultLeaf } from "@conun/vm";

/** Offsets in a leaf's record, which begins with its output root. */
const AT = { steps: 32, code: 40, outputLength: 48, kind: 56, end: 57 } as const;

/** The leaves of a batch in a fraction of their usual memory: a job may keep millions until its challenge windows end. */
export function packLeaves(leaves: readonly ResultLeaf[]): Uint8Array {
  const packed = new Uint8Array(AT.end * leaves.length);
  const view = new DataView(packed.buffer);
  for (const [position, { outputRoot, steps, code, outputLength, kind }] of leaves.entries()) {
    const start = AT.end * position;
    packed.set(outputRoot, start);
    view.setBigUint64(start + AT.steps, steps);
    view.setFloat64(start + AT.code, code);
    view.setFloat64(start + AT.outputLength, outputLength);
    view.setUint8(start + AT.kind, Number(kind === "trapped"));
  }
  return packed;
}

export function unpackLeaves(packed: Uint8Array, firstTask: number): ResultLeaf[] {
  const view = new DataView(packed.buffer);
  return Array.from({ length: packed.length / AT.end }, (_, position) => {
    const start = AT.end * position;
    return {
      taskIndex: firstTask + position,
      outputRoot: packed.slice(start, start + AT.steps),
      steps: view.getBigUint64(start + AT.steps),
      code: view.getFloat64(start + AT.code),
      outputLength: view.getFloat64(start + AT.outputLength),
      kind: view.getUint8(start + AT.kind) === 1 ? "trapped" : "halted",
    };
  });
}
