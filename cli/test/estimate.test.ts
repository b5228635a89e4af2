import { expect } from "chai";
import { percent } from "../src/commands/job/plan/confirm.ts";

describe("what a requester is told of a job", () => {
  it("nearly all is not all, and nearly none not none", () => {
    expect([1, 0.9987, 0.98, 0.5, 0.05, 0.0004, 0].map(percent)).to.deep.equal([
      ...["100 %", "99.87 %", "98 %", "50 %", "5 %", "0.04 %", "0 %"],
    ]);
  });
});
