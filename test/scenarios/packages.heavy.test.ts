import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { expect } from "chai";
import { writeEntryPoints } from "../../scripts/bundle/installation.ts";
import { demoProblems } from "../../scripts/check-demo.ts";
import { pack } from "../../scripts/lib/pack.ts";
import { run } from "../../scripts/lib/run.ts";
import { at, PACKAGES } from "../../scripts/lib/workspace.ts";
import { blocksOf } from "../lib/documents.ts";
import { type Program, startCommand } from "../lib/process.ts";
import { userPath } from "../lib/user-path.ts";

const { devDependencies } = JSON.parse(readFileSync(at("package.json"), "utf8")) as {
  devDependencies: Record<string, string>;
};
/** What a project with contracts and types has besides, in the versions that are used here. */
const TOOLS = ["hardhat", "@nomicfoundation/hardhat-ethers", "solc", "typescript", "@types/node"].map(
  (name) => `${name}@${devDependencies[name]}`,
);
const TEST_RUNNER = "@nomicfoundation/hardhat-node-test-runner@3.1.0";

const HARDHAT_CONFIG = `
import { createRequire } from "node:module";
import hardhatEthers from "@nomicfoundation/hardhat-ethers";
import nodeTests from "@nomicfoundation/hardhat-node-test-runner";
import { defineConfig } from "hardhat/config";

const path = createRequire(import.meta.url).resolve("solc/soljson.js");
export default defineConfig({ plugins: [hardhatEthers, nodeTests], solidity: { version: "0.8.37", path } });
`;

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
import { createStorageService } from "@conun/sdk/storage";
import { HeliaStorage } from "@conun/storage-node";
import { createPool } from "@conun/vm/pool";
import { createWorker } from "@conun/worker-node";

export const parts = [deploymentOf, deployWith, jobIdOf, createStorageService, HeliaStorage, createPool, createWorker];
export const id: Hex = "0x00";
`;

/** The newest of the major version before ours. */
const TYPESCRIPT_5 = "typescript5@npm:typescript@5.9.3";

/** Uses every entry of the SDK, and shows that its types are more than `any`. */
const EVERY_ENTRY = `
${Object.keys(JSON.parse(readFileSync(at("sdk/package.json"), "utf8")).exports)
  .filter((path) => !/\.(json|wasm)$/.test(path))
  .map((path, n) => `export * as entry${n} from "@conun/sdk${path.slice(1)}";`)
  .join("\n")}
import type { JobMarket, market } from "@conun/contracts";
import { con, createClient } from "@conun/sdk";
import { Wallet } from "ethers";

export const client = createClient({ rpc: "http://127.0.0.1:8545", signer: Wallet.createRandom() });
export const same = (contract: market.JobMarket): JobMarket => contract;
// @ts-expect-error
export const amount: string = con("1");
`;

/** Runs a storage service by the name that releases had for it, or says why not. */
const SERVICE = `
import { createStorageService, httpStorage } from "@conun/sdk/storage";

