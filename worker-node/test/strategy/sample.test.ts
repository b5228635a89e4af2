import { expect } from "chai";
import { Sample } from "../../src/strategy/sample.ts";

const range = (from, to) => Array.from({ length: to - from }, (_, i) => BigInt(from + i));

describe("a worker's sample of a large job", () => {
  function add(sample, page, scan, isDrawn = () => true) {
    const isNew = (batch) => !sample.untouched.has(batch) && !sample.begun.has(batch);
    sample.add(page, { untouched: [], claimable: [], overdue: [], ...scan }, { block: 1, isNew, isDrawn, wanted: 16 });
  }

  it("reaches every untouched batch, 16 at a time", () => {
    const [sample, free] = [new Sample(600n), new Set(range(0, 600))];
    for (let scans = 0; sample.hasOpenPages && scans < 100; scans++) {
      const page = sample.openPage();
      add(sample, page, { untouched: range(256 * page, 256 * (page + 1)).filter((batch) => free.has(batch)) });
      expect(sample.untouched.size).to.be.within(1, 16);
      for (const batch of sample.untouched.keys()) free.delete(batch);
      sample.untouched.clear();
    }
    expect([free.size, sample.hasOpenPages]).to.deep.equal([0, false]);
  });

  it("comes back to batches for which the lottery has not drawn the worker yet", () => {
    const sample = new Sample(256n);
    add(sample, 0, { untouched: range(0, 4) }, (batch) => batch === 2n);
    expect([[...sample.untouched.keys()], sample.hasOpenPages]).to.deep.equal([[2n], true]);
  });

  it("drops a candidate that the market no longer calls untouched", () => {
    const sample = new Sample(512n);
    add(sample, 0, { untouched: [1n] });
    add(sample, 1, { untouched: [300n] });
    add(sample, 0, {});
    expect([...sample.untouched.keys()]).to.deep.equal([300n]);
  });

  for (const [pages, scans] of [
    [40, 40],
    [2, 10],
  ]) {
    it(`looks for audits in ${scans} more scans of ${pages} pages after each new result`, () => {
      const sample = new Sample(BigInt(256 * pages));
      const scansUntilFruitless = () => {
        let count = 0;
        for (; !sample.isFruitless && count < 100; count++) add(sample, sample.nextPage(), {});
        return count;
      };
      scansUntilFruitless();
      sample.expectAudits();
      expect(scansUntilFruitless()).to.equal(scans);
    });
  }

  it("takes audits at any time, overdue claims only when nothing is untouched, and a bounded number of both", () => {
    const sample = new Sample(256n);
    add(sample, 0, { untouched: [1n], claimable: [2n], overdue: [3n] });
    expect([...sample.begun]).to.deep.equal([2n]);
    add(sample, 0, { overdue: [3n] });
    expect([...sample.begun]).to.deep.equal([2n, 3n]);
    for (let i = 0; i < 10; i++) add(sample, 0, { claimable: range(0, 256) });
    expect(sample.begun.size).to.equal(16);
  });
});
