import { readFileSync, rmSync } from "node:fs";
import { expect } from "chai";
import { at } from "../../scripts/lib/workspace.ts";
import { PLANTED_FAULTS } from "./planted-faults.ts";
import { SeedPlayer } from "./seed-player.ts";

const PLANT = new URL("./plant.ts", import.meta.url);

describe("the simulation finds the fault if", function () {
  this.timeout(600_000);

  for (const [name, { file, right, seeds, finding }] of Object.entries(PLANTED_FAULTS)) {
    it(name, async () => {
      expect(readFileSync(at(file), "utf8").split(right), `${file} has this once: ${right}`).to.have.length(2);
      using player = new SeedPlayer({ CONUN_PLANTED_FAULT: name, NODE_OPTIONS: `--import=${PLANT}` });
      const verdicts = [];
      for (const seed of seeds) {
        const { text, folder } = await player.play(seed);
        verdicts.push(`seed ${seed}: ${text}`);
        if (folder === undefined) continue;
        expect(readFileSync(`${folder}/trace.txt`, "utf8"), "the trace").to.include("FAILURE");
        rmSync(folder, { recursive: true });
        if (finding.test(text)) break;
      }
      expect(finding.test(verdicts.at(-1)), verdicts.join("\n")).to.equal(true);
    });
  }
});
