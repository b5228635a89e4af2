import { writeFileSync } from "node:fs";
import { expect } from "chai";
import { useGitInstall } from "../lib/git-install.ts";

const REQUESTER = `
import { createRequire } from "node:module";
import { con } from "@conun/sdk";
import { Conun } from "@conun/sdk/node";

const conun = await Conun.connect({ network: "local" });
const job = await conun.map("double.js", ["4", "21"], { budget: con("5") });
const texts = (await job.gather()).map((result) => result.text().trim());
console.log(texts.join(" "), createRequire(import.meta.url)("@conun/sdk/node").Conun === Conun);
await conun.close();
`;
const DOUBLE = 'console.log(2 * Number(require("node:fs").readFileSync(0, "utf8")));';

describe("an install from the git address, in an empty folder, with the user's Node", function () {
  this.timeout(1_200_000);
  const { address, path, command, startNetwork } = useGitInstall();

  it("by npm gives both commands and the SDK, which survive the next install", async () => {
    await command("npm", "install", "--no-audit", address());
    await command("npm", "install", "--no-audit", "ethers@6.17.0");
    await startNetwork(path("node_modules/.bin"));
    writeFileSync(path("double.js"), DOUBLE);
    writeFileSync(path("requester.mjs"), REQUESTER);
    expect(await command("node", "requester.mjs")).to.equal("8 42 true\n");
    writeFileSync(path("input"), "50");
    expect(await command("npx", "--no", "conun", "job", "run", "double.js", "--input", "input", "--yes")).to.equal(
      "100\n",
    );
  });
});
