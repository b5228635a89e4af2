import { readdir, readFile, writeFile } from "node:fs/promises";
import { PassThrough } from "node:stream";
import { exitCode } from "@conun/sdk";
import { expect } from "chai";
import { dice, picky } from "../../test/lib/programs.ts";
import { conun } from "./lib/cli.ts";
import { type DevNetwork, startDev } from "./lib/network.ts";

const PRIMES = new URL("../../examples/primes/primes.wasm", import.meta.url).pathname;
const READ = 'const text = require("fs").readFileSync(0, "utf8");';

describe("work that is given no option", function () {
  this.timeout(240_000);
  let network: DevNetwork;
  const path = (...parts: string[]) => network.path(...parts);
  const text = (...parts: string[]) => readFile(path(...parts), "utf8");
  const file = async (name: string, content: string | Uint8Array) => {
    await writeFile(path(name), content);
    return path(name);
  };
  const command = (...argv: string[]) =>
    conun(argv, { CONUN_CONFIG_DIR: path("config"), CONUN_DATA_DIR: path("data") });
  /** In a terminal at which the question is answered with no. */
  const refused = async (...argv: string[]) => {
    const stdin = Object.getOwnPropertyDescriptor(process, "stdin") as PropertyDescriptor;
    const keys = Object.assign(new PassThrough(), { isTTY: true });
    Object.defineProperty(process, "stdin", { value: keys, configurable: true });
    const typing = setInterval(() => keys.listenerCount("keypress") > 1 && keys.write("n\n"), 50);
    try {
      return await command(...argv);
    } finally {
      clearInterval(typing);
      Object.defineProperty(process, "stdin", stdin);
    }
  };

  before(async () => {
    network = await startDev(1);
  });
  after(() => network?.stop());

  it("a program that reads names gets them, again when it goes on, and a bad row is named by its line", async () => {
    const rows =
      'for (const row of text.trim().split("\\n").slice(1)) console.log(String(2n * BigInt(row.split(",")[1])));';
    const table = await file("masses.csv", "name,kg\na,1\n\nb,heavy\nc,3\n");
    const work = [await file("twice.js", READ + rows), table];
    const told = "each task reads its row below a header line (--rows header)";
    expect((await command("job", "estimate", ...work)).stderr)
      .to.contain(told)
      .and.not.contain("--rows objects");
    const map = ["job", "map", ...work, "--yes", "--out", path("twice")];
    const first = await command(...map, "--window", "3600", "--timeout", "1", "--memory", "2048");
    expect(first.stderr).to.contain("task 1 is line 4: b,heavy").and.contain("TIMED_OUT");
    const second = await command(...map, "--window", "3600", "--timeout", "1", "--memory", "2048");
    expect(second.stderr).to.contain("resuming the job that it posted");

    const { stdout, stderr } = await command(...map, "--window", "3600");
    expect(stderr).to.contain("Task 1 (line 4: b,heavy) ended with exit code 1");
    expect(stdout).to.match(/task 1 +exit code 1; line 4: b,heavy/);
    expect((await readdir(path("twice"))).filter((name) => name.endsWith(".out"))).to.have.members(["0.out", "2.out"]);
    expect(stdout).to.match(/by sample +sample a is 0\.out; all .* \S+twice\/\.conun-results\/samples\.csv\n/);
    const samples = () => text("twice", ".conun-results", "samples.csv");
    expect(await samples()).to.equal("\uFEFFsample,output,status\na,0.out,ok\nb,,exit code 1\nc,2.out,ok\n");
    expect(await text("twice", "2.out")).to.equal("6\n");
    expect(/final by +(.+)/.exec(stdout)?.[1])
      .to.be.a("string")
      .and.equal(/settles automatically by (.+)\. The NOT-FINAL/.exec(stderr)?.[1]);

    // Nothing is posted, but the results get other numbers.
    await file("masses.csv", "name,kg\nc,3\na,1\n");
    const reordered = await command(...map, "--window", "3600");
    expect(reordered.stdout, reordered.stderr).to.contain("by sample");
    expect(await samples()).to.equal("\uFEFFsample,output,status\nc,0.out,ok\na,1.out,ok\n");
    expect(await text("twice", "0.out")).to.equal("6\n");
  });

  it("tasks draw independent numbers, also in a second map, and a seed repeats them", async () => {
    const program = await file("dice.wasm", dice);
    const draws = async (name: string, lines: string, ...more: string[]) => {
      const work = [program, "--lines", await file(`${name}.txt`, lines), "--out", path(name), ...more];
      const { stderr } = await command("job", "map", ...work, "--yes");
      expect(stderr).not.to.contain("the same output");
      return Promise.all(["0.out", "1.out"].map((out) => readFile(path(name, out), "hex")));
    };
    const seeded = await draws("seeded", "1\n1\n", "--seed", "7");
    const all = [...seeded, ...(await draws("first", "1\n1\n")), ...(await draws("second", "2\n3\n"))];
    expect(new Set(all).size).to.equal(6);
    expect(await draws("again", "1\n1\n", "--seed", "7")).to.deep.equal(seeded);
    for (const seed of ["-1", "index"]) {
      expect((await command("job", "map", program, "--seed", seed)).stderr).to.contain("a whole number from 0");
    }
  });

  it("replicates with a fixed seed are warned of, and those that are seeded from the clock differ", async () => {
    const lines = await file("same.txt", "1\n2\n3\n");
    const estimate = async (seed: string) => {
      const program = await file("seeded.js", `console.log((${seed} * 48271) % 2147483647);`);
      return (await command("job", "estimate", program, "--lines", lines)).stdout;
    };
    expect(await estimate("42")).to.contain("all 3 tasks that were run locally gave the same output");
    expect(await estimate("Date.now()")).not.to.contain("the same output");
  });

  it("a task that uses today's date stops the job in the trial, or fails on a worker with the remedy", async () => {
    const program = await file("age.js", `${READ} console.log(+text && new Date().getFullYear() - text);`);
    const map = ["job", "map", program, "--lines", await file("born.txt", "0\n1990\n"), "--yes"];
    const stopped = await command(...map, "--out", path("unposted"));
    expect(stopped.stderr).to.match(
      /Nothing was posted: task 1 would give another result.*Pass the date as an argument/s,
    );
    expect(stopped.stderr.match(/uses today's date/g)).to.have.length(1);
    const posted = await command(...map, "--out", path("ages"), "--allow-failures");
    expect(posted.stdout).to.match(/task 1.*exit code 77001.*today's date.*Pass the date as an argument/);
    expect(await text("ages", "0.out")).to.equal("0\n");
  });

  it("a result that follows the clock's year is refused, unless failures are allowed", async () => {
    const program = await file("days.js", `${READ} console.log(Math.floor((Date.now() - text) / 864e5));`);
    const estimate = ["job", "map", program, "--lines", await file("since.txt", "631152000000\n"), "--dry-run"];
    expect((await command(...estimate)).stderr).to.match(/Task 0 gives another result.*Pass the date as an argument/s);
    expect((await command(...estimate, "--allow-failures")).stdout).to.contain("nothing was sent");
  });

  it("a row that could be a total is refused, until an option says whether it is a task", async () => {
    const table = await file("fractions.csv", "fraction,lane\nnuclear,1\ncytoplasmic,2\ntotal,3\n");
    const estimate = async (...more) =>
      (await command("job", "estimate", PRIMES, table, "--rows", "cells", ...more)).stderr;
    expect(await estimate()).to.contain("line 4 could be a row of data or the totals");
    expect(await estimate("--no-all-rows")).to.contain("skipped: totals in line 4");
  });

  it("objects are tried last; one bad row changes no form; tasks that write nothing are warned of", async () => {
    const table = await file("marks.csv", "mark,n\nx,1\ny,2\n");
    const json = await file("json.js", `${READ} console.log(JSON.parse(text).n);`);
    const filter = await file("filter.js", `${READ} if (!/^[xy],/.test(text)) console.log(text);`);
    expect((await command("job", "estimate", json, table)).stderr).to.contain("as a JSON object (--rows objects)");
    const cells = await command("job", "estimate", await file("picky.wasm", picky), table);
    expect(cells.stderr).to.contain("in this order: mark, n").and.not.contain("(--rows header)");
    expect(cells.stdout).not.to.contain("wrote nothing");
    const empty = await command("job", "map", filter, table);
    expect(empty.stderr).to.contain("in this order: mark, n");
    expect(empty.stderr).to.match(/all 2 tasks that were run locally wrote nothing[\s\S]*Post this job anyway/);
  });

  it("a program that prints a header of its own still gets the table's", async () => {
    const work = `console.log("twice");
      for (const row of text.trim().split("\\n").slice(1)) console.log(2 * row.split(",")[1]);`;
    const table = await file("counts.csv", "mark,n\nx,1\n");
    const { stderr } = await command("job", "estimate", await file("reader.js", READ + work), table);
    expect(stderr).to.contain("below a header line (--rows header)");
  });

  it("a file that lacks is named, though cells fail before it; with it, the table has what is printed beside a picture", async () => {
    const work = `const { n } = JSON.parse(text); if (!n) throw new Error("no n");
      const files = require("fs");
      files.writeFileSync("plot.svg", files.readFileSync("axes.svg"));
      console.log(JSON.stringify({ twice: 2 * n }));`;
    const map = ["job", "map", await file("plot.js", READ + work), await file("plots.csv", "n\n4\n"), "--yes"];
    expect((await command(...map)).stderr).to.match(/with --rows objects, too, .*axes\.svg/s);
    const files = ["--files", await file("axes.svg", "<svg/>")];
    const { code, stderr } = await command(...map, ...files, "--out", path("plots"), "--join", path("plotted.csv"));
    expect(code, stderr).to.equal(exitCode.ok);
    expect(await text("plotted.csv")).to.contain(`n,twice,status\n4,8,"ok, in ${path("plots", "0.out")}"`);
  });

  it("who says no to a long job that was computed here has its results", async () => {
    const limit = await file("limit", "200000000");
    const run = await refused("job", "run", PRIMES, "--input", limit);
    expect(run.stderr).to.match(
      /task 0 has been running locally for[\s\S]*already computed locally.*answer no[\s\S]*Post this job/,
    );
    expect(run.stderr).to.contain("nothing was posted or spent").and.not.contain("job 0x");
    expect([run.code, run.stdout]).to.deep.equal([exitCode.ok, "11078937\n"]);
    const map = await refused("job", "map", PRIMES, "--lines", limit, "--out", path("own"), "--join", path("own.csv"));
    expect([map.code, await text("own", "0.out")], map.stderr).to.deep.equal([exitCode.ok, "11078937\n"]);
    expect(await text("own.csv")).to.contain("200000000,11078937,ok");
    const short = await refused("job", "run", PRIMES, "--input", await file("small", "10"));
    expect(short.stderr).to.contain("Not confirmed; nothing was sent").and.not.contain("already");
  });
});
