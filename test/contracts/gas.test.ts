import { readFileSync, writeFileSync } from "node:fs";
import { expect } from "chai";
import { GasBench, total } from "../../bench/gas/measure.ts";
import { measureGas } from "../../bench/gas.ts";
import { at } from "../../scripts/lib/workspace.ts";

/** Gas of every figure of `pnpm bench gas` by `osaka`, as committed; CONUN_UPDATE_SNAPSHOTS=1 writes it anew. */
const SNAPSHOT = at(".gas-snapshot");
/** What a figure may grow by. Random salts and hashes make calldata differ by a few zero bytes. */
const GROWTH = 0.01;
/** What a new word of storage costs more by `amsterdam`, as Hardhat's chain charges it. */
const DEARER_WORD = 80_820;

const parse = (text: string): Map<string, number> =>
  new Map(
    text
      .split("\n")
      .filter(Boolean)
      .map((line) => line.split(" ") as [string, string])
      .map(([name, gas]): [string, number] => [name, Number(gas)]),
  );

describe("gas", function () {
  this.timeout(120_000);

  it(`no figure grew by more than ${GROWTH * 100} % since it was committed`, async () => {
    const { rows } = await measureGas("osaka");
    if (process.env.CONUN_UPDATE_SNAPSHOTS === "1") {
      writeFileSync(SNAPSHOT, `${rows.map(({ name, value }) => `${name} ${value}`).join("\n")}\n`);
    }
    const committed = parse(readFileSync(SNAPSHOT, "utf8"));
    expect(rows.map(({ name }) => name)).to.have.members([...committed.keys()]);
    const grown = rows.filter(({ name, value }) => value > (committed.get(name) ?? 0) * (1 + GROWTH));
    const lines = grown.map(({ name, value }) => `${name}: ${committed.get(name)} -> ${value}`);
    expect(lines, "run it with CONUN_UPDATE_SNAPSHOTS=1 if this is meant").to.deep.equal([]);
  });

  it("by amsterdam a job pays for three new words of storage, and a further batch for two", async () => {
    const committed = parse(readFileSync(SNAPSHOT, "utf8"));
    const bench = await GasBench.start("amsterdam");
    try {
      const words = (gas: number, name: string) => Math.round((gas - (committed.get(name) ?? 0)) / DEARER_WORD);
      expect(words(total(await bench.single()), "single")).to.equal(3);
      expect(words(total(await bench.marginal(1)), "batch_marginal_alone")).to.equal(2);
    } finally {
      await bench.close();
    }
  });
});
