import { mkdirSync, readFileSync, symlinkSync } from "node:fs";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { expect } from "chai";
import { writeEntryPoints } from "../../scripts/bundle/installation.ts";
import { at } from "../../scripts/lib/workspace.ts";
import { linesOf, matchOutput, type Step, stepsOf } from "../guides/lib/transcript.ts";
import { TEST_DEV } from "../lib/dev-network.ts";
import { blocksOf } from "../lib/documents.ts";
import { installedPackages, SDK_ENTRIES } from "../lib/installed-packages.ts";

/** Posts a job to the local network, on whatever Node the user has. */
const REQUESTER = `
import { con } from "@conun/sdk";
import { Conun } from "@conun/sdk/node";

const conun = await Conun.connect({ network: "local" });
const job = await conun.map("node_modules/@conun/cli/dist/primes.wasm", ["1000", "100000"], { budget: con("5") });
const texts = (await job.gather()).map((result) => result.text().trim());
const { spent, refunded }: { spent: bigint; refunded: bigint } = await job.settle();
console.log(texts.join(" "), spent + refunded === con("5"));
await conun.close();
`;

const TYPES = `
import { deploymentOf } from "@conun/contracts";
import { deployWith } from "@conun/contracts/deploy";
import { type Hex, jobIdOf } from "@conun/sdk";
import { createStorageService, HeliaStorage } from "@conun/storage-node";
import { createPool } from "@conun/vm/pool";

export const parts = [deploymentOf, deployWith, jobIdOf, createStorageService, HeliaStorage, createPool];
export const id: Hex = "0x00";
`;

const codeOf = (info: string, text: string): string => {
  const block = blocksOf("docs/guides/solidity.md").find((one) => one.info === info && one.code.includes(text));
  if (block === undefined) throw new Error(`docs/guides/solidity.md shows no ${info} with ${text}`);
  return block.code;
};

describe("packages, installed by npm outside of the checkout", function () {
  this.timeout(900_000);
  const { inHome, onOurNode, write, command, start, running } = installedPackages("project");

  it("conun-worker works for a requester that uses the SDK, on a network of conun dev", async () => {
    write("password", "correct horse battery staple");
    const secret = ["--password-file", "password", "--output", "json"];
    const wallet = JSON.parse(await command(`npx conun wallet new ${secret.join(" ")}`)) as { address: string };
    const worker = JSON.parse(await command(`npx conun-worker init ${secret.join(" ")}`)) as { operator: string };
    const funds = ["--fund", wallet.address, "--fund", worker.operator];
    await start("conun", ...TEST_DEV, "--workers", "0", ...funds, ...secret).line();
    await command(`npx conun-worker stake setup 1000 --wallet-password-file password --yes ${secret.join(" ")}`);
    expect(JSON.parse(await command(`npx conun-worker doctor ${secret.join(" ")}`))).to.have.property("checks");
    await start("conun-worker", "start", ...secret).line();

    write("requester.mts", REQUESTER);
    await command(
      "npx tsc --skipLibCheck --strict --target es2024 --module nodenext --types node requester.mts",
      onOurNode(),
    );
    expect(await command("node requester.mjs")).to.equal("168 9592 true\n");
    for (const program of running.splice(0).reverse()) expect(await program.end("SIGINT"), program.log).to.equal(0);
  });

  it("the SDK is there for require, and every package has types", async () => {
    write("common.cjs", 'console.log(require("@conun/sdk").con("1"), typeof require("@conun/sdk/node").Conun);');
    expect(await command("node common.cjs")).to.equal(`${10n ** 18n}n function\n`);
    for (const file of ["types.mts", "types.cts"]) write(file, TYPES);
    await command(
      "npx tsc --noEmit --skipLibCheck --strict --target es2024 --module nodenext --types node types.mts types.cts",
    );
  });

  it("the entry points of an install from the git address lead to both commands and every entry of the SDK", async () => {
    const { bin, dependencies } = JSON.parse(readFileSync(at("package.json"), "utf8"));
    const dist = inHome("git/node_modules/conun/dist");
    for (const folder of [dist, inHome("git/node_modules/@conun")]) mkdirSync(folder, { recursive: true });
    symlinkSync(inHome("project/node_modules"), join(dist, "node_modules"));
    writeEntryPoints(dist);
    // The link that npm makes for this dependency.
    symlinkSync(`../conun/${dependencies["@conun/sdk"].replace("file:", "")}`, inHome("git/node_modules/@conun/sdk"));
    for (const name of Object.keys(bin)) {
      expect(await command(`node ${dist}/${name}.mjs --help`, onOurNode())).to.include(`Usage: ${name} `);
    }
    const names = JSON.stringify(SDK_ENTRIES);
    const script = `for (const name of ${names}) import(name).then((all) => console.log(name, Object.keys(all).join(), Object.keys(require(name)).length));`;
    for (const file of ["entries.cjs", "../git/entries.cjs"]) write(file, script);
    const entries = async (file: string) => (await command(`node ${file}`)).split("\n").sort();
    expect(await entries("../git/entries.cjs")).to.deep.equal(await entries("entries.cjs"));
  });

  it("a Hardhat project tests its own contract against the market, as docs/guides/solidity.md shows", async () => {
    write("hardhat.config.ts", codeOf("ts", "defineConfig"));
    write("contracts/Renderer.sol", codeOf("solidity", "contract Renderer"));
    write("test/renderer.ts", codeOf("ts", "createTestMarket"));
    const [{ command: line, shown }] = stepsOf(codeOf("console", "1 passing")) as [Step];
    const printed = await command(line, onOurNode());
    expect(matchOutput(shown, linesOf(stripVTControlCharacters(printed))), printed).not.to.equal(undefined);
  });
});
