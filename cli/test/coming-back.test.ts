import { once } from "node:events";
import { mkdir, readdir, readFile, writeFile } from "node:fs/promises";
import { con, exitCode, jobIdOf } from "@conun/sdk";
import { Conun, developmentSigner } from "@conun/sdk/node";
import { expect } from "chai";
import { encryptKeystoreJsonSync } from "ethers";
import { until } from "../../test/lib/until.ts";
import { isMark } from "../src/commands/job/results/names.ts";
import { conun } from "./lib/cli.ts";
import { type DevNetwork, startDev } from "./lib/network.ts";

const PRIMES = new URL("../../examples/primes/primes.wasm", import.meta.url).pathname;
/** What no local worker takes: they offer 512 MiB. */
const UNTAKEN = { budget: con("1"), limits: { memoryBytes: 2 ** 31 } };

describe("leaving a job and coming back to it", function () {
  this.timeout(120_000);
  let network: DevNetwork;
  const path = (...parts: string[]) => network.path(...parts);
  const command = (...argv: string[]) =>
    conun([...argv, "--yes"], { CONUN_CONFIG_DIR: path("config"), CONUN_DATA_DIR: path("data") });
  const stateOf = async (id: string) =>
    new RegExp(`^${id.slice(0, 10)} +\\S+ +(.+?) +20\\d\\d-`, "m").exec((await command("job", "list")).stdout)?.[1];
  const connect = (account: number) => {
    process.env.CONUN_DATA_DIR = path("data");
    const connecting = Conun.connect({ network: "local", signer: developmentSigner(account) });
    return connecting.finally(() => delete process.env.CONUN_DATA_DIR);
  };

  before(async () => {
    network = await startDev(1);
  });
  after(() => network?.stop());

  it("the same `job run` resumes its job until that has delivered", async () => {
    await writeFile(path("limit"), "100");
    const run = async (...more) => {
      const { stdout, stderr } = await command("job", "run", PRIMES, "--input", path("limit"), ...more);
      return { stdout, id: /^job (0x\w+)/m.exec(stderr)[1] };
    };
    const untaken = ["--memory", "2048", "--timeout", "1"];
    const { id } = await run(...untaken);
    expect((await run(...untaken)).id).to.equal(id);
    await command("job", "cancel", id);
    const delivered = await run();
    expect(delivered.stdout).to.equal("25\n");
    expect((await run()).id).to.not.equal(delivered.id);
  });

  it("who goes when it is offered reads no error, and gets the table that it hears of", async () => {
    await writeFile(path("limits.csv"), "limit\n10\n1000\n");
    const map = [
      "job",
      "map",
      PRIMES,
      path("limits.csv"),
      "--window",
      "3600",
      "--yes",
      "--out",
      path("counts"),
      "--verbose",
      "--final",
    ];
    const child = network.start("src/main.ts", map);
    const ended = once(child, "close");
    let said = "";
    child.stderr?.on("data", (piece) => {
      said += piece;
    });
    await until("one can go", () => said.includes("you can exit"), { seconds: 90, context: () => said });
    child.kill("SIGINT");
    expect((await ended)[0], "0 would say that they are final").to.equal(exitCode.detached);
    expect(said).to.match(
      /\nfinal +60 min after [\s\S]*\nGoodbye\. Your results are in .*counts, and become final by /,
    );
    expect(said).not.to.match(/error|what to do/);
    expect(said, "one time").to.contain(
      `final by ${/settles automatically by (.+); you can/.exec(said)?.[1]} automatically`,
    );

    const [, id = ""] = /in one table: .*job get (\w+) --out \S+counts --join results\.csv/.exec(said) ?? [];
    expect(await stateOf(id), said).to.equal("not final");
    const join = (name: string) => command("job", "get", id, "--out", path("counts"), "--join", path(name));
    const joined = await join("results.csv");
    expect(joined.code, joined.stderr).to.equal(exitCode.ok);
    expect(await readFile(path("results.csv"), "utf8")).to.equal("\uFEFFlimit,result,status\n10,4,ok\n1000,168,ok\n");
    expect((await join("limits.csv")).stderr).to.contain("OUTPUT_EXISTS");
    await writeFile(path("limits.csv"), "limit\n11\n10000\n");
    expect((await join("other.csv")).stderr).to.contain("they have changed since");
  });

  for (const [where, isTerminal] of [
    ["on a terminal", true],
    ["with redirected output", false],
  ] as const) {
    it(`${where} the command returns once the results are checked, with a summary`, async () => {
      await writeFile(path("few"), Array.from({ length: 12 }, (_, task) => 1000 + task).join("\n"));
      const map = ["job", "map", PRIMES, "--lines", path("few"), "--window", "3600", "--yes", "--out", path(where)];
      const terminals = [process.stdout, process.stderr].map((stream) => [stream, stream.isTTY]);
      for (const [stream] of terminals) stream.isTTY = isTerminal;
      const { code, stdout, stderr } = await command(...map, "--check", "1").finally(() => {
        for (const [stream, isTTY] of terminals) stream.isTTY = isTTY;
      });
      expect(code, stderr).to.equal(0);
      const advice = /settles automatically by .*\. The NOT-FINAL marker stays until you run `(.+)`/.exec(stderr)?.[1];
      expect(advice, stderr).to.match(/conun job get 0x\w+ --final --out /);
      const marker = (await readdir(path(where))).find(isMark) ?? expect.fail("no marker");
      expect(await readFile(path(where, marker), "utf8"))
        .to.include("marker stays until you run")
        .and.include(advice);
      expect(stdout).to.match(
        /^12 tasks in .* on 1 worker.*\nresults +12 of 12 in .*\nguarantee +fraud proofs; public\nchecked .*\nassurance +Every result was checked\. .*\ncost +about .*\nfinal by/,
      );
    });
  }

  it("the JSON of `job run` says that its result is not final yet, and until when", async () => {
    await writeFile(path("open"), "1000");
    const run = ["job", "run", PRIMES, "--input", path("open"), "--window", "3600", "--output", "json"];
    const { code, stdout, stderr } = await command(...run);
    expect(code, stderr).to.equal(exitCode.ok);
    const result = JSON.parse(stdout);
    expect(result).to.include({ ok: true, final: false }).and.not.to.have.property("refunded");
    expect(result.windowEnd).to.be.above(Date.now() / 1000 + 1800);
  });

  it("`job get` adds the rest of the agreed budget to a job that was left on its starter budget", async () => {
    await using own = await connect(0);
    const { spec, hint, cost } = await own.prepare(PRIMES, ["10", "20"], { batchSize: 1, budget: con("1") });
    // The second task cannot start on what the first one leaves.
    const job = await own.submit({ spec: { ...spec, budget: cost.worstCase }, hint });
    await mkdir(path("data", "jobs"), { recursive: true });
    const record = JSON.stringify({ version: 1, budget: String(spec.budget) });
    await writeFile(path("data", "jobs", `${job.id}.record.json`), record);
    const { code, stderr } = await command("job", "get", job.id, "--out", path("topped-up"));
    expect(code, stderr).to.equal(exitCode.ok);
    expect(await readFile(path("topped-up", "1.out"), "utf8")).to.equal("8\n");
    expect((await job.state()).funded).to.equal(spec.budget);
  });

  it("the beginning of an id will do, and the list tells a cancelled job from one that waits", async () => {
    await using own = await connect(0);
    const { id } = await own.map(PRIMES, ["10"], UNTAKEN);
    const short = id.slice(0, 10);
    expect(await stateOf(id)).to.equal("waiting");
    for (const argv of [
      ["job", "describe", short],
      ["job", "describe", short.slice(2).toUpperCase()],
      ["audit-job", short],
      ["job", "cancel", short],
    ]) {
      const { stdout, stderr } = await command(...argv, "--output", "json");
      expect(stdout, stderr).to.contain(`"jobId":"${id}"`);
    }
    expect(await stateOf(id)).to.equal("closed");
    expect((await command("job", "explain", short, "0")).code).to.equal(exitCode.ok);
    expect((await command("dispute", "list", "--job", short)).stdout).to.equal("no disputes\n");
    expect((await command("job", "describe", "primes")).stderr).to.match(/ARGUMENT_INVALID[\s\S]*job list/);
    expect((await command("job", "describe", "0".repeat(40))).stderr).to.match(/JOB_UNKNOWN: No job .* begins with/);
  });

  it("of jobs that begin alike our own is meant, and several of ours are named", async () => {
    await using own = await connect(0);
    await using stranger = await connect(5);
    await command("wallet", "fund", String(stranger.address));
    const { chainId, deployment } = own.client;
    const taken = new Set<string>();
    for await (const { jobId } of own.jobs()) taken.add(jobId.slice(0, 3));
    const beginnings = [..."0123456789abcdef"].map((digit) => `0x${digit}`);
    const beginning = beginnings.find((one) => !taken.has(one)) ?? expect.fail("Every first digit is taken.");
    const post = async (who: Conun) => {
      const { spec, hint } = await who.prepare(PRIMES, ["10"], UNTAKEN);
      for (let budget = spec.budget; ; budget++) {
        const id = jobIdOf({ chainId, market: deployment.market, spec: { ...spec, budget } });
        if (id.startsWith(beginning)) return (await who.submit({ spec: { ...spec, budget }, hint })).id;
      }
    };
    const meant = () => command("job", "describe", beginning);
    const theirs = await post(stranger);
    expect((await meant()).stdout).to.contain(theirs);
    const first = await post(own);
    expect((await meant()).stdout).to.contain(first);
    const second = await post(own);
    const { code, stderr } = await meant();
    expect(stderr).to.contain("JOB_AMBIGUOUS: 2 jobs").and.contain(`${first}, ${second}`);
    expect(code).to.equal(exitCode.usage);
  });

  it("job get needs the wallet's password only for our own job", async () => {
    const { address, privateKey } = developmentSigner(6);
    const keystore = encryptKeystoreJsonSync({ address, privateKey }, "secret", { scrypt: { N: 2 } });
    await writeFile(path("wallet.json"), keystore, { mode: 0o600 });
    await writeFile(path("password"), "secret", { mode: 0o600 });
    const get = (id, ...more) => command("job", "get", id, "--out", path(id), "--wallet", path("wallet.json"), ...more);
    await command("wallet", "fund", address);
    await using other = await connect(0);
    await using own = await connect(6);
    const [foreign, ours] = [await other.map(PRIMES, ["10"]), await own.map(PRIMES, ["100"])];
    const unfinished = await get((await other.map(PRIMES, ["11"], UNTAKEN)).id, "--timeout", "1");
    expect(unfinished.stderr).to.match(/the wallet stays locked[\s\S]*TIMED_OUT/);

    await foreign.settle();
    const finished = await get(foreign.id);
    expect(finished.code, finished.stderr).to.equal(exitCode.ok);
    expect(finished.stderr).not.to.contain("wallet");
    expect(await readFile(path(foreign.id, "0.out"), "utf8")).to.equal("4\n");

    expect((await get(ours.id)).stderr).to.contain("PASSWORD_MISSING");
    expect((await get(ours.id, "--final", "--password-file", path("password"))).stdout).to.contain("refunded");
  });

  it("`status` says why a job waits, and a retry is listed under its job but a stranger's is not", async () => {
    await using own = await connect(1);
    await using stranger = await connect(2);
    const job = await own.map(PRIMES, ["10"], UNTAKEN);
    const id = job.id.slice(0, 10);
    const reason = /0x\w{8}: too little memory \(2048 MiB of 512 MiB\)/;
    // Jobs of earlier tests wait for the same reason, and the worker reports on this one a moment later.
    const ownReason = new RegExp(`${id} .*\n.*${reason.source}`);
    await until("the reason", async () => ownReason.test((await command("status")).stdout));
    expect((await command("job", "explain", id, "0", "--replay")).stdout)
      .to.match(reason)
      .and.match(/published result +there is none/);
    await job.cancel();
    expect((await command("job", "explain", id, "0")).stdout)
      .to.match(/stage +stopped/)
      .and.not.contain("waiting");

    const retryOf = await job.state();
    const jobs = [];
    for (const by of [own, stranger])
      for (const more of [{}, { key: "keyed", confidence: 0.9 }])
        jobs.push(await by.map(PRIMES, ["10"], { ...UNTAKEN, retryOf, ...more }));
    const { queue } = JSON.parse((await command("status", "--output", "json")).stdout);
    const familiesOf = ({ address }) =>
      queue
        .find(({ user }) => user === address)
        .jobs.map((one) => [one.jobId, ...one.children.map(({ role }) => role)]);
    expect(familiesOf(own)).to.eql([[job.id, "retry", "retry"]]);
    expect(familiesOf(stranger)).to.eql([[jobs[2].id], [jobs[3].id]]);
    const [first, second] = jobs.map((one) => one.id.slice(0, 10));
    expect((await command("job", "list", "--all")).stdout).to.match(
      new RegExp(`^${id} +primes.*\n(  .*\n)+  by .*\n  ${first} +retry .*\n  ${second} +retry `, "m"),
    );
    expect((await command("job", "describe", id)).stdout).to.match(
      new RegExp(`1 stopped without a result\n.*\nretry +${first}, 1 task\nretry +${second}, 1 task\n$`),
    );
    const nested = await own.map(PRIMES, ["10"], { ...UNTAKEN, retryOf: await jobs[0].state(), key: "nested" });
    expect((await command("job", "describe", first)).stdout).to.match(new RegExp(`retry +${nested.id.slice(0, 10)}`));
    for (const one of [...jobs, nested]) await one.cancel();
  });
});
