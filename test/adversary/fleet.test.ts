import { expect } from "chai";
import { volume } from "../lib/volume.ts";
import { play } from "./fleet/episode.ts";
import { judge, searchFleet } from "./fleet/search.ts";
import { STRATEGIES } from "./fleet/strategy.ts";

/** A number, not a time: every machine tries the same ones. */
const TRIED = volume(6, 300);

describe("a coalition of public nodes", function () {
  this.timeout(300_000);

  for (const [name, strategy] of Object.entries(STRATEGIES)) {
    it(`gains nothing by ${name}`, async () => {
      const total = { gain: 0, forged: 0, delivered: 0, recomputed: 0 };
      for (let seed = 0; seed < 8; seed++) {
        const score = await play(strategy, seed);
        expect(score.excessLoss).to.equal(0);
        for (const key in total) total[key] += score[key];
      }
      expect(total.forged).to.be.above(0);
      expect(total.gain).to.be.at.most(0);
      // An accomplice wins at most half of the draws for an audit.
      expect(total.delivered).to.be.at.most(strategy.secondFleet === "audits" ? total.recomputed / 2 : 0);
    });
  }

  it("profits from challenges without random checks", async () => {
    const strategy = STRATEGIES["forging and challenging the coordinator"];
    expect((await judge(strategy, { seed: 1, broken: "checks", draws: 4 })).finding).to.equal("cheating pays");
  });

  it("confirms its own segment if nodes get confirmations", async () => {
    const strategy = { ...STRATEGIES["confirming one's own segment in a second fleet"], forgeries: 1 };
    expect((await judge(strategy, { seed: 1, broken: "confirmations" })).finding).to.include("confirms a forgery");
  });

  it(`finds nothing in ${TRIED} strategies`, async () => {
    let tried = 0;
    for await (const { finding, strategy } of searchFleet({ seed: 1 })) {
      expect(finding, JSON.stringify(strategy)).to.equal(undefined);
      if (++tried === TRIED) break;
    }
  });
});
