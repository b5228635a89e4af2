import { mock } from "node:test";
import { steadyNow } from "@conun/sdk/internal";
import { expect } from "chai";
import { Drafts } from "../../src/services/work/drafts.ts";
import type { JobView } from "../../src/strategy/view.ts";
import { holdTime } from "../lib/steady-time.ts";

describe("batches that are left alone", () => {
  const batches = new Map<bigint, { block: number }>();
  const job = { id: "0x01", batches } as unknown as JobView;

  it("are so until something happens to them, whether anything was told of them before or not", () => {
    const drafts = new Drafts();
    batches.set(2n, { block: 7 });
    for (const batch of [1n, 2n]) drafts.setAside({ job, batch });
    expect([...drafts.aside(job)]).to.have.members([1n, 2n]);
    batches.set(1n, { block: 8 });
    expect([...drafts.aside(job)]).to.deep.equal([2n]);
    batches.set(2n, { block: 9 });
    expect([...drafts.aside(job)]).to.be.empty;
  });

  it("are so for a while at most, longer each time", () => {
    const time = holdTime();
    const drafts = new Drafts();
    const lengths = [0, 1, 2].map(() => {
      drafts.setAside({ job, batch: 9n });
      const begun = steadyNow();
      while (drafts.aside(job).size > 0) time.tick(1_000);
      return steadyNow() - begun;
    });
    mock.restoreAll();
    expect(lengths).to.deep.equal([4_000, 8_000, 16_000]);
  });

  it("are not where something had happened before they were let go, and was not known yet", () => {
    const drafts = new Drafts();
    batches.set(3n, { block: 9 });
    drafts.setAside({ job, batch: 3n }, 0);
    expect([...drafts.aside(job)]).to.be.empty;
  });
});
