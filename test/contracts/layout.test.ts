import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { prepareArtifacts } from "../../scripts/prepare.ts";
import { type Layout, layoutOf } from "./lib/layout.ts";

const SNAPSHOT = join(import.meta.dirname, "layout.snapshot.json");
const CONTRACTS = [
  "BlockHashSeed",
  "ConunTimelock",
  "ConunToken",
  "DisputeGame",
  "JobMarket",
  "Machine",
  "MarketAnnex",
  "WorkerRegistry",
];

describe("storage layouts", () => {
  const found: Record<string, Layout> = {};
  before(async function () {
    this.timeout(900_000); // edited contracts are compiled first
    await prepareArtifacts();
    for (const contract of CONTRACTS) found[contract] = await layoutOf(contract);
  });

  it("are those that were agreed on: no word and no member of a struct has moved", () => {
    if (process.env.CONUN_UPDATE_SNAPSHOTS === "1") {
      writeFileSync(SNAPSHOT, `${JSON.stringify(found, undefined, 2)}\n`);
    }
    expect(found).to.deep.equal(JSON.parse(readFileSync(SNAPSHOT, "utf8")));
  });

  it("are the same for all contracts that work on the market's storage", async () => {
    expect(found.JobMarket?.variables).to.have.length.above(0);
    expect(found.MarketAnnex).to.deep.equal(found.JobMarket);
    expect(await layoutOf("MarketDelivery")).to.deep.equal(found.JobMarket);
    expect(await layoutOf("MarketRewards")).to.deep.equal(found.JobMarket);
  });

  it("are the same for the market and the contract that ends its batches", async () => {
    expect(await layoutOf("MarketEndings")).to.deep.equal(found.JobMarket);
  });

  it("begin in a game with all that its annex has, which works on the game's storage", async () => {
    const { variables } = await layoutOf("DisputeAnnex");
    expect(variables).to.have.length.above(0);
    expect(found.DisputeGame?.variables.slice(0, variables.length)).to.deep.equal(variables);
  });
});
