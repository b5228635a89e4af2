import { expect } from "chai";
import * as fc from "fast-check";
import { offlineOf } from "../src/requester/segments/offline.ts";
import { drawOwner, postingsOf } from "../src/requester/segments/postings.ts";
import { MAX_AHEAD, schedule } from "../src/requester/segments/schedule.ts";
import { tally } from "../src/requester/segments/tally.ts";

const NOBODY = new Set<string>();
const vote = (owner, outcome, more = {}) => ({
  owner,
  outcome,
  isReadable: true,
  revealedBlock: 1,
  isContested: false,
  final: true,
  ...more,
});
const drawn = (owner, outcome, more = {}) => vote(owner, outcome, { drawnBlock: 2, revealedBlock: 3, ...more });
const step = (votes, attempts = votes.map(() => ({ stage: "over" })), bytes = 1) => ({
  attempts,
  bytes,
  tally: tally(votes, NOBODY),
});
const rules = (available) => ({ available, maxUnsettled: 32, mayRestart: true });
const numbersOf = ({ posts }) => posts.map(({ segment }) => segment);

describe("the votes on a segment", () => {
  const unreadable = { isReadable: false };
  for (const [what, votes, expected] of [
    ["a drawn owner confirms", [vote("a", "x"), drawn("b", "x")], "x decided"],
    ["volunteers do not confirm each other", [vote("a", "x"), vote("b", "x"), vote("c", "x")], "x"],
    ["an owner does not confirm itself", [vote("a", "x"), drawn("a", "x")], "x"],
    ["a volunteer after the draw does not count", [drawn("b", "x"), vote("a", "x", { revealedBlock: 4 })], "x"],
    ["a tie is suspect", [vote("a", "x"), drawn("b", "y")], "x suspect"],
    ["a third owner decides", [vote("a", "x"), vote("d", "x"), drawn("b", "y"), drawn("c", "y")], "y decided"],
    ["a distrusted owner loses a tie", [vote("m", "x"), drawn("b", "y")], "y"],
    ["distrusted owners alone are suspect", [vote("m", "x"), drawn("n", "x")], "x decided suspect"],
    [
      "unreadable results may agree",
      [vote("a", "x"), drawn("b", "x"), drawn("c", "y", unreadable), drawn("d", "z", unreadable)],
      "x suspect",
    ],
  ]) {
    it(what, () => {
      const { leading, isDecided, isSuspect } = tally(votes, new Set(["m", "n"]));
      const words = [leading[0].outcome, isDecided && "decided", isSuspect && "suspect"];
      expect(words.filter(Boolean).join(" ")).to.equal(expected);
    });
  }

  it("owners are drawn by their stake", () => {
    const stakes = new Map(Object.entries({ a: 1n, b: 0n, c: 3n }));
    expect([0, 0.24, 0.25, 0.999].map((ticket) => drawOwner(stakes, ticket)).join("")).to.equal("aacc");
  });
});

describe("the jobs of a long run", () => {
  const seed = new Uint8Array(32);
  const conduct = { distrusted: new Set(["m"]), hasRevealedSince: (owner) => owner === "a" };
  const postings = (requests, stakes) => postingsOf({ chains: [{ requests }], conduct }, stakes, seed);

  it("give a large owner no more than its share, although one job is posted at a time", () => {
    const candidates = new Map([["large", 30n], ...Array.from({ length: 70 }, (_, at) => [`small ${at}`, 1n])]);
    let due = Array.from({ length: 400 }, (_, input) => ({ input, attempts: 1, since: input, candidates }));
    let won = 0;
    while (due.length > 0) {
      const [{ confirmer, requests }] = postings(due, candidates);
      if (confirmer === "large") won += requests.length;
      due = due.filter((request) => !requests.includes(request));
    }
    expect(won / 400).to.be.within(0.23, 0.37);
  });

  it("go to an offline owner only if there is no other", () => {
    const candidates = new Map(Object.entries({ a: 1_000n, b: 1n }));
    const reading = { chains: [{ requests: [{ input: 0, candidates }] }], conduct };
    const drawnWithout = (offline) => postingsOf(reading, candidates, seed, new Set(offline))[0].confirmer;
    expect(["", "a", "ab"].map(drawnWithout)).to.deep.equal(["a", "b", "a"]);
  });

  it("count an owner as offline if all its workers are, unless most of the stake seems to be", () => {
    const allocations = ["a1", "a2", "b1", "m1"].map((operator) => ({ owner: operator[0], operator, units: 1n }));
    const owners = (...offline) => [...offlineOf(allocations, new Set(offline)).owners].join("");
    expect([owners("a1", "b1"), owners("a1", "a2"), owners("a1", "a2", "b1")]).to.deep.equal(["b", "a", ""]);
    expect(offlineOf(allocations, new Set(["a1", "a2", "b1"])).operators.size).to.equal(0);
  });

  it("exclude a refuted owner only once another one has worked", () => {
    const excluded = (other) => postings([{ input: 0 }], new Map(Object.entries({ m: 1n, [other]: 1n })))[0].exclude;
    expect([excluded("a"), excluded("dormant")]).to.deep.equal([["m"], []]);
  });
});

