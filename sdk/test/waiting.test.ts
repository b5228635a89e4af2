import { expect } from "chai";
import { NOBODY } from "../src/protocol/primitives.ts";
import { candidateOf } from "../src/requester/track/outputs.ts";

describe("the result that is downloaded for a batch", () => {
  const rootOf = (spec, status, roots, resultRoot?) => {
    const assignments = roots.map((root, slot) => ({ slot, round: 0, status: "revealed", resultRoot: root }));
    const batch = { status, round: 0, assignments, resultRoot, committed: roots.length };
    return candidateOf({ spec: { ...spec, extension: `0x${"00".repeat(32)}` } }, batch, false)?.root;
  };

  it("is the accepted one, and before that the one that most workers hold", () => {
    const optimistic = { resolver: `0x${"ab".repeat(20)}`, replicas: 1 };
    expect(rootOf(optimistic, "revealed", ["a", "b", "b"])).to.equal("b");
    expect(rootOf(optimistic, "settled", ["a", "b", "b"], "a")).to.equal("a");
  });

  it("needs a quorum in a quorum job", () => {
    const quorum = { resolver: NOBODY, replicas: 2 };
    expect(rootOf(quorum, "revealed", ["a", "b", "c"])).to.equal(undefined);
    expect(rootOf(quorum, "revealed", ["a", "b", "b"])).to.equal("b");
  });
});
