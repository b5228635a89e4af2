import type { Batch } from "@conun/sdk/internal";
import { expect } from "chai";
import { caveatsOf } from "../src/core/caveats.ts";
import {
  completedLies,
  countWrong,
  fatesOf,
  type Lie,
  NO_FINDINGS,
  rightOf,
  uncorrectedOf,
  withLies,
  withLiesShown,
} from "../src/core/findings.ts";
import { type Ended, outputOf } from "../src/core/outputs.ts";
import { suspectsOf, withSuspectsShown } from "../src/core/suspects.ts";

const LIAR = "0xAbCd";
const lie = (batch: number, ...tasks: number[]): Lie =>
  ({ batch: BigInt(batch), slot: 0, turn: 0, owner: LIAR, root: `0x0${batch}`, tasks }) as never;
const batchOf = (...attempts: (readonly [owner: string, status: string])[]): Batch =>
  ({ attempts: attempts.map(([owner, status]) => ({ slot: 0, owner, status })) }) as never;

describe("lies that a browser has found in a job", () => {
  it("are noted once, also where a later visit finds them again", () => {
    const all = withLies(withLies([], [lie(0, 0, 1)]), [lie(0, 0, 1), lie(1, 3)]);
    expect(all).to.deep.equal([lie(0, 0, 1), lie(1, 3)]);
    expect(countWrong([...all, { ...lie(1, 3), slot: 1 }])).to.equal(3);
  });

  it("count every wrong task of their batch, and not only the first that was found", () => {
    const corrected = new Map([9, 10, 14, 17].map((task) => [task, {} as never]));
    const lies = completedLies({ batchSize: 8 }, { ...NO_FINDINGS, lies: [lie(1, 10)], corrected });
    expect(lies).to.deep.equal([lie(1, 10, 9, 14)]);
    expect(countWrong(lies)).to.equal(3);
  });

  it("wait, were paid for, or are gone, whatever others did with their batch afterwards", () => {
    const batches = new Map([
      [0, batchOf(["0xabcd", "revealed"])],
      [1, batchOf(["0xabcd", "paid"])],
      [2, batchOf(["0xabcd", "refuted"], ["0x1234", "paid"])],
    ]);
    const lies = [0, 1, 2, 3].map((batch) => lie(batch, batch));
    expect(fatesOf({ batches }, lies)).to.deep.equal({ open: [lies[0], lies[3]], paid: [lies[1]], gone: [lies[2]] });
  });

  it("never look like results: not in a cell, and not in what is shown", () => {
    const cells = withLiesShown(["done", "shown", "done", "working"], [lie(0, 0), lie(1, 1), lie(3, 3)]);
    expect(cells).to.deep.equal(["wrong", "wrong", "done", "working"]);
    const ended = (index: number, text: string, code = 0): Ended => {
      const output = new TextEncoder().encode(text);
      return { index, kind: "halted", code, trap: undefined, steps: 1n, final: false, output };
    };
    const [right, wrong, other] = [outputOf(ended(4, "168")), outputOf(ended(4, "4", 2)), outputOf(ended(5, "25"))];
    const findings = { ...NO_FINDINGS, corrected: new Map([[4, { ended: ended(4, "168"), shown: right }]]) };
    expect(rightOf({ ...wrong, asked: "1000" }, findings)).to.deep.equal({ ...right, asked: "1000" });
    expect(rightOf(other, findings)).to.equal(other);
  });
});

describe("the caveats of saved results", () => {
  const found = { ...NO_FINDINGS, roots: new Set(["0xa"]), confirmed: new Set([0]), corrected: new Map([[1, {}]]) };
  const complete = { ...found, progress: { ...found.progress, isComplete: true } };
  const caveats = (findings, root = "0xa", canRecompute = true) =>
    [0, 1, 2, 3].map((index) => caveatsOf(findings, new Set([3]), canRecompute)({ index, root }));

  it("stay until all checks are made, except for compared results", () => {
    expect(caveats(found)).to.deep.equal([undefined, undefined, "unchecked", "suspect"]);
    expect(caveats(complete)).to.deep.equal([undefined, undefined, undefined, "suspect"]);
    const failing = { ...complete, progress: { ...complete.progress, unchecked: 1 } };
    expect(caveats(failing)).to.deep.equal(caveats(found));
    expect(caveats(found, "0xa", false)).to.deep.equal(caveats(complete));
  });

  it("return for a newer result that the checks have not seen", () => {
    expect(caveats(complete, "0xb")).to.deep.equal(["unchecked", undefined, "unchecked", "suspect"]);
  });

  it("give way to leaving a result out while it is known to be wrong", () => {
    expect([...uncorrectedOf({ ...found, lies: [lie(0, 1, 2)] })]).to.deep.equal([2]);
  });
});

describe("the other results of a refuted worker", () => {
  const batches = new Map([
    [0, batchOf(["0xf", "refuted"], ["0x1", "paid"])],
    [1, batchOf(["0xf", "paid"])],
    [2, batchOf(["0x1", "paid"], ["0xf", "expired"])],
    [3, batchOf(["0xf", "committed"])],
    [4, batchOf(["0xf", "revealed"])],
  ]);
  const job = { batches, tasks: 9, batchSize: 2 };
  const states = ["done", "done", "done", "working", "shown"] as const;

  it("are suspect, paid or not, and nobody else's are", () => {
    const suspects = suspectsOf(job, states, NO_FINDINGS);
    expect([suspects.owners, [...suspects.tasks]]).to.deep.equal([["0xf"], [2, 3, 8]]);
    expect(withSuspectsShown(states, suspects)).to.deep.equal(["done", "suspect", "done", "working", "suspect"]);
  });

  it("are suspect as soon as this browser has caught their worker", () => {
    const findings = { ...NO_FINDINGS, lies: [{ ...lie(0, 0), owner: "0x1" }] };
    expect([...suspectsOf(job, states, findings).batches]).to.deep.equal([0, 1, 2, 4]);
  });

  it("stay suspect until each is recomputed", () => {
    const findings = { ...NO_FINDINGS, isOver: true, confirmed: new Set([2]), corrected: new Map([[8, {}]]) };
    expect([...suspectsOf(job, states, findings).tasks]).to.deep.equal([3]);
    expect(suspectsOf(job, states, findings, [3]).owners).to.deep.equal([]);
  });
});
