import { spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect } from "chai";
import { formatTable, writeResult } from "../../bench/lib/report.ts";
import { at } from "../lib/workspace.ts";

const bench = (...args: string[]) =>
  spawnSync(process.execPath, [at("scripts/bench.ts"), ...args], { encoding: "utf8" });

describe("bench", () => {
  const name = `self-check-${process.pid}`;
  const path = at("bench", `${name}.ts`);
  const define = (body: string): void => writeFileSync(path, `export const run = async ({ log }) => { ${body} };\n`);
  afterEach(() => rmSync(path, { force: true }));

  it("exits 2 on an unknown name and lists what there is", () => {
    define("");
    const { status, stdout, stderr } = bench("no-such-benchmark", "--json");
    expect(status).to.equal(2);
    expect(stdout).to.equal("");
    expect(stderr).to.include("no-such-benchmark").and.include(name);
  });

  it("prints the object and nothing else with --json", () => {
    define('console.log("noise"); log("note"); return { rows: [{ name: "a", value: 1.5, unit: "ms", goal: 2 }] };');
    const { status, stdout, stderr } = bench(name, "--json");
    expect(stderr).to.include("noise").and.include("note");
    expect(JSON.parse(stdout)).to.deep.equal({ rows: [{ name: "a", value: 1.5, unit: "ms", goal: 2 }] });
    expect(status).to.equal(0);
  });

  it("fails on a figure that was not measured", () => {
    define('return { rows: [{ name: "a", value: Number.NaN, unit: "ms", goal: 2 }] };');
    expect(bench(name, "--json")).to.include({ status: 1, stdout: "" });
  });

  it("keeps the figures of parts that did not run, with their date, commit and processor", () => {
    const folder = mkdtempSync(join(tmpdir(), "conun-bench-"));
    try {
      const row = (figure: string, value: number) => ({ name: figure, value, unit: "ms", goal: null });
      const file = join(folder, "x.json");
      const earlier = { date: "2020-02-02", commit: "0123abcd", cpu: "Z80" };
      writeFileSync(file, JSON.stringify({ conditions: earlier, rows: [row("a", 1), row("b", 2)] }));
      writeResult("x", { rows: [row("b", 3), row("c", 4)] }, { partial: true, folder });
      const { conditions, rows } = JSON.parse(readFileSync(file, "utf8"));
      const commit = conditions.commit.replace(/-dirty$/, "");
      expect(spawnSync("git", ["cat-file", "-t", commit], { cwd: at(), encoding: "utf8" }).stdout).to.equal("commit\n");
      expect(rows).to.deep.equal([{ ...earlier, ...row("a", 1) }, row("b", 3), row("c", 4)]);
      writeResult("x", { rows: [row("c", 5)] }, { folder });
      expect(JSON.parse(readFileSync(file, "utf8")).rows).to.deep.equal([row("c", 5)]);
    } finally {
      rmSync(folder, { recursive: true });
    }
  });

  it("prints a table for people", () => {
    const rows = [
      { name: "single", value: 287_654, unit: "gas", goal: 300_000 },
      { name: "x", value: 1.0123, unit: "ms", goal: null },
    ];
    expect(formatTable({ rows }).split("\n")).to.deep.equal([
      "figure    value  unit     goal",
      "single  287,654  gas   300,000",
      "x        1.0123  ms",
    ]);
  });

  it("prints a figure under several conditions side by side", () => {
    const rows = [{ name: "post", value: 91, values: { osaka: 91, amsterdam: 172 }, unit: "gas", goal: 100 }];
    expect(formatTable({ rows }).split("\n")).to.deep.equal([
      "figure  osaka  amsterdam  unit  goal",
      "post       91        172  gas    100",
    ]);
  });
});
