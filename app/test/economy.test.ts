import { expect } from "chai";
import { dollars, parseAmount, shortAmount } from "../src/core/amounts.ts";
import { changesOf, isKnown, type Rules } from "../src/core/economy/decision.ts";
import { parting, receivedOf } from "../src/core/economy/fees.ts";
import { publicLink } from "../src/core/economy/links.ts";
import { wantedOf } from "../src/core/economy/propose.ts";
import { aboutOf } from "../src/core/economy/research.ts";
import { bracketsOf, filledOf } from "../src/core/economy/sale.ts";
import { bandsOf, type Holding, timesBetween } from "../src/core/economy/supply.ts";
import { dueOf, useOf } from "../src/core/economy/treasury.ts";
import { courseOf, tallyOf } from "../src/core/economy/vote.ts";
import type { Sentences } from "../src/core/events/sentence.ts";
import { decisions } from "../src/text/economy/decisions.ts";

const CON = 10n ** 18n;
const RULES: Rules = {
  requesterFee: 20_000,
  providerFee: 30_000,
  expiryFloor: 5n,
  expiryRate: 10_000,
  lonelyShare: 0,
  researchShare: 200_000,
};
const call = (contract: string, name: string, args: object) =>
  ({ contract, name, args }) as unknown as Parameters<typeof changesOf>[0];

