import { spawn } from "node:child_process";
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect } from "chai";
import { at } from "../../scripts/lib/workspace.ts";
import { scriptOf } from "../lib/command.ts";
import { TEST_DEV } from "../lib/dev-network.ts";
import { preloads } from "../lib/preloads.ts";
import { type Program, start } from "../lib/process.ts";

/** `hardhat test`, without the loader by which it would transpile all of the SDK's sources: Node runs them as they are. */
const HARDHAT_TEST = `
const { main } = await import("${pathToFileURL(at("node_modules/hardhat/dist/src/internal/cli/main.js"))}");
await main(["test", "mocha", "test/prime-desk.ts"]);`;

/** Runs a program in a folder of its own, with the home of the network. */
function run(folder: string, name: string, command: readonly string[], options: { cwd?: string; env?: object } = {}) {
  const cwd = options.cwd ?? join(folder, name);
  mkdirSync(join(folder, name), { recursive: true });
  const { PATH, NODE_COMPILE_CACHE } = process.env;
  const env = { PATH, NODE_COMPILE_CACHE, HOME: folder, NO_COLOR: "1", ...preloads(), ...options.env };
  const child = spawn(command[0] ?? "", command.slice(1), { cwd, env, stdio: ["ignore", "pipe", "pipe"] });
  let said = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.on("data", (piece: Buffer) => {
      said += piece.toString();
    });
  }
  return new Promise<{ code: number | null; said: string }>((resolve, reject) => {
    child.once("error", reject);
    child.once("close", (code) => resolve({ code, said }));
  });
}

for (const commit of ["25cce15"]) {
  describe(`programs that were written against ${commit}`, function () {
    this.timeout(1_200_000);
    this.slow(60_000);
    const programs = at("test/released/programs", commit);
    const primes = at("examples/primes/primes.wasm");
    let home: string;
    let network: Program;
    let rpc: string;

    before(async () => {
      home = mkdtempSync(join(tmpdir(), "conun-programs-"));
      const args = [...TEST_DEV, "--output", "json"];
      network = start("cli/src/main.ts", args, { name: "dev", folder: home, env: preloads() });
      ({ rpc } = JSON.parse(await network.line()) as { rpc: string });
    });
    after(async () => {
      await network?.end("SIGINT");
      rmSync(home, { recursive: true, force: true });
    });

    it("a shell script around the commands", async () => {
      const env = { CONUN_NODE: process.execPath, CONUN_MAIN: scriptOf("cli/src/main.ts") };
      const { code, said } = await run(home, "script", ["sh", join(programs, "primes.sh"), primes], { env });
      expect(code, said).to.equal(0);
    });

    it("a dApp's TypeScript", async () => {
      const source = [process.execPath, "--conditions=conun-source", join(programs, "dapp.ts"), primes];
      const { code, said } = await run(home, "dapp", source);
      expect(code, said).to.equal(0);
    });

    it("a contract with its Hardhat test", async () => {
      // In the tree, where packages are found, but not where it stands: Hardhat writes into its project.
      mkdirSync(at("cache"), { recursive: true });
      const project = mkdtempSync(at("cache", "released-"));
      cpSync(join(programs, "contract"), project, { recursive: true });
      writeFileSync(join(project, "main.js"), HARDHAT_TEST);
      const command = [process.execPath, "--conditions=conun-source", "main.js"];
      const { code, said } = await run(home, "contract", command, {
        cwd: project,
        env: { RPC: rpc, PROGRAM: primes, HARDHAT_DISABLE_TELEMETRY_PROMPT: "true" },
      });
      rmSync(project, { recursive: true, force: true });
      expect(code, said).to.equal(0);
      expect(said).to.include("1 passing");
    });
  });
}
