import { expect } from "chai";
import * as fc from "fast-check";
import { engine } from "../../../src/engine.ts";
import { flowOf, loopsOf } from "../../../src/machine/compiled/flow.ts";
import { type Ending, writeStructure } from "../../../src/machine/compiled/structure.ts";
import { Op } from "../../../src/wasm/opcodes.ts";
import { Writer } from "../../../src/wasm/writer.ts";

/** Nodes that a walk passes when its choices are these. */
function walk(next: readonly (readonly number[])[], choices: readonly number[]): number[] {
  const passed = [0];
  for (const choice of choices) {
    const among = next[passed.at(-1) as number] as readonly number[];
    if (among.length === 0) break;
    passed.push(among[choice % among.length] as number);
  }
  return passed;
}

/** Compiles a graph to a function that notes each node at its turn, and takes its choices from memory. */
function compiled(next: readonly (readonly number[])[]): ((choices: readonly number[]) => number[]) | undefined {
  const flow = flowOf(next);
  if (!flow) return undefined;
  const body = new Writer().locals([{ count: 1, type: 0x7f }]);
  const endingOf = (node: number): Ending => {
    const among = next[node] as readonly number[];
    const [to, other] = among;
    if (to === undefined) return { kind: "leaves" };
    if (other === undefined) return { kind: "goes", to };
    return among.length === 2 ? { kind: "tests", holds: other, fails: to } : { kind: "chooses", among };
  };
  const load = (): void => {
    body.get(0);
    body.op(0x2d, 0, 0);
  };
  writeStructure(
    body,
    flow,
    (node) => endingOf(node).kind,
    (node) => {
      // Notes the node behind the choices; 255 there ends the walk.
      body.get(0).i32(node).op(0x3a, 0).u32(1000);
      load();
      body.i32(255).op(Op.i32Eq, Op.if, 0x40, Op.return, Op.end);
      const count = (next[node] as readonly number[]).length;
      if (count === 0) body.op(Op.return);
      if (count > 1) {
        load();
        body.i32(count).op(Op.i32RemU).set(1);
      }
      body.get(0).i32(1).op(Op.i32Add).set(0);
      if (count > 1) body.get(1);
      return endingOf(node);
    },
  );
  body.op(Op.unreachable, Op.end);
  const module = new Writer();
  module.raw(Uint8Array.of(0, 0x61, 0x73, 0x6d, 1, 0, 0, 0, 1, 5, 1, 0x60, 1, 0x7f, 0, 3, 2, 1, 0, 5, 3, 1, 0, 1));
  module.raw(Uint8Array.of(7, 9, 2, 1, 0x66, 0, 0, 1, 0x6d, 2, 0, 10));
  module.sized((inner) => {
    inner.u32(1);
    inner.u32(body.length);
    inner.raw(body.view());
  });
  const { exports } = new engine.Instance(new engine.Module(module.bytes()));
  const { m, f } = exports as unknown as {
    readonly m: { readonly buffer: ArrayBuffer };
    readonly f: (at: number) => void;
  };
  return (choices) => {
    const bytes = new Uint8Array(m.buffer);
    bytes.fill(0);
    bytes.set(choices);
    bytes[choices.length] = 255;
    f(0);
    return [...bytes.subarray(1000, 1000 + walk(next, choices).length)];
  };
}

describe("machine: structure of compiled functions", () => {
  it("takes every walk through a graph", async () => {
    const graph = fc
      .integer({ min: 1, max: 12 })
      .chain((count) =>
        fc.array(fc.array(fc.nat(count - 1), { maxLength: 4 }), { minLength: count, maxLength: count }),
      );
    let taken = 0;
    await fc.assert(
      fc.property(graph, fc.array(fc.nat(200), { maxLength: 60 }), (next, choices) => {
        const run = compiled(next);
        if (run === undefined) return;
        taken++;
        expect(run(choices)).to.deep.equal(walk(next, choices));
      }),
      { seed: 1, numRuns: 3000 },
    );
    expect(taken).to.be.above(500);
  });

  it("refuses loops that are entered at two places", () => {
    expect(flowOf([[1, 2], [2], [1]])).to.equal(undefined);
    expect(flowOf([[1], [2], [1]])).not.to.equal(undefined);
  });

  it("finds loops in loops", () => {
    const flow = flowOf([[1], [2, 5], [3], [3, 4], [2, 1], []]);
    expect(flow && [...loopsOf(flow)].sort()).to.deep.equal([
      [1, -1],
      [2, 1],
      [3, 2],
    ]);
  });
});
