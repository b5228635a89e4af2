// `--confidence` from the plan to the summary, on a simulated network.
import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { saveNetwork } from "@conun/sdk/node";
import { expect } from "chai";
import { Market, STAKE, whenEvents } from "../../test/lib/market.ts";
import { start } from "../../test/lib/process.ts";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { inputOf } from "../../test/lib/simulation/waiting-program.ts";
import type { WorkerProcess } from "../../test/lib/worker.ts";
import { jobCommands, PRIMES } from "./lib/job-commands.ts";

useSimulation();

const REACHED = "The checks rule out, with 90 % confidence, a worker that is wrong in 10 % or more of its results.";
const CHECKS = 22;

describe("a job with a confidence", function () {
  this.timeout(120_000);
  let market: Market;
  let ada: WorkerProcess;
  const path = (...parts) => join(market.folder, ...parts);
  const startIn = (data: string, argv) => {
    const env = { CONUN_CONFIG_DIR: path("config"), CONUN_DATA_DIR: path(data) };
    return start("cli/src/main.ts", argv, { name: "conun", folder: market.folder, env });
  };
  const commandIn =
    (data: string) =>
    async (...argv) => {
      const program = startIn(data, argv);
      return { code: Number(await program.ended), stdout: program.out, stderr: program.log };
    };
  const command = commandIn("data");
  const { json, lines } = jobCommands(command, path);
  const inputs = () => lines(...Array.from({ length: 120 }, (_, task) => `${100 + task}`));
  const map = async (...options: string[]) => ["job", "map", PRIMES, "--lines", await inputs(), "--yes", ...options];

  before(async () => {
    market = await Market.open({}, {}, { blockSeconds: 1 });
    [ada] = await market.staff({ name: "ada", proofs: STAKE });
    const { node, storage, deployment } = market;
    const network = { name: "local", rpc: [node.url], storage: [storage.url], deployment };
    for (const data of ["data", "other"]) await saveNetwork(network, { path: path(data, "local-network.json") });
  });
  after(async () => {
    await market?.stop();
    market?.remove();
  });

  it("is refused before payment where it cannot be honoured", async () => {
    await writeFile(path("long.toml"), `lines = "lines"\n[[step]]\nprogram = "${PRIMES}"\ncheckpoints = true`);
    for (const [argv, reason] of [
      [await map("--confidence", "99"), "a number from 0.5 to 0.999999"],
      [await map("--confidence", "0.9", "--check", "0"), "needs spot checks"],
      [await map("--confidence", "0.9", "--private", "--pool", "1"), "--confidence does not apply to private jobs"],
      [await map("--confidence", "0.9", "--segment-seconds", "5"), "combined with a confidence"],
      [["gateway", "--port", "0", "--confidence", "0.9", "--check", "0"], "needs spot checks"],
      [["pipeline", "run", path("long.toml"), "--yes", "--confidence", "0.9"], "combined with a confidence"],
    ]) {
      const { code, stderr } = await command(...argv);
      expect([code, stderr.includes(reason)], stderr).to.deep.equal([2, true]);
    }
    expect((await json("job", "list", "--all")).value.jobs).to.deep.equal([]);
  });

  it("is planned with its cost, and checked with it by a machine that has no record of the job", async () => {
    const { value, stderr } = await json(...(await map("--confidence", "0.9", "--no-wait", "--key", "sure")));
    expect(stderr).to.match(new RegExp(`checks .* recomputes ${CHECKS} or more results of each worker, at no cost`));
    const { stdout } = await commandIn("other")("job", "get", value.jobId, "--out", path("sure"));
    expect(stdout).to.match(new RegExp(`assurance +${REACHED} (No audit was drawn|Audits: 0 of \\d+ answered)`));
    const raised = await command(...(await map("--confidence", "0.99", "--no-wait", "--key", "sure")));
    expect(raised.stderr).to.match(/KEY_REUSED.*not posted with a confidence of 0.99/);
  });

  it("is 0.99 by default, and can be changed afterwards", async () => {
    const { value } = await json(...(await map("--out", path("plain"))));
    expect(value.assurance).to.include({ confidence: 0.99, isTargeted: true });
    expect(value.audits).to.include({ answered: 0 });
    const get = (...options) => json("job", "get", value.jobId, "--out", path("plain"), ...options);
    expect((await get("--confidence", "0.9")).value.assurance).to.include({ message: REACHED });
    expect((await get("--check", "0")).value.assurance).to.include({ errorRate: 1 });
  });

  it("is inherited by a retry", async () => {
    const failing = ["job", "map", PRIMES, "--lines", await lines("10", "x"), "--confidence", "0.9"];
    const { value } = await json(...failing, "--yes", "--no-wait");
    const again = ["--failed", "--allow-failures", "--yes", "--out", path("again")];
    const { stderr } = await command("job", "retry", value.jobId, ...again);
    const retry = /posting 1 of 2 tasks again[\s\S]*^job (0x\w+)/m.exec(stderr)?.[1];
    expect(retry, stderr).to.be.a("string");
    const { confidence } = await (await (await market.requester(1n)).attach(retry)).manifest();
    expect(confidence).to.equal(0.9);
  });

  it("is a key of a pipeline's step", async () => {
    await writeFile(
      path("steps.toml"),
      `lines = "${await inputs()}"\n[[step]]\nprogram = "${PRIMES}"\nconfidence = 0.9`,
    );
    const { code, stderr } = await command("pipeline", "run", path("steps.toml"), "--yes", "--out", path("steps"));
    expect(code, stderr).to.equal(0);
    expect(stderr).to.include(`recomputes ${CHECKS} or more`).and.include(`step 1: ${REACHED}`);
  });

  it("has a second owner repeat slow tasks, unless the checks are to be local", async () => {
    const [bob] = await market.staff({ name: "bob", proofs: STAKE });
    const slow = await lines(...Array.from({ length: 24 }, (_, task) => inputOf(`slow-${task}`, 1_000)));
    const command = ["job", "map", PRIMES, "--lines", slow, "--yes"];
    const { value, stderr } = await json(...command, "--out", path("audited"));
    const local = await json(...command, "--out", path("local"), "--confidence", "0.99");
    await bob.stop();
    expect(stderr).to.include("a second worker repeats every task");
    expect(value.assurance.message).to.equal("Every result was checked.");
    expect(value.checked.recomputed).to.be.below(12);
    expect(local.stderr).to.include("this machine recomputes every task");
    expect(local.value.checked.recomputed).to.equal(24);
  });

  describe("by default, beside a worker that forges a tenth of its results", () => {
    // The forger gets every task, and has too few of them for any to escape a check.
    const limits = Array.from({ length: 40 }, (_, task) => 2 + task);
    const isPrime = (n) => limits.every((divisor) => divisor >= n || n % divisor !== 0);
    const primes = limits.map((limit) => `${limits.filter((n) => n <= limit && isPrime(n)).length}\n`);
    const post = async (...options) =>
      json("job", "map", PRIMES, "--lines", await lines(...limits), "--yes", ...options);
    const files = (out) =>
      Promise.all(limits.map((_, task) => readFile(path(out, `${`${task}`.padStart(2, "0")}.out`), "utf8")));

    let mallory: WorkerProcess;
    before(async () => {
      await ada.stop();
      [mallory] = await market.staff({ name: "mallory", proofs: STAKE, fault: "forges-a-tenth" });
    });

    it("ends entirely right if it is fetched after its results are final", async () => {
      const { jobId } = (await post("--no-wait")).value;
      const job = await (await market.requester(1n)).attach(jobId);
      await whenEvents(job, "BatchSettled", Math.ceil(limits.length / job.spec.batchSize), market);
      const { stderr } = await json("job", "get", jobId, "--out", path("away"));
      expect(stderr).to.include("returned wrong results");
      expect(await files("away")).to.deep.equal(primes);
    });

    it("ends entirely right if its requester waits", async () => {
      const { stderr } = await post("--out", path("waiting"));
      expect(stderr).to.include("returned wrong results");
      // The forger never answers.
      expect(stderr.match(/^All results are checked\. .* does not answer loses at \d/gm), stderr).to.have.length(1);
      expect(await files("waiting")).to.deep.equal(primes);
    });

    it("tells a program that reads its stream when only a dispute is left", async () => {
      await mallory.stop();
      await market.staff({ name: "trudy", proofs: STAKE, fault: "forges-a-tenth" });
      const argv = ["job", "map", PRIMES, "--lines", await lines(...limits), "--yes", "--stream"];
      const program = startIn("data", argv);
      program.openInput();
      expect(await program.ended, program.log).to.equal(0);
      const events = program.out.trim().split("\n");
      const before = events.slice(0, events.findIndex((line) => line.includes('"disputing":true')) + 1);
      const results = before.map((line) => JSON.parse(line)).filter(({ event }) => event === "result");
      const printed = results.sort((a, b) => a.index - b.index).map(({ stdoutBase64 }) => atob(stdoutBase64));
      expect(printed).to.deep.equal(primes);
      expect(JSON.parse(events.at(-1)))
        .to.include({ event: "done" })
        .and.to.include.keys("final", "windowEnd");
    });
  });
});
