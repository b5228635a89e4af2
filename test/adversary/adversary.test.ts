import { expect } from "chai";
import { volume } from "../lib/volume.ts";
import { codeOf } from "./chain/code.ts";
import { KNOWN, knownAs } from "./known.ts";
import { AGAINST_AUDITS, AGAINST_POOLS, AGAINST_VERSION_2, HAND_BACKS, MENDED, WRITTEN } from "./mended.ts";
import type { Sequence } from "./moves/move.ts";
import { isFind, Judge } from "./search/judge.ts";
import { asTest } from "./search/print.ts";
import { newProgress, step } from "./search/search.ts";
import { marketWorlds } from "./world/market.ts";
import { AUDIT_RATES, ECONOMIES, MARKETS } from "./world/setting.ts";

const SEED = Number(process.env.CONUN_SEED) || 3;
const VERSION_2 = { world: "proofs", version: 2 } as const;
const AUDITED = { world: "proofs", auditRate: 1 } as const;
const IN_POOLS = [
  { world: "proofs", pool: "member" },
  { world: "votes", pool: "outside" },
] as const;
/** A number, not a time: with one seed every machine tries the same ones, about ten a second. */
const SEQUENCES = volume(100, 500);

describe("a coalition that looks for profit", function () {
  this.timeout(120_000);
  let judge: Judge;

  before(async () => {
    judge = new Judge(marketWorlds(await codeOf()));
  });

  async function bringsNothing(sequence: Sequence): Promise<void> {
    const score = await judge.play(sequence);
    expect(isFind(score), JSON.stringify(score)).to.equal(false);
  }

  for (const setting of [...[...MARKETS, ...ECONOMIES].map((world) => ({ world })), VERSION_2, AUDITED, ...IN_POOLS]) {
    it(`leaves everybody with what is due where it does nothing (${Object.values(setting).join(", ")})`, async () => {
      const { gain, others } = await (await judge.begin({ ...setting, coalition: ["ann"] })).end();
      expect([gain, ...others.values()]).to.deep.equal(Array(1 + others.size).fill(0n));
    });
  }

  for (const [name, sequence] of Object.entries({ ...MENDED, ...WRITTEN }))
    it(`has nothing of ${name}`, () => bringsNothing(sequence));

  for (const [name, [event, { moves, ...setting }]] of Object.entries({ ...AGAINST_VERSION_2, ...AGAINST_POOLS })) {
    it(`has nothing of ${name}`, async () => {
      const episode = await judge.begin(setting);
      for (const move of moves) await episode.make(move);
      await episode.end();
      expect([...episode.cast.scene.events.keys()]).to.include(event);
      await bringsNothing({ ...setting, moves });
    });
  }

  for (const [name, moves] of Object.entries(AGAINST_AUDITS)) {
    for (const auditRate of AUDIT_RATES) {
      it(`has nothing of ${name}, at an audit rate of ${auditRate}`, () =>
        bringsNothing({ world: "busy", coalition: ["ann", "bob"], auditRate, moves }));
    }
  }

  for (const [name, { moves, ...setting }] of Object.entries(HAND_BACKS)) {
    it(`gains nothing by handing back ${name} at the last moment`, async () => {
      const episode = await judge.begin(setting);
      for (const move of moves) await episode.make(move);
      const released = episode.cast.scene.events.get("AssignmentReleased") ?? [];
      expect(released.map(({ call, fields }) => [call.name, fields.penaltyUnits])).to.deep.equal([
        ["market.handBack", 0n],
      ]);
      await bringsNothing({ ...setting, moves });
    });
  }

  for (const { name, sequence } of KNOWN) {
    it(`is known to succeed in this: ${name}`, async () => {
      expect(isFind(await judge.play(sequence))).to.equal(true);
    });
  }

  /** Returns all that happened in a search, which must find nothing unknown. */
  async function search(seed: number, sequences: number): Promise<string> {
    const progress = newProgress(seed);
    while (progress.tried < sequences) await step(judge, progress);
    const unknown = progress.finds.filter((find) => knownAs(find) === undefined);
    expect(unknown.map(asTest).join("\n")).to.equal("");
    return Object.keys(progress.seen).join();
  }

  // A commitment is a rare move, which some seeds do not reach in 500 sequences.
  it("gets as far as a commitment and a proposal in 100 sequences of a fixed seed", async function () {
    this.timeout(600_000);
    const seen = await search(2, 100);
    for (const event of ["JobPosted", "ResultCommitted", "ProposalCreated"]) {
      expect(seen).to.include(`own ${event}`);
    }
  });

  it(`finds nothing else in ${SEQUENCES} sequences`, async function () {
    this.timeout(600_000);
    expect(await search(SEED, SEQUENCES)).to.include("own JobPosted");
  });
});