describe("the schedule of a long task", () => {
  const unconfirmed = (count, bytes?) => [...Array(count).fill(step([vote("a", "x")], undefined, bytes)), step([])];

  it("asks the same owner again if an intruder has blocked its confirmation", () => {
    const candidatesAfter = (hadIntruder) => {
      const steps = [step([vote("m", "x")], [{ confirmer: "a", stage: "over", hadIntruder }])];
      return schedule(steps, rules(["a", "m", "n"])).posts[0].candidates;
    };
    expect([true, false].map(candidatesAfter)).to.deep.equal([["a"], ["a", "n"]]);
  });

  it("confirms beside the next segment, and waits when it is too far ahead", () => {
    expect(numbersOf(schedule(unconfirmed(1), rules(["a", "b"])))).to.deep.equal([1, 0]);
    expect(numbersOf(schedule(unconfirmed(MAX_AHEAD + 1), rules(["a", "b"])))).to.deep.equal([
      ...Array(MAX_AHEAD).keys(),
    ]);
  });

  it("confirms the segments after a suspect one, and posts no further one", () => {
    const steps = [step([vote("a", "x"), drawn("b", "y")]), ...unconfirmed(2)];
    expect(numbersOf(schedule(steps, rules(["a", "b", "c"])))).to.deep.equal([0, 1, 2]);
  });

  it("draws the auditor of a segment only if there is nobody else", () => {
    const audited = [step([vote("a", "x"), vote("b", "x")])];
    expect(schedule(audited, rules(["a", "b", "c"])).posts[0].candidates).to.deep.equal(["c"]);
    expect(schedule(audited, rules(["a", "b"])).posts[0].candidates).to.deep.equal(["b"]);
  });

  it("goes on alone with one owner, and keeps a bounded number of large checkpoints", () => {
    const alone = schedule(unconfirmed(100, 2 ** 27), rules(["a"]));
    expect([numbersOf(alone), alone.isConfirming, alone.firstOpen]).to.deep.equal([[100], false, 81]);
    expect(numbersOf(schedule(unconfirmed(100, 2 ** 27), rules(["a", "b"])))[0]).to.equal(91);
    expect(schedule(unconfirmed(100), rules(["a"])).firstOpen).to.equal(0);
  });

  it("restores the lost checkpoint of an old confirmation from the nearest one, within a limit", () => {
    const confirmed = step([vote("a", "x"), drawn("b", "x")]);
    const steps = [...Array(12).fill(confirmed), step([vote("a", "x")]), confirmed];
    const lostFrom = (first) => schedule(steps, { ...rules(["a", "b"]), isLost: (at) => at >= first && at < 12 });
    expect(lostFrom(10)).to.deep.include({ posts: [{ segment: 10 }], firstOpen: 10, isConfirming: true });
    expect(numbersOf(lostFrom(3))).to.deep.equal([12]);
    steps[10] = { ...confirmed, attempts: [{ stage: "working" }] };
    expect(lostFrom(10).posts).to.deep.equal([]);
  });

  it("posts a challenged segment again only once its dispute has stalled", () => {
    const at = (stage) => [step([vote("a", "x", { isContested: true })], [{ stage }]), step([])];
    expect(["contested", "over"].map((stage) => numbersOf(schedule(at(stage), rules(undefined))))).to.deep.equal([
      [],
      [0],
    ]);
  });

  /** Runs a task in which jobs end in random order. Each forger has its own wrong results, and takes all that it may. */
  function simulate(length: number, forgers: string[], random: Iterator<number>) {
    const pick = (list) => list[random.next().value % list.length];
    const distrusted = new Set<string>();
    const segments = new Map();
    const running = new Set();
    let paid = 0;
    for (let block = 0; block < 20 * length + 200; block++) {
      const steps = [];
      for (let input = "0"; input !== undefined && steps.length < length;) {
        if (!segments.has(input)) segments.set(input, { ...step([]), input, votes: [] });
        steps.push(segments.get(input));
        input = steps.at(-1).tally.leading[0]?.outcome;
      }
      const owners = ["a", "b", "c", ...forgers].filter((owner) => !distrusted.has(owner));
      const { posts, isConfirming } = schedule(steps, rules(owners));
      if (!isConfirming && steps.at(-1).votes.length > 0) return { steps, paid, distrusted };
      for (const { segment, candidates } of posts) {
        const attempt = { stage: "working", confirmer: candidates && pick(candidates), segment: steps[segment], block };
        steps[segment].attempts.push(attempt);
        running.add(attempt);
      }
      const attempt = pick([...running]);
      const { confirmer, segment } = attempt;
      running.delete(attempt);
      attempt.stage = "over";
      const isKilled = segment.attempts.length < 3 && random.next().value % 10 === 0;
      if (isKilled) continue;
      const owner = confirmer ?? owners.find((one) => forgers.includes(one)) ?? pick(owners);
      const right = segment.input.replace(/\d+/, (number) => Number(number) + 1);
      const outcome = forgers.includes(owner) && pick([true, false]) ? `${right}${owner}${block}` : right;
      segment.votes.push(vote(owner, outcome, { revealedBlock: block, drawnBlock: confirmer && attempt.block }));
      segment.tally = tally(segment.votes, distrusted);
      for (const { owner } of segment.tally.isDecided ? segment.tally.dissenting : []) distrusted.add(owner);
      paid++;
    }
    throw new Error("The task does not end.");
  }

  for (const [length, numRuns] of [
    [12, 200],
    [720, 1],
  ]) {
    it(`ends ${length} segments right beside two forgers, for about twice the work`, async () => {
      const property = fc.property(
        fc.iterator(fc.noBias(fc.nat()), { minLength: Number.POSITIVE_INFINITY }),
        (random) => {
          const { steps, paid, distrusted } = simulate(length, ["m", "n"], random);
          expect(steps.at(-1).tally.leading[0].outcome).to.equal(String(length));
          expect(steps.every(({ tally }) => tally.isDecided)).to.equal(true);
          expect(["m", "n"]).to.include.members([...distrusted]);
          expect(paid).to.be.within(2 * length, 2 * length + 8 * MAX_AHEAD);
        },
      );
      await fc.assert(property, { numRuns });
    });
  }
});
