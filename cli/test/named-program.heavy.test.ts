// Fetches a compiler and minimap2's sources, and builds them the first time.
import { cp, readFile } from "node:fs/promises";
import { expect } from "chai";
import { at } from "../../scripts/lib/workspace.ts";
import { endOf, startDev } from "./lib/network.ts";

describe("a program by name", function () {
  this.timeout(1_200_000);

  it("conun job map minimap2 places a read on the reference", async () => {
    const network = await startDev(1);
    try {
      const { path } = network;
      await cp(at("sdk/recipes/minimap2/test/input"), path("reads", "read.fa"));
      const options = ["--files", at("sdk/recipes/minimap2/test/data/genome.fa"), "--out", path("out"), "--yes"];
      const { code, stderr } = await endOf(
        network.start("src/main.ts", ["job", "map", "minimap2", path("reads"), ...options]),
      );
      expect(code, stderr).to.equal(0);
      const [name, length, , , strand, target, , start, end] = (await readFile(path("out", "read.fa"), "utf8")).split(
        "\t",
      );
      expect([name, length, strand, target]).to.deep.equal(["read", "597", "-", "chromosome"]);
      // The read covers bases 1,000 to 1,600; without base-level alignment its ends are those of the outer seeds.
      expect(Number(start)).to.be.within(1000, 1020);
      expect(Number(end)).to.be.within(1580, 1600);
    } finally {
      await network.stop();
    }
  });
});
