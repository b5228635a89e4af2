import type { PastPrices, Provenance } from "@conun/sdk/internal";
import { expect } from "chai";
import { describePrices, describeSource, describeStanding, withoutCursor } from "../src/history.ts";

const MILLI = 10n ** 15n;

describe("answers about the past, for people", () => {
  const told: Provenance = {
    source: "subgraph",
    block: 70,
    time: 9,
    lag: { blocks: 0, seconds: 0 },
    fallback: undefined,
    cursor: { question: "jobs", block: 6, hash: "0x12", state: {} },
  };
  const percentiles = { p10: MILLI, p25: 2n * MILLI, p50: 3n * MILLI, p75: 3n * MILLI, p90: 8n * MILLI };
  const prices: PastPrices = { hours: 24, batches: 12, percentiles };
  const none: PastPrices = { hours: 24, batches: 0, percentiles: undefined };

  it("say from whom and of which block they are", () => {
    expect(describeSource(told)).to.equal("the subgraph, at block 70.");
    const late = describeSource({ ...told, lag: { blocks: 2, seconds: 24 } });
    expect(late).to.equal("the subgraph, at block 70, 2 blocks (24 s) behind the chain.");
    const chain = describeSource({ ...told, source: "chain", fallback: "No subgraph is named." });
    expect(chain).to.equal("the chain's events up to block 70. No subgraph is named.");
    expect(withoutCursor(told)).to.not.have.property("cursor");
  });

  it("say what was paid, and where a price stands", () => {
    expect(describePrices(prices)).to.equal(
      "0.003 CON for 10^9 steps is the median of 12 batches in 24 hours (10 %: 0.001, 25 %: 0.002, 75 %: 0.003, 90 %: 0.008)",
    );
    expect(describePrices(none)).to.equal("no batch got a result in the last 24 hours");
    expect(describeStanding(3n * MILLI, prices)).to.match(
      /^0.003 CON .*: 75 % of batches or more were paid this or less$/,
    );
    expect(describeStanding(1n, prices)).to.match(/: more than 90 % of batches were paid better$/);
    expect(describeStanding(MILLI, none)).to.equal("0.001 CON for 10^9 steps");
  });
});
