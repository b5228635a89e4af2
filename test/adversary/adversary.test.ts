import { expect } from "chai";
import { codeOf } from "./chain/code.ts";
import { KNOWN, knownAs } from "./known.ts";
import { MENDED, WRITTEN } from "./mended.ts";
import type { Sequence } from "./moves/move.ts";
import { isFind, Judge } from "./search/judge.ts";
import { asTest } from "./search/print.ts";
import { newProgress, step } from "./search/search.ts";
import { marketWorlds } from "./world/market.ts";
import { ECONOMIES, MARKETS } from "./world/setting.ts";

const SEED = 2;
/** A number, not a time: every machine tries the same ones. About a minute. */
const SEQUENCES = 500;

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

  for (const world of [...MARKETS, ...ECONOMIES]) {
    it(`leaves everybody with what is due where it does nothing (${world})`, async () => {
      const { gain, others } = await (await judge.begin({ world, coalition: ["ann"] })).end();
      expect([gain, ...others.values()]).to.deep.equal(Array(1 + others.size).fill(0n));
    });
  }

  for (const [name, sequence] of Object.entries({ ...MENDED, ...WRITTEN }))
    it(`has nothing of ${name}`, () => bringsNothing(sequence));

  for (const { name, sequence } of KNOWN) {
    it(`is known to succeed in this: ${name}`, async () => {
      expect(isFind(await judge.play(sequence))).to.equal(true);
    });
  }

  it(`finds nothing else in ${SEQUENCES} sequences`, async function () {
    this.timeout(600_000);
    const progress = newProgress(SEED);
    while (progress.tried < SEQUENCES) await step(judge, progress);
    const unknown = progress.finds.filter((find) => knownAs(find) === undefined);
    expect(unknown.map(asTest).join("\n")).to.equal("");
    // It has got somewhere.
    const seen = Object.keys(progress.seen).join();
    for (const event of ["JobPosted", "ResultCommitted", "ProposalCreated"]) {
      expect(seen).to.include(`own ${event}`);
    }
  });
});
