// The options and failures of the job commands. local.test.ts runs their main uses with real processes.
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { con, formatCon } from "@conun/sdk";
import { saveNetwork } from "@conun/sdk/node";
import { expect } from "chai";
import { Market, STAKE } from "../../test/lib/market.ts";
import { start as startProgram } from "../../test/lib/process.ts";
import { picky } from "../../test/lib/programs.ts";
import { useSimulation } from "../../test/lib/simulation/mocha.ts";
import { until } from "../../test/lib/until.ts";
import { jobCommands, NOBODY_TAKES, PRIMES } from "./lib/job-commands.ts";

useSimulation();

describe("the options of job commands", function () {
  this.timeout(120_000);
  let market: Market;
  const path = (...parts) => join(market.folder, ...parts);
  const start = (...argv) => {
    const env = { CONUN_CONFIG_DIR: path("config"), CONUN_DATA_DIR: path("data") };
    return startProgram("cli/src/main.ts", argv, { name: "conun", folder: market.folder, env });
  };
  const command = async (...argv) => {
    const program = start(...argv);
    return { code: Number(await program.ended), stdout: program.out, stderr: program.log };
  };
  const { json, lines, map } = jobCommands(command, path);

  before(async () => {
    market = await Market.open({}, {}, { blockSeconds: 1 });
    await market.staff({ name: "ada", proofs: STAKE }, { name: "bob", proofs: STAKE });
    const { node, storage, deployment } = market;
    const network = { name: "local", rpc: [node.url], storage: [storage.url], deployment };
    await saveNetwork(network, { path: path("data", "local-network.json") });
  });
  after(async () => {
    await market?.stop();
    market?.remove();
  });

  it("a folder that cannot take the results: exit 2, and nothing is posted", async () => {
    const jobs = async () => ((await json("job", "list", "--all")).value.jobs as unknown[]).length;
    const before = await jobs();
    await writeFile(path("file"), "");
    await mkdir(path("full"));
    await writeFile(path("full", "0.out"), "something else");
    for (const [out, message] of [
      ["file", /USAGE.*cannot be written/],
      ["full", /OUTPUT_EXISTS/],
    ] as const) {
      const ended = await command("job", "map", PRIMES, "--lines", await lines("10"), "--yes", "--out", path(out));
      expect(ended.stderr).to.match(message);
      expect(ended.code).to.equal(2);
    }
    expect(await jobs()).to.equal(before);
  });

  it("a program that fails on its first input here: said by --dry-run, asked about, and warned of with --yes", async () => {
    await writeFile(path("picky.wasm"), picky);
    const run = async (...options: string[]) =>
      command("job", "map", path("picky.wasm"), "--lines", await lines("x", "1"), "--no-wait", ...options);
    const dry = await run("--dry-run");
    expect(dry.stdout).to.match(/the first task ended with exit code 3 locally[\s\S]*no x, please/);
    const asked = await run();
    expect(asked.stderr).to.match(/CONFIRMATION_MISSING: Not confirmed: Post this job anyway/);
    const yes = /the first task ended with exit code 3 locally[\s\S]*warning: posting anyway[\s\S]*job 0x/;
    expect((await run("--yes")).stderr).to.match(yes);
    const paid = await run("--yes", "--budget", "1");
    expect(paid.stderr).to.match(/warning: the first task ended with exit code 3 locally[\s\S]*job 0x/);
  });

  it("map posts a task again that ran out of steps, without a question, and get finds its result", async () => {
    const inputs = await lines(...Array.from({ length: 11 }, (_, task) => (task === 9 ? "2000000" : "0000010")));
    const { code, value, stderr } = await json(
      "job",
      "map",
      PRIMES,
      "--lines",
      inputs,
      "--yes",
      "--final",
      "--out",
      path("cut"),
    );
    expect(code, stderr).to.equal(0);
    expect(value).to.include({ ok: true, written: 11, final: true, windowEnd: null });
    const [, second = ""] = /1 task ran out of steps: reposted with .* as job (0x\w+)/.exec(stderr) ?? [];
    const spentBy = async (id: string) => BigInt((await json("job", "describe", id)).value.spent as string);
    expect(BigInt(value.spent as string)).to.equal((await spentBy(value.jobId)) + (await spentBy(second)));
    expect(stderr).not.to.include("replaced");
    expect((await command("job", "get", value.jobId, "--out", path("cut-again"))).code).to.equal(0);
    for (const out of ["cut", "cut-again"]) expect(await readFile(path(out, "09.out"), "utf8")).to.equal("148933\n");
  });

  it("a program that fails on every input here is not posted by --yes, unless that is allowed", async () => {
    await writeFile(path("picky.wasm"), picky);
    const argv = ["job", "map", path("picky.wasm"), "--lines", await lines("x", "x"), "--no-wait", "--yes"];
    for (const given of [["--budget", "1"], []]) {
      const { code, stderr } = await command(...argv, ...given);
      expect(stderr).to.match(
        /PROGRAM_FAILED: Nothing was posted: every task[\s\S]*no x, please[\s\S]*--allow-failures/,
      );
      expect(code).to.equal(1);
    }
    expect((await command(...argv, "--allow-failures")).stdout).to.match(/^posted 0x/);
  });

  it("a program with which no task can succeed is refused, also with --yes", async () => {
    const lines = { "socket.js": 'require("node:net")', "broken.js": "let = = 1" };
    for (const [name, text] of Object.entries(lines)) {
      await writeFile(path(name), text);
      for (const given of [["--budget", "1"], []]) {
        const { code, stderr } = await command("job", "run", path(name), "--yes", ...given);
        expect(code, stderr).to.equal(1);
        expect(stderr).to.match(/PROGRAM_FAILED: Nothing was posted: no task can succeed/);
        expect(stderr).to.match(
          name === "socket.js" ? /Programs have no network/ : /broken\.js:1[\s\S]*Fix the error that the script/,
        );
      }
    }
  });

  it("by votes, where they are asked for, workers have to agree", async () => {
    // Three are asked, and two work here: the third one is waited for.
    const { value } = await map("--votes", "--out", path("voted"));
    expect(value).to.include({ ok: true, written: 2, missing: 0 });
    const text = (await command("job", "describe", value.jobId)).stdout;
    expect(text).to.match(/verified by +2 equal results of 3 workers/);
    expect((await command("dispute", "list", "--job", value.jobId)).stdout).to.match(/no disputes: .*quorum job/);
  });

  it("prepaid: a balance in the market pays for jobs, and has back what is left", async () => {
    const { value: dry } = await json("prepaid", "deposit", "7", "--dry-run");
    expect(dry).to.deep.include({ ok: true, dryRun: true, prepaid: con("7").toString() });
    const asked = await command("prepaid", "deposit", "7");
    expect(asked.stderr).to.match(/CONFIRMATION_MISSING/);
    expect((await json("prepaid", "show")).value).to.include({ prepaid: "0" });
    const { value: deposited } = await json("prepaid", "deposit", "7", "--yes");
    expect(deposited).to.include({ ok: true, amount: con("7").toString(), prepaid: con("7").toString() });
    const poor = await command(
      "job",
      "map",
      PRIMES,
      "--lines",
      await lines("10"),
      "--budget",
      "8",
      "--prepaid",
      "--yes",
    );
    expect(poor.stderr).to.match(/PREPAID_TOO_LOW: 0x[0-9a-fA-F]{40} has 7 CON prepaid, 8 CON are needed/);
    expect(poor.code).to.equal(4);
    const { value } = await map("--budget", "5", "--prepaid", "--final", "--out", path("prepaid"));
    const left = con("7") - BigInt(value.spent as string);
    expect((await command("prepaid", "show")).stdout).to.match(/prepaid +6\.9/);
    const tooMuch = await command("prepaid", "withdraw", "7", "--yes");
    expect(tooMuch.stderr).to.match(/PREPAID_TOO_LOW/);
    expect((await json("prepaid", "withdraw", "6", "--yes")).value).to.include({ prepaid: String(left - con("6")) });
  });

  it("get --revealed writes results while they can be challenged, and get keeps them apart from later ones", async () => {
    const { value: posted } = await map("--window", "3600", "--batch-size", "1", "--no-wait");
    const get = ["job", "get", posted.jobId, "--out", path("soon")];
    const { code, value, stderr } = await json(...get, "--revealed");
    expect(code, stderr).to.equal(0);
    expect(value).to.include({ ok: true, written: 2, missing: 0 }).and.not.to.have.property("spent");
    expect(value.windowEnd).to.be.greaterThan(Date.now() / 1000 + 1800);
    expect(await readFile(path("soon", "1.out"), "utf8")).to.equal("168\n");
    const text = (await command(...get, "--revealed")).stdout;
    expect(text).to.match(/challengeable until +20\d\d-.*\n.*check the results.* audit-job 0x/);

    const waiting = await command(...get, "--final", "--timeout", "1");
    expect(waiting.code).to.equal(5);
    const early = await json(...get);
    expect(early.stderr).to.match(
      /All 2 results have arrived and passed .* marker stays until you run .* --final --out /,
    );
    expect(early.value).to.include({ ok: true, written: 2, final: false, windowEnd: value.windowEnd });

    await writeFile(path("soon", "1.out"), "what was refuted since");
    const replaced = await command(...get, "--revealed");
    expect(replaced.code).to.equal(2);
    expect(replaced.stderr).to.match(/OUTPUT_EXISTS: .*1\.out already exists[\s\S]*has been replaced/);
    expect(await readFile(path("soon", "1.out"), "utf8")).to.equal("what was refuted since");
  });

  it("estimate and --dry-run post nothing; without --yes and a terminal nothing is spent", async () => {
    const jobs = async () => ((await json("job", "list", "--all")).value.jobs as unknown[]).length;
    const before = await jobs();
    const inputs = await lines("10");
    const estimated = await json("job", "estimate", PRIMES, "--lines", inputs);
    expect(estimated.value).to.include({ ok: true, tasks: 1 });
    expect(estimated.value.prices).to.include({ hours: 24, source: "chain" });
    const dry = await json("job", "map", PRIMES, "--lines", inputs, "--dry-run");
    expect(dry.value).to.include({ ok: true, dryRun: true, budget: estimated.value.suggestedBudget });
    const asked = await command("job", "map", PRIMES, "--lines", inputs);
    expect(asked.stderr).to.match(/CONFIRMATION_MISSING/);
    expect(asked.code).to.equal(2);
    expect(await jobs()).to.equal(before);
  });

  it("whoever asks for more than workers take by default hears it before anything is paid, and what to change", async () => {
    const options = ["job", "map", PRIMES, "--lines", await lines("10"), "--window", String(667 * 3600)];
    const told =
      /will skip this job: its challenge window is too long \(667\.0 h of 336\.0 h\); lower --batch-size or --steps/;
    const [, , ...same] = options;
    expect((await command("job", "estimate", ...same)).stdout).to.match(told);
    expect((await command(...options, "--dry-run")).stdout).to.match(told);
    const asked = await command(...options);
    expect(asked.stderr)
      .to.match(told)
      .and.to.match(/CONFIRMATION_MISSING: Not confirmed: Post this job anyway/);
    const paid = await command(...options, "--yes", "--budget", "1", "--no-wait");
    expect(paid.stderr).to.match(new RegExp(`warning: .*${told.source}[^]*job 0x`));
    expect((await command("job", "estimate", PRIMES, "--lines", path("lines"))).stdout).not.to.include("skip this job");
  });

  it("the same key never posts twice, and refuses other work", async () => {
    const first = await map("--key", "once", "--out", path("once"));
    const second = await map("--key", "once", "--out", path("once"));
    expect(second.value.jobId).to.equal(first.value.jobId);
    const other = await command("job", "map", PRIMES, "--lines", await lines("11"), "--key", "once", "--yes");
    expect(other.stderr).to.match(/KEY_REUSED/);
    expect(other.code).to.equal(2);
  });

  it("a program that fails: its output is written, exit 1", async () => {
    const { code, value, stderr } = await json(
      "job",
      "map",
      PRIMES,
      "--lines",
      await lines("10", "word"),
      "--yes",
      "--out",
      path("bad"),
    );
    expect(value).to.include({ ok: false, written: 2, missing: 0 });
    expect(stderr).to.match(/TASKS_FAILED/);
    expect(code).to.equal(1);
  });

  it("nobody takes it: exit 3, and the budget is back", async () => {
    const { code, value, stderr } = await map(
      ...NOBODY_TAKES,
      "--match-timeout",
      "12",
      "--budget",
      "1",
      "--out",
      path("none"),
    );
    expect(value).to.include({ ok: false, written: 0, missing: 2, spent: "0", refunded: con("1").toString() });
    expect(stderr).to.match(/NO_MATCH/);
    expect(stderr).to.match(/warning: the match timeout is too short for any worker: 12 s/);
    expect(code).to.equal(3);
    const explained = await json("job", "explain", value.jobId, "0");
    expect(explained.value).to.include({ stage: "waiting" });
    expect(explained.value.waitsFor).to.match(/^Nothing: /);
    expect((await command("job", "explain", value.jobId, "0")).stdout).to.match(/because +the job was closed before/);
    expect(String(explained.value.obstacles)).to.match(/too much memory.*too short for any worker/s);
  });

  it("a price that others do not work for is named where a task waits", async () => {
    const { value } = await map(...NOBODY_TAKES, "--step-price", "0.0000001", "--budget", "1", "--no-wait");
    const { stdout } = await command("job", "explain", value.jobId, "0");
    expect(stdout).to.match(/waiting for +A worker to claim it[\s\S]*too much memory[\s\S]*raise --step-price/);
    await json("job", "cancel", value.jobId, "--yes");
  });

  it("a budget beyond the balance, however large: exit 4, and nothing is posted", async () => {
    const inputs = await lines("10");
    for (const budget of ["10000000000", "1000000000000000000000000"]) {
      for (const how of ["--yes", "--dry-run"]) {
        const ended = await command("job", "map", PRIMES, "--lines", inputs, "--budget", budget, how);
        expect(ended.stderr).to.match(/BALANCE_TOO_LOW: 0x[0-9a-fA-F]{40} holds/);
        expect(ended.code).to.equal(4);
      }
    }
  });

  it("a budget for one batch at a time: says why the next one waits, and gets all results", async () => {
    const inputs = ["--lines", await lines("10", "1000")];
    const chosen = ["--batch-size", "1", "--steps", "10000000"];
    const { value } = await json("job", "estimate", PRIMES, ...inputs, ...chosen);
    const budget = formatCon((BigInt(String(value.worstCase)) * 3n) / 2n);
    const out = ["--out", path("by-one")];
    const ended = await json("job", "map", PRIMES, ...inputs, ...chosen, "--budget", budget, "--yes", ...out);
    expect(ended.stderr).to.match(
      /Some tasks are waiting: the budget is reserved .*\(0\.\d+ CON is free.*larger --budget/,
    );
    expect(ended.value).to.include({ ok: true, written: 2 });
  });

  it("a budget that does not reach to the last batch: warned of before, and named once it is used up", async () => {
    const job = [PRIMES, "--lines", await lines("10", "1000"), "--batch-size", "1", "--steps", "10000000"];
    const { value } = await json("job", "estimate", ...job);
    const budget = ["--budget", formatCon(BigInt(String(value.worstCase)))];
    const child = start("job", "map", ...job, ...budget, "--yes", "--out", path("used-up"));
    const cancel = await until("it says so", () => /used up .* job cancel (0x\w+)/.exec(child.log)?.[1], {
      seconds: 90,
      context: () => child.log,
    });
    expect(child.log).to.match(/warning: the budget will run out before the last batch: .*give at least 0\.\d+ CON/);
    let explained = "";
    for (const task of ["0", "1"]) explained += (await command("job", "explain", cancel, task)).stdout;
    const [reason] = /the budget is used up \(.*?\)/.exec(child.log);
    expect(explained.split(reason)).to.have.length(2);
    expect((await command("status")).stdout).to.include(reason);
    await json("job", "cancel", cancel, "--yes");
    await child.ended;
    expect(child.log).to.include("1 of 2 tasks");
  });
});