describe("the economy's pages", () => {
  it("draw all CON as bands whose sum never changes, whatever unlocks", () => {
    const still = { freeAt: () => 0n, calendar: undefined };
    const holdings: readonly Holding[] = [
      { place: "people", held: 10n * CON, ...still },
      { place: "team", held: 30n * CON, freeAt: (time) => (time < 50 ? 0n : 30n * CON), calendar: undefined },
      { place: "treasury", held: 60n * CON, ...still },
    ];
    const times = timesBetween(0, 100, [50], 10);
    expect(times).to.include.members([0, 49, 50, 100]);
    const [people, team, treasury] = bandsOf(holdings, times);
    for (const at of times.keys()) expect(treasury?.edges[at]?.[1]).to.equal(1);
    expect(people?.edges[0]).to.deep.equal([0, 0.1]);
    expect(people?.edges.at(-1)).to.deep.equal([0, 0.4]);
    expect(team?.edges.at(-1)).to.deep.equal([0.4, 0.4]);
  });

  it("sum up fees by month, and draw each part as thick as it is", () => {
    const now = new Date(2027, 4, 20).getTime() / 1000;
    const split = { rewards: 4n, research: 2n, treasury: 4n };
    const before = { ...split, time: new Date(2027, 3, 30).getTime() / 1000 };
    const received = receivedOf([{ ...split, time: now - 60 }, before, before], now);
    expect(received.research).to.deep.equal({ thisMonth: 2n, before: 4n });
    expect(parting([2, 3])).to.have.length(2);
  });

  it("tell in words what a decision changes, from what and to what", () => {
    const values = { ...RULES, requesterFee: 30_000 };
    const [fee, ...others] = changesOf(call("market", "setTerms", { values }), RULES, new Map());
    expect(others).to.deep.equal([]);
    expect(fee).to.deep.equal({ key: "requesterFee.more", values: { next: 30_000n, now: 20_000n } });
    const past = changesOf(call("market", "setTerms", { values }), {}, new Map());
    expect(past.map(({ key }) => key)).to.deep.equal(["requesterFee", "providerFee"]);
    const less = changesOf(call("splitter", "setResearchShare", { parts: 100_000 }), RULES, new Map());
    expect(less[0]?.key).to.equal("researchShare.less");
  });

  it("have words for everything that forms propose, and say so of what they do not know", () => {
    const words = decisions as Sentences;
    const day = "2027-06-01";
    const address = `0x${"ab".repeat(20)}`;
    const filled = {
      share: { share: "25" },
      fees: { requesterFee: "2.5", providerFee: "3" },
      project: { project: "0x01", until: day },
      budget: { spender: address, asset: address, purpose: "services", limit: "1.5", until: day },
      listing: { until: day },
    } as const;
    for (const [idea, fields] of Object.entries(filled)) {
      const wanted = wantedOf(idea as keyof typeof filled, fields, RULES, 0, 6);
      expect(wanted, idea).not.to.equal(undefined);
      const described = call(wanted?.contract ?? "", wanted?.name ?? "", wanted?.args ?? {});
      expect(isKnown(changesOf(described, RULES, new Map()), words), idea).to.equal(true);
      expect(wantedOf(idea as keyof typeof filled, {}, RULES, 0), idea).to.equal(undefined);
    }
    expect(isKnown(changesOf(call("market", "withdraw", {}), RULES, new Map()), words)).to.equal(false);
  });

  it("draw a vote on one scale with its quorum, and know where it stands", () => {
    const votes = { for: 30n * CON, against: 20n * CON, abstain: 10n * CON };
    expect(tallyOf({ votes, quorum: 20n * CON })).to.deep.include({ for: 0.75, against: 0.5, quorum: 0.5 });
    const proposal = { opens: 10, closes: 20, readyAt: 30 };
    expect(courseOf({ ...proposal, state: "active" }, 15)).to.deep.include({ at: "vote", until: 20 });
    expect(courseOf({ ...proposal, state: "queued" }, 25)).to.deep.include({ at: "delay", until: 30 });
    expect(courseOf({ ...proposal, state: "queued" }, 31)).to.deep.include({ at: "delay", until: undefined });
    expect(courseOf({ ...proposal, state: "defeated" }, 31).ended).to.equal("defeated");
  });

  it("fill prices as a tax fills its brackets", () => {
    const prices = [0n, 10_000n, 100_000n].map((from, at) => ({ from: from * CON, price: BigInt(3 - at) }));
    const filled = bracketsOf(prices).map((one) => filledOf(one, 55_000n * CON));
    expect(filled).to.deep.equal([1, 0.5, 0]);
  });

  it("part a budget into what was paid, what is announced, and what is free", () => {
    const budget = { id: 1n, limit: 100n, spent: 60n } as Parameters<typeof useOf>[0];
    const payment = { budget: 1n, amount: 40n, status: "announced", readyAt: 100 } as Parameters<typeof dueOf>[0];
    expect(useOf(budget, [payment])).to.deep.equal({ paid: 20n, announced: 40n, free: 40n });
    expect([50, 100, 130].map((now) => dueOf(payment, 30, now))).to.deep.equal(["waits", "ready", "lapsed"]);
  });

  it("follow strangers' addresses over https to public names alone", () => {
    expect(publicLink(" https://example.org/a.pdf")).to.equal("https://example.org/a.pdf");
    const refused = ["http://example.org", "javascript:alert(1)", "https://localhost/x", "https://127.0.0.1/x"];
    const hidden = [
      "https://[::1]/",
      "https://router.lan/",
      "https://a:b@example.org/",
      "https://intranet/",
      "ipfs://x",
    ];
    for (const text of [...refused, ...hidden]) expect(publicLink(text), text).to.equal(undefined);
    expect(aboutOf("https://www.folding.example/").name).to.equal("folding.example");
    expect(aboutOf("# Folding\nMore")).to.deep.equal({ name: "Folding", more: "More", link: undefined });
  });

  it("read amounts as they are typed, and write them as short as they can be read", () => {
    expect(parseAmount("1,250.5", 6)).to.equal(1_250_500_000n);
    expect(["1,000,000", " 12 ", ".5"].map((text) => parseAmount(text))).to.deep.equal([
      10n ** 24n,
      12n * 10n ** 18n,
      5n * 10n ** 17n,
    ]);
    for (const text of ["", ".", "1.2.3", "-1", "1e3", "1,500", "0.1234567"])
      expect(parseAmount(text, 6), text).to.equal(undefined);
    expect(shortAmount(12_500_000_000n, 6, "en")).to.equal("12,500");
    expect(dollars(285n * 10n ** 14n, "en")).to.equal("$0.0285");
    expect(dollars(24_000_000n * CON, "ko")).to.equal("$24,000,000");
  });
});
