import { midpointSteps } from "@conun/sdk/dispute";
import type { Dispute } from "@conun/sdk/internal";
import { ROUND_PARTS } from "@conun/sdk/protocol";
import { expect } from "chai";
import { ALL_STEPS, outcomeOf, roundsOf } from "../src/core/dispute.ts";
import { shown } from "../src/core/dispute-evidence.ts";
import { readStep } from "../src/core/dispute-step.ts";
import { spokenSteps, subjectOf, verdictOf } from "../src/core/dispute-words.ts";

/** A dispute of which one round is done. */
const open: Dispute = {
  ...{ id: "0xab", jobId: "0xjob", jobName: undefined, task: 13, isTask: true, worker: "0xworker", stake: 100n },
  ...{ steps: 5_237, programBytes: undefined, doubter: "0xdoubter", began: 4, answerBy: 14, bond: 7n },
  ...{ state: "dividing", picks: [0], end: undefined },
};

describe("a dispute on its page", () => {
  it("has the rounds of the protocol", () => {
    let steps = ALL_STEPS;
    for (const [round, parts] of ROUND_PARTS.entries()) {
      const between = midpointSteps(round, 0);
      expect(between.length + 1).to.equal(parts);
      steps /= parts;
      expect(between[0]).to.equal(steps);
    }
    expect(steps).to.equal(1);
  });

  it("shows the round that is being played, and says how each ends", () => {
    expect(roundsOf(open).map(({ picked }) => picked)).to.deep.equal([0, undefined]);
    expect(outcomeOf(open)).to.equal("open");
    expect(verdictOf(open)).to.contain("1 of 7");
    const silent = { how: "timeout", time: 9, doubterWon: true, left: 7n, taken: 100n, reward: 0n } as const;
    expect(outcomeOf({ end: silent })).to.equal("silent");
    expect(subjectOf(open)).to.equal("Result 13 of a job");
    expect(subjectOf({ ...open, isTask: false })).to.contain("no task");
  });

  it("reads a step as people do", () => {
    expect(readStep("i64.sub s3 = s3 (37771), 26", "37745")).to.deep.equal({
      ...{ kind: "sum", left: "37771", sign: "−", right: "26", result: "37745" },
    });
    expect(readStep("i32.lt_s s1 = s1 (-5), s2 (3)", "1")).to.deep.include({ kind: "test", sign: "<", holds: true });
    expect(readStep("f64.mul s1 = s1 (0.5), s2 (1e-7)", "5e-8")).to.deep.include({ kind: "sum", right: "1e-7" });
    expect(readStep("i32.load s4 = s2 (1024), offset 8", "77")).to.deep.equal({ kind: "load", result: "77" });
    expect(readStep("i32.store s2 (1024), offset 8, s1 (5)", "")).to.deep.equal({ kind: "store", result: "5" });
    expect(readStep("br if s1 (1)", "to 44")).to.deep.equal({ kind: "branch", result: undefined });
    expect(readStep("stop", "ends")).to.deep.equal({ kind: "end", result: undefined });
  });

  it("shows bytes as text where they are some", () => {
    const utf8 = new TextEncoder();
    expect(shown(utf8.encode("소수 431\n"))).to.deep.equal({ text: "소수 431", size: 11 });
    expect(shown(Uint8Array.of(0, 1, 2))).to.deep.equal({ text: undefined, size: 3 });
    expect(shown(utf8.encode("가".repeat(200))).text).to.match(/^가+ …$/);
  });

  it("speaks of steps in words", () => {
    expect(spokenSteps(ALL_STEPS, "en")).to.equal("1.1 trillion");
    expect(spokenSteps(ALL_STEPS, "ko")).to.equal("1.1조");
    expect(spokenSteps(1024, "en")).to.equal("1,024");
  });
});