const service = createStorageService({ dataDir: null });
await service.start().then(
  async () => console.log((await httpStorage({ url: service.url }).put(new Uint8Array(3))).size),
  (error) => console.log(error.hint),
);
await service.stop();
`;

const codeOf = (info: string, text: string): string => {
  const block = blocksOf("docs/guides/solidity.md").find((one) => one.info === info && one.code.includes(text));
  if (block === undefined) throw new Error(`docs/guides/solidity.md shows no ${info} with ${text}`);
  return block.code;
};

describe("packages, installed by npm outside of the checkout", function () {
  this.timeout(900_000);
  let home: string;
  let project: string;
  const running: Program[] = [];
  const tarballs = new Map<string, string>();

  const places = () => ({ CONUN_CONFIG_DIR: join(home, "config"), CONUN_DATA_DIR: join(home, "data") });
  const onUsersNode = () => ({ ...places(), PATH: userPath });
  const onOurNode = () => ({ ...places(), PATH: `${dirname(process.execPath)}${delimiter}${userPath}` });
  const write = (path: string, text: string) => {
    mkdirSync(dirname(join(project, path)), { recursive: true });
    writeFileSync(join(project, path), text, { mode: 0o600 });
  };
  /** Runs a command in the project and gives its standard output. */
  const command = async (words: string, env: Record<string, string> = onUsersNode()): Promise<string> => {
    const [file = "", ...args] = words.split(" ");
    const { code, stdout, stderr } = await run(file, args, { cwd: project, env });
    expect(code, `${words}\n${stdout}\n${stderr}`).to.equal(0);
    return stdout;
  };
  const start = (name: string, ...args: string[]): Program => {
    const env = { ...process.env, ...onUsersNode() };
    const file = join(project, "node_modules", ".bin", name);
    const program = startCommand(file, args, { name, folder: home, cwd: project, env });
    running.push(program);
    return program;
  };

  before(async function () {
    if (!PACKAGES.every((folder) => existsSync(at(folder, "dist")))) return this.skip(); // `pnpm build` makes them
    home = mkdtempSync(join(tmpdir(), "conun-packages-"));
    project = join(home, "project");
    write("package.json", JSON.stringify({ private: true, type: "module" }));
    for (const folder of PACKAGES) tarballs.set(folder, (await pack(folder, home)).tarball);
    // One install for all; Hardhat's has to run on a Node that Hardhat takes.
    await command(
      ["npm install --no-audit --no-fund", ...tarballs.values(), ...TOOLS, TEST_RUNNER].join(" "),
      onOurNode(),
    );
    // The SDK alone: beside the project, whose packages it must not find.
    write("../dapp/package.json", JSON.stringify({ private: true }));
    const own = ["contracts", "vm", "sdk"].map((folder) => tarballs.get(folder));
    await command(["npm install --no-audit --no-fund --prefix ../dapp", ...own, TYPESCRIPT_5].join(" "));
  });
  after(async () => {
    for (const program of running.reverse()) await program.end("SIGINT");
    if (home !== undefined) rmSync(home, { recursive: true, force: true });
  });

  it("conun demo shows the whole market, with its picture, whatever Node the user has", async () => {
    const report = await command("npx conun demo --output json");
    write("report.json", report);
    const { artifacts } = JSON.parse(report.trimEnd().split("\n").at(-1) ?? "") as { artifacts: string[] };
    expect(demoProblems(report)).to.deep.equal([]);
    expect(artifacts.some((path) => path.startsWith(project) && path.endsWith("picture.png"))).to.equal(true);
  });

  it("conun-worker works for a requester that uses the SDK, on a network of conun dev", async () => {
    write("password", "correct horse battery staple");
    const secret = ["--password-file", "password", "--output", "json"];
    const wallet = JSON.parse(await command(`npx conun wallet new ${secret.join(" ")}`)) as { address: string };
    const worker = JSON.parse(await command(`npx conun-worker init ${secret.join(" ")}`)) as { operator: string };
    const funds = ["--fund", wallet.address, "--fund", worker.operator];
    await start("conun", "dev", "--port", "0", "--storage-port", "0", "--workers", "0", ...funds, ...secret).line();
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
    const dist = join(home, "git/node_modules/conun/dist");
    for (const folder of [dist, join(home, "git/node_modules/@conun")]) mkdirSync(folder, { recursive: true });
    symlinkSync(join(project, "node_modules"), join(dist, "node_modules"));
    writeEntryPoints(dist);
    // The link that npm makes for this dependency.
    symlinkSync(
      `../conun/${dependencies["@conun/sdk"].replace("file:", "")}`,
      join(home, "git/node_modules/@conun/sdk"),
    );
    for (const name of Object.keys(bin)) {
      expect(await command(`node ${dist}/${name}.mjs --help`, onOurNode())).to.include(`Usage: ${name} `);
    }
    const names = JSON.stringify([...EVERY_ENTRY.matchAll(/entry\d+ from "(.+)"/g)].map(([, name]) => name));
    const script = `for (const name of ${names}) import(name).then((all) => console.log(name, Object.keys(all).join(), Object.keys(require(name)).length));`;
    for (const file of ["entries.cjs", "../git/entries.cjs"]) write(file, script);
    const entries = async (file: string) => (await command(`node ${file}`)).split("\n").sort();
    expect(await entries("../git/entries.cjs")).to.deep.equal(await entries("entries.cjs"));
  });

  it("the SDK alone compiles with tsc's defaults: versions 5 and 6, import and require, each resolution", async () => {
    for (const file of ["every.mts", "every.cts"]) write(`../dapp/${file}`, EVERY_ENTRY);
    const compile = async (compiler: string, options: string): Promise<string> => {
      const args = [join(compiler, "bin/tsc"), "--noEmit", ...options.split(" "), "every.mts", "every.cts"];
      const { code, stdout } = await run(process.execPath, args, { cwd: join(home, "dapp") });
      return code === 0 ? "" : `${compiler} ${options}\n${stdout}`;
    };
    const [five, six] = [join(home, "dapp/node_modules/typescript5"), at("node_modules/typescript")];
    // Each takes long, so not every pair: the older version with the strictest resolution, the newer with the others.
    const problems = await Promise.all([
      compile(five, "--module node16"),
      compile(six, "--module nodenext"),
      compile(six, "--module preserve --moduleResolution bundler"),
    ]);
    expect(problems.join("")).to.equal("");
  });

  it("the SDK runs a storage service where its package is, and alone it brings no libp2p", async () => {
    write("service.mjs", SERVICE);
    expect(await command("node service.mjs", onOurNode())).to.equal("3\n");

    write("../dapp/service.mjs", SERVICE);
    const installed = (name: string): boolean => existsSync(join(home, "dapp/node_modules", name));
    expect(["@conun/sdk", "libp2p", "@helia/bitswap"].filter(installed)).to.deep.equal(["@conun/sdk"]);
    expect(await command("node ../dapp/service.mjs")).to.equal("Install @conun/storage-node beside @conun/sdk.\n");
  });

  it("a Hardhat project tests its own contract against the market, as docs/guides/solidity.md shows", async () => {
    write("hardhat.config.ts", HARDHAT_CONFIG);
    write("contracts/Renderer.sol", codeOf("solidity", "contract Renderer"));
    write("test/renderer.ts", codeOf("ts", "createTestMarket"));
    expect(await command("npx hardhat test", onOurNode())).to.match(/\b1 passing/);
  });
});
