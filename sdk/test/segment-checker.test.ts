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

  it("checks a segment again that left the chain during its check and was revealed again", async () => {
    let changed = Promise.withResolvers();
    const signal = new AbortController().signal;
    const checker = new SegmentChecker({ share: 1, threads: 1, signal, onChange: () => changed.resolve() });
    const published = [undefined, { found: "0x02", isEqual: true }];
    const job = { id: "0x01", spec: { batchSize: 1 }, state: async () => ({ batches: new Map() }) };
    const result = { root: "0x02", leaf: { kind: "halted", code: 0 } };
    const segment = { job: { ...job, recheck: async () => published.shift() }, index: 0, result };
    const task = { status: "running", segments: [segment] };

    const before = { tasks: [task] };
    checker.see(before);
    await changed.promise;
    checker.see(before);
    expect(checker.find(task, "wrong")).to.equal(segment);

    changed = Promise.withResolvers();
    checker.see({ tasks: [task] });
    expect(checker.find(task, "pending")).to.equal(segment);
    await changed.promise;
    expect(checker.find(task, "right")).to.equal(segment);
  });
});
