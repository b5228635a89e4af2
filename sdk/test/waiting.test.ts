import { expect } from "chai";
import { failure } from "../src/errors/failure.ts";
import { NOBODY } from "../src/protocol/primitives.ts";
import { candidateOf } from "../src/requester/track/outputs.ts";
import { Silence } from "../src/requester/track/waiting.ts";

describe("a chain that does not answer", () => {
  const silent = () => Promise.reject(failure("CHAIN_UNAVAILABLE", "Nobody is there."));
  const codeOf = (asked: Promise<unknown>) => asked.then(String, ({ code }) => code);

  it("is borne for a while, counted anew from each silence, where it had answered before", async () => {
    let now = 0;
    const silence = new Silence(10);
    expect(await codeOf(silence.bear(silent(), () => now))).to.equal("CHAIN_UNAVAILABLE");
    for (const begun of [100, 200]) {
      expect(await silence.bear(Promise.resolve(7), () => now)).to.equal(7);
      now = begun;
      expect(await silence.bear(silent(), () => now)).to.equal(undefined);
      now += 9;
      expect(await silence.bear(silent(), () => now)).to.equal(undefined);
    }
    now += 1;
    expect(await codeOf(silence.bear(silent(), () => now))).to.equal("CHAIN_UNAVAILABLE");
  });

  it("is not borne where it said something", async () => {
    const refused = Promise.reject(failure("GAS_TOO_LOW", "No coins."));
    expect(await codeOf(new Silence(10, true).bear(refused, () => 0))).to.equal("GAS_TOO_LOW");
  });
});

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
