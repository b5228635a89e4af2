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
    it(`gets no wrong result through, and gains nothing, by ${name}`, async () => {
      let gain = 0;
      for (let seed = 0; seed < 8; seed++) {
        const score = await play(strategy, seed);
        expect(score).to.include({ delivered: 0, confirmed: 0, excessLoss: 0 });
        expect(score.forged).to.be.above(0);
        gain += score.gain;
      }
      expect(gain).to.be.at.most(0);
    });
  }

  it("profits from challenges without random checks", async () => {
    const strategy = STRATEGIES["forging and challenging the coordinator"];
    expect((await judge(strategy, { seed: 1, broken: "checks", draws: 4 })).finding).to.equal("cheating pays");
  });

  it("confirms its own segment if nodes get confirmations", async () => {
    const strategy = { ...STRATEGIES["confirming one's own segment in a second fleet"], forgeries: 1 };
    expect((await judge(strategy, { seed: 1, broken: "confirmations" })).finding).to.include("agrees with a forgery");
  });

  it(`finds nothing in ${TRIED} strategies`, async () => {
    let tried = 0;
    for await (const { finding, strategy } of searchFleet({ seed: 1 })) {
      expect(finding, JSON.stringify(strategy)).to.equal(undefined);
      if (++tried === TRIED) break;
    }
  });
});
