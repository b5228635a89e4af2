import { readFile, writeFile } from "node:fs/promises";
import { expect } from "chai";
import { endOf, startDev } from "./lib/network.ts";

describe("conun dev --memory", function () {
  this.timeout(300_000);

  it("has its workers take a job whose task needs more than workers usually allow", async () => {
    const network = await startDev(1, 0, ["--memory", "1024"]);
    try {
      await writeFile(network.path("large.js"), "console.log(new Uint8Array(600 * 2 ** 20).length / 2 ** 20);");
      await writeFile(network.path("lines"), "one\n");
      const map = ["job", "map", network.path("large.js"), "--lines", network.path("lines"), "--memory", "1024"];
      const { code, stderr } = await endOf(
        network.start("src/main.ts", [...map, "--out", network.path("out"), "--yes"]),
      );
      expect(code, stderr).to.equal(0);
      expect(stderr).to.contain("conun dev --memory");
      expect(await readFile(network.path("out", "0.out"), "utf8")).to.equal("600\n");
    } finally {
      await network.stop();
    }
  });
});
