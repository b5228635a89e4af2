import { once } from "node:events";
import { existsSync } from "node:fs";
import { appendFile, mkdir, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { expect } from "chai";
import { dice, picky } from "../../test/lib/programs.ts";
import { until } from "../../test/lib/until.ts";
import { onNetwork } from "./lib/checks.ts";
import { conun } from "./lib/cli.ts";
import { endOf } from "./lib/network.ts";

describe("a map that is repeated into its results folder", function () {
  this.timeout(600_000);
  const dev = onNetwork(1, 0);
  const path = (...parts) => dev.network().path(...parts);
  const read = (...parts) => readFile(path(...parts), "latin1");
  const jobs = async () => (await Array.fromAsync(dev.conun().jobs())).length;
  const job = async (...argv) => {
    const env = { CONUN_CONFIG_DIR: path("config"), CONUN_DATA_DIR: path("data") };
    const { code, stdout, stderr } = await conun(["job", ...argv, "--yes", "--output", "json"], env);
    return { code, stderr, ...JSON.parse(stdout || "{}") };
  };
  const has = (ended, expected) => {
    expect(ended, ended.stderr).to.include({ code: 0, ...expected });
    return ended;
  };
  const argsOf = (program, out) => ["map", path(program), "--lines", path("rows"), "--out", path(out)];
  const mapUntilChecked = async (program, rows, out, ...options) => {
    await writeFile(path("rows"), [...rows].join("\n"));
    return job(...argsOf(program, out), ...options);
  };
  const map = (program, rows, out, ...options) => mapUntilChecked(program, rows, out, "--final", ...options);
  const results = async (out) => {
    const names = (await readdir(path(out))).filter((name) => name.endsWith(".out"));
    return Promise.all(names.sort().map((name) => read(out, name)));
  };
  const refused = async (command, message) => {
    const before = await jobs();
    expect(has(await command(), { code: 2 }).stderr).to.match(message);
    expect(await jobs()).to.equal(before);
  };
  before(async () => {
    await writeFile(path("picky"), picky);
    await writeFile(path("dice"), dice);
  });

  it("runs changed, new, failed and deleted tasks, and keeps the user's files", async () => {
    const write = async (files) => {
      for (const [name, text] of Object.entries(files)) await writeFile(path(name), text);
    };
    const into = (out, ...more) =>
      job("map", path("picky"), path("in"), "--out", path(out), "--join", path("all.csv"), "--final", ...more);
    const again = (...more) => into("moved", ...more);
    await mkdir(path("in"));
    await write({ "in/b": "1", "in/c": "2", "in/d": "x", "in/e": "4", "in/f": "5", "in/g": "6" });
    has(await into("named"), { code: 1, reused: 0 });
    await rename(path("named"), path("moved"));
    await write({ "in/a": "0", "in/b": "1", "in/c": "two", "moved/c": "mine", "moved/f": "mine too" });
    await refused(again, /OUTPUT_EXISTS.*moved\/c\."/);
    for (const name of ["moved/c", "moved/e", "in/g"]) await rm(path(name));
    expect(has(await again("--dry-run"), { reused: 2 }).estimate.tasks).to.equal(4);
    const second = has(await again("--memory", "64"), { code: 1, tasks: 6, written: 6, reused: 2 });
    expect(second.failed[0]).to.include({ index: 3, input: "d" });
    expect(second.stderr).to.match(/inputs are gone: .*moved\/g\n.*edited or added: .*moved\/f/);
    expect(await Promise.all([..."abcefg"].map((name) => read("moved", name)))).to.eql([
      "0",
      "1",
      "two",
      "4",
      "mine too",
      "6",
    ]);
    expect((await read("moved/index.csv")).match(/^\w,\w?,\d,\d+,0\.\d+$/gm)).to.have.length(6);
    expect(await read("all.csv")).to.include("a,0,ok\nb,1,ok\nc,two,ok\nd,,exit code 3\n");
    expect((await job("explain", second.jobId, "3", "--replay")).replay.code).to.equal(3);

    await write({ "moved/d": "by hand" });
    const retry = () => job("retry", second.jobId, "--failed", path("dice"), "--final");
    await refused(retry, /OUTPUT_EXISTS.*moved\/d/);
    await rm(path("moved/d"));
    has(await retry(), { written: 6, reused: 2 });
    has(await again("--dry-run"), { reused: 5 }); // another program has computed d
    await rm(path("in/d"));
    await write({ "in/g": "6" });
    has(await again(), { posted: false, reused: 6 });
    expect(await read("all.csv")).to.include("c,two,ok\ne,4,ok\nf,mine too,ok\ng,6,ok");
    await appendFile(path("moved/index.csv"), "a note");
    await refused(again, /OUTPUT_EXISTS.*index\.csv/);
    await refused(() => map("picky", "q", "moved"), /OUTPUT_EXISTS.*other inputs/);
  });

  it("moves numbered results with their rows, and seeds a new row as the full job would", async () => {
    const first = has(await map("dice", "aabcdefghi", "rolls"));
    const before = await results("rolls");
    has(await map("dice", "aaZbcdefghi", "full", "--seed", first.seed));
    const full = await results("full");
    const second = has(await map("dice", "aaZbcdefghi", "rolls", "--no-wait"), { reused: 10 });
    has(await job("get", second.jobId, "--final"), { out: path("rolls"), written: 11 });
    has(await job("get", first.jobId, "--out", path("rolls")));
    expect(await results("rolls")).to.eql(before.toSpliced(2, 0, full[2]));
    has(await job("get", second.jobId, "--out", path("part")), { written: 1 });
    expect(await read("part/02.out")).to.equal(full[2]);

    const exact = ["rolls", "--seed", first.seed, "--key", "exact"];
    const { jobId } = has(await map("dice", "aaZbcdefghi", ...exact), { reused: 3 });
    expect(await results("rolls")).to.eql(full);
    has(await map("dice", "aaZbcdefghi", ...exact), { jobId });
    await refused(() => map("dice", "ab", ...exact), /KEY_REUSED/);
    has(await map("dice", "iZ", "rolls"), { posted: false });
    expect(await results("rolls")).to.eql([full[10], full[2]]);
    await refused(() => job("get", first.jobId, "--out", path("rolls")), /later command has replaced/);
    has(await map("dice", "iZ", "rolls", "--seed", "1", "--dry-run"), { reused: 0 });
    has(await map("picky", "iZ", "rolls"), { reused: 0 });
    expect(await results("rolls")).to.eql(["i", "Z"]);
    await rm(path("rolls/.conun-results"), { recursive: true });
    await refused(() => map("picky", "iZ", "rolls"), /OUTPUT_EXISTS/);
  });

  it("loses nothing to a mistyped command, and posts known failures again", async () => {
    const table = ["--join", path("typo.csv")];
    has(await map("picky", "ab", "typo", ...table));
    await mkdir(path("february"));
    await writeFile(path("february/rows"), "c");
    const february = ["map", path("picky"), "--lines", path("february/rows"), "--out", path("typo")];
    await refused(() => job(...february), /other inputs/);
    const { jobId } = has(await map("picky", "xb", "typo", "--no-wait", ...table), { reused: 1 });
    expect([await results("typo"), existsSync(path("typo.csv"))]).to.eql([["b"], false]);
    has(await job("get", jobId, "--final"), { code: 1 });
    has(await map("picky", "ab", "typo"), { posted: false });
    expect(await results("typo")).to.eql(["a", "b"]);
    has(await map("picky", "cb", "typo"), { reused: 1 });
    expect(await readdir(path("typo/.conun-results"))).to.eql(["record.jsonl"]);
    expect(await results("typo/earlier-1")).to.eql(["a"]);
    expect(await read("typo/earlier-1/.conun-results/typo.csv")).to.include("a,a,ok\nb,b,ok");
  });

  it("moves the last batch's results aside with their inputs, where no map takes them", async () => {
    const { jobId } = has(await map("picky", "123", "weekly"));
    expect(has(await map("picky", "5", "weekly")).stderr).to.include(path("weekly/earlier-1"));
    expect([await results("weekly"), await results("weekly/earlier-1")]).to.eql([["5"], [..."123"]]);
    expect(await read("weekly/earlier-1/index.csv")).to.include(`\n0.out,1,ok,${jobId}\n1.out,2,ok,${jobId}\n`);
    const tasksIn = async (folder) => has(await job("estimate", path("picky"), path(folder))).tasks;
    expect([await tasksIn("weekly"), await tasksIn("weekly/earlier-1")]).to.eql([1, 3]);
  });

  it("draws another sample for each folder and each run, and repeats one by its seed or key", async () => {
    const first = has(await map("dice", "a", "run1"));
    const keyed = has(await map("dice", "a", "run2", "--key", "sample"));
    has(await map("dice", "a", "run1"), { posted: false, seed: first.seed });
    has(await job("describe", first.jobId), { seed: first.seed });
    has(await map("dice", "a", "run3", "--key", "sample"), { jobId: keyed.jobId });
    const run = () => dev.start("job", "run", path("dice"), "--input", path("rows"), "--yes", "--output", "json");
    const together = await Promise.all([endOf(run()), endOf(run())]);
    const [one, other] = together.map(({ stdout }) => JSON.parse(stdout));
    const repeated = has(await job("run", path("dice"), "--input", path("rows"), "--seed", one.seed));
    expect([repeated.output === one.output, other.output === one.output]).to.eql([true, false]);
    expect(await results("run2")).not.to.eql(await results("run1"));
  });

  it("posts one job for two equal commands at once, and reuses what an interrupted one has left", async () => {
    has(await map("picky", "ab", "twins"));
    const before = await jobs();
    await writeFile(path("rows"), "Z\na\nb");
    const twins = [1, 2].map(() =>
      dev.start("job", ...argsOf("picky", "twins"), "--window", "3600", "--final", "--yes"),
    );
    const said = ["", ""];
    const ended = twins.map((child, index) => {
      child.stderr.on("data", (text) => {
        said[index] += text;
      });
      return once(child, "close");
    });
    try {
      const areChecked = () => said.every((text) => text.includes("you can exit"));
      await until("both have the result", areChecked, { seconds: 300, context: () => said.join("\n") });
    } finally {
      for (const child of twins) child.kill("SIGKILL");
      await Promise.all(ended);
    }
    has(await mapUntilChecked("picky", "bZ", "twins"), { posted: false, reused: 2 });
    expect([await jobs(), await results("twins")]).to.eql([before + 1, ["b", "Z"]]);
  });

  it("reuses results that are not final, resumes after kill -9, and keeps a second command out", async () => {
    const slow = ["--window", "3600", "--check", "0"];
    has(await mapUntilChecked("picky", "abcdefghijkl", "early", ...slow));
    const same = has(await mapUntilChecked("picky", "abcdefghijkl", "early"), { posted: false, reused: 12 });
    expect(same.final).to.equal(false);
    expect(same.windowEnd).to.be.a("number");
    has(await map("picky", "abcdefghijkl", "early", "--check", "0", "--timeout", "1"), { code: 5 });
    await dev.pass(4000);
    const earlier = await dev.conun().attach(same.jobId);
    await earlier.wait();
    const final = has(await map("picky", "abcdefghijkl", "early"), { reused: 12, final: true });
    expect(final.stderr).not.to.include("first checking");
    expect((await dev.files("early")).isMarked).to.equal(false);

    await writeFile(path("rows"), "c\nZ\na");
    const child = dev.start("job", ...argsOf("picky", "early"), ...slow, "--final", "--yes");
    const ended = endOf(child);
    try {
      await until("the new result", () => existsSync(path("early/1.out")), { seconds: 300 });
      await refused(() => map("picky", "ac", "early"), /Another command is writing/);
    } finally {
      child.kill("SIGKILL");
    }
    const { id } = await dev.jobIn((await ended).stderr);
    await rename(path("early"), path("late"));
    has(await mapUntilChecked("picky", "cZa", "late", ...slow), { jobId: id, reused: 2 });
    expect(await results("late")).to.eql([..."cZa"]);
  });
});
