import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { promisify } from "node:util";
import { expect } from "chai";
import { anvilProgram } from "../../cli/src/installed.ts";
import { TEST_DEV } from "../../test/lib/dev-network.ts";
import { at } from "../lib/workspace.ts";
import { prepareApp } from "../prepare.ts";
import { bundle } from "../release/bundle.ts";
import { HOST, makeExecutable } from "../release/executable.ts";

const PRIMES = at("examples", "primes", "primes.wasm");

describe("the single executable", function () {
  this.timeout(1_800_000);
  const folder = mkdtempSync(join(tmpdir(), "conun-executable-"));
  const path = (...parts: string[]): string => join(folder, ...parts);
  /** Nothing but a home: neither Node nor any other program is found. */
  const options = { cwd: folder, env: { HOME: folder, PATH: "/nowhere" } };
  const running: ChildProcess[] = [];

  /** Runs a command and returns the object that it prints. */
  const json = async (command: "conun" | "conun-worker", ...args: string[]): Promise<Record<string, unknown>> => {
    const { stdout } = await promisify(execFile)(path(command), [...args, "--output", "json"], options);
    return JSON.parse(stdout);
  };
  /** Starts a command that runs until it is told to end, and waits until it says that it is ready. */
  const start = async (command: "conun" | "conun-worker", ...args: string[]): Promise<void> => {
    const child = spawn(path(command), [...args, "--output", "json"], {
      ...options,
      stdio: ["ignore", "pipe", "pipe"],
    });
    running.push(child);
    let said = "";
    child.stderr.on("data", (chunk: Buffer) => {
      said = (said + chunk.toString()).slice(-2000);
    });
    const line = await Promise.race([
      once(createInterface({ input: child.stdout }), "line"),
      once(child, "exit").then(([code]) => {
        throw new Error(`${command} ended with ${code}: ${said}`);
      }),
    ]);
    expect(JSON.parse(line[0])).to.be.an("object");
  };

  before(async function () {
    // Elsewhere it needs a signature, or other names.
    if (process.platform !== "linux") this.skip();
    await prepareApp();
    const { file } = await bundle(path("conun.js"));
    await makeExecutable(path("conun"), HOST, { script: file, node: process.execPath, anvil: anvilProgram() });
    symlinkSync("conun", path("conun-worker"));
    rmSync(file);
    writeFileSync(path("password"), "a password\n", { mode: 0o600 });
  });

  after(async () => {
    for (const child of running.reverse()) {
      if (child.exitCode === null && child.kill("SIGTERM")) await once(child, "exit");
    }
    rmSync(folder, { recursive: true, force: true });
    expect(running.map(({ exitCode }) => exitCode)).to.deep.equal([0, 0]);
  });

  it("is a network, a worker and a requester, without anything installed", async () => {
    const password = ["--password-file", "password"];
    const owner = await json("conun", "wallet", "new", ...password);
    const { operator } = await json("conun-worker", "init", ...password);
    const funds = [owner.address, operator].flatMap((address) => ["--fund", String(address)]);
    await start("conun", ...TEST_DEV, "--workers", "0", ...funds);
    await json("conun-worker", "stake", "setup", "1000", "--yes", ...password, "--wallet-password-file", "password");
    await start("conun-worker", "start", ...password);
    writeFileSync(path("lines"), "10\n1000000\n");
    await json("conun", "job", "map", PRIMES, "--lines", "lines", "--out", "results", "--yes");
    const results = ["0", "1"].map((name) => readFileSync(path("results", `${name}.out`), "utf8").trim());
    expect(results).to.deep.equal(["4", "78498"]);
  });
});
