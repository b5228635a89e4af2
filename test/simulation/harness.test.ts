import { mkdtempSync, rmSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import { expect } from "chai";
import { isLocked, lockOperator } from "../../worker-node/src/store/lock.ts";
import { startAnvil } from "../lib/anvil.ts";
import { Machine } from "../lib/simulation/machine.ts";
import { useSimulation } from "../lib/simulation/mocha.ts";
import { SimulatedProcess } from "../lib/simulation/process.ts";

const OPERATOR = `0x${"11".repeat(20)}`;
const forEver = () => new Promise(() => undefined);

useSimulation();

describe("the simulation", () => {
  let folder: string;
  const start = (main, env = {}) =>
    new SimulatedProcess(main, { name: "one", folder, env, spawn: new Machine().spawn });

  before(() => {
    folder = mkdtempSync(join(tmpdir(), "conun-harness-"));
  });
  after(() => rmSync(folder, { recursive: true }));

  it("holds the clock during file, compression and cryptographic work", async () => {
    await sleep(0);
    const began = Date.now();
    for (let turn = 0; turn < 20; turn++) {
      await crypto.subtle.digest("SHA-256", await promisify(gzip)(await readFile(import.meta.filename)));
    }
    expect(Date.now()).to.equal(began);
  });

  it("gives each process its own variables, output and exit code", async () => {
    const greet = async () => {
      await sleep(100);
      process.stdout.write(`${process.env.NAME}\n`);
      return process.env.NAME.length;
    };
    const both = ["ada", "grace"].map((NAME) => start(greet, { NAME }));
    expect(await Promise.all(both.map(({ ended }) => ended))).to.deep.equal([3, 5]);
    expect(both.map(({ out }) => out)).to.deep.equal(["ada\n", "grace\n"]);
  });

  it("runs no clean-up of a killed process, but frees its port and its locks", async () => {
    let isCleanedUp = false;
    const victim = start(async () => {
      lockOperator(folder, OPERATOR);
      const server = createServer((_, response) => response.end("alive")).listen(0, "127.0.0.1");
      server.once("listening", () => process.stdout.write(`http://127.0.0.1:${server.address().port}\n`));
      await sleep(5_000).finally(() => {
        isCleanedUp = true;
      });
    });
    const url = await victim.line();
    const answer = () => fetch(url).then((response) => response.text(), String);
    expect([await answer(), isLocked(folder, OPERATOR)]).to.deep.equal(["alive", true]);
    expect(await victim.end("SIGKILL")).to.equal("SIGKILL");
    await sleep(10_000);
    expect([await answer(), isLocked(folder, OPERATOR), isCleanedUp]).to.deep.equal([
      "TypeError: fetch failed",
      false,
      false,
    ]);
  });

  it("postpones the timers and signals of a suspended process", async () => {
    const heard = [];
    const sleeper = start(() => {
      process.on("SIGUSR2", (name) => heard.push(name));
      setTimeout(() => heard.push("timer"), 1_000);
      return forEver();
    });
    for (const name of ["SIGSTOP", "SIGUSR2"]) sleeper.signal(name);
    await sleep(5_000);
    expect(heard).to.deep.equal([]);
    sleeper.signal("SIGCONT");
    expect(heard).to.deep.equal(["SIGUSR2", "timer"]);
  });

  it("ends only the process that has an uncaught error", async () => {
    const failures = [
      () => setTimeout(() => JSON.parse("{"), 10),
      () => setImmediate(() => JSON.parse("{")),
      () => void sleep(10).then(() => JSON.parse("{")),
    ];
    for (const fail of failures) {
      const failing = start(() => forEver(fail()));
      expect(await failing.ended).to.equal(1);
      expect(failing.log).to.match(/^Uncaught SyntaxError/);
    }
  });

  it("dates blocks by its clock, also after the chain's time is advanced and the chain restarts", async () => {
    const chain = await startAnvil("--block-time", "1");
    const ahead = async () => {
      await sleep(30_000);
      const { timestamp } = await chain.request("eth_getBlockByNumber", "latest", false);
      return Number(timestamp) - Math.floor(Date.now() / 1000);
    };
    try {
      expect(await ahead()).to.equal(0);
      await chain.request("evm_increaseTime", 600);
      expect(await ahead()).to.equal(600);
      await chain.restart();
      expect(await ahead()).to.equal(600);
    } finally {
      await chain.stop();
    }
  });
});
