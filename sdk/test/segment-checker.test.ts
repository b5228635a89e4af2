import { expect } from "chai";
import { SegmentChecker } from "../src/requester/results/segment-checker.ts";

describe("SegmentChecker", () => {
  it("rejects a forged segment, but not the right one that a worker has misbilled", () => {
    const checker = new SegmentChecker({ threads: 1, signal: new AbortController().signal, onChange: () => undefined });
    const segment = { job: { id: "0x01", spec: { batchSize: 1 } }, index: 0, result: { root: "0x02" } };
    const wrong = { jobId: "0x01", batch: 0n, root: "0x02", owner: "0x03" };
    checker.condemn([{ ...wrong, isMisbilled: true }]);
    expect(checker.find({ segments: [segment] }, "wrong")).to.equal(undefined);
    checker.condemn([wrong]);
    expect(checker.find({ segments: [segment] }, "wrong")).to.equal(segment);
  });
});
