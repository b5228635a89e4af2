import { readFile, writeFile } from "node:fs/promises";
import type { ConunError, TaskResult } from "@conun/sdk";
import { expect } from "chai";
import { withArchive } from "../../sdk/src/files/archive.ts";
import { ResultsFolder } from "../src/commands/job/results/folder.ts";
import { checkTable, rememberTable, writeTable } from "../src/commands/job/results/joined.ts";
import { temporaryFolder } from "./lib/cli.ts";

describe("one table of inputs and results", () => {
  const folder = temporaryFolder();
  const before = process.env.CONUN_DATA_DIR;
  beforeEach(() => {
    process.env.CONUN_DATA_DIR = folder.path("data");
  });
  afterEach(() => {
    if (before === undefined) delete process.env.CONUN_DATA_DIR;
    else process.env.CONUN_DATA_DIR = before;
  });

  let jobs = 0;
  /** @param outputs A number is the exit code of a task that failed. */
  const joined = async (outputs: readonly (string | Uint8Array | number | undefined)[], separator = ",") => {
    const jobId = `0x${++jobs}`;
    const path = folder.path(`${jobId}.csv`);
    await rememberTable(jobId, path, { columns: ["n"], separator, read: () => outputs.map((_, n) => [`${n}`]) });
    const results = await new ResultsFolder(folder.path(jobId)).openWriter(outputs.length);
    for (const [index, one] of outputs.entries()) {
      const [code, text] = typeof one === "number" ? [one, ""] : [0, one];
      const result = { index, kind: "halted", code, steps: 1n, final: true, output: Buffer.from(text ?? "") };
      if (text !== undefined) await results.write(result as unknown as TaskResult);
    }
    const write = () => writeTable(jobId, results);
    await write();
    return {
      path,
      write,
      lines: (await readFile(path, "utf8"))
        .replace(/^\uFEFF/, "")
        .trimEnd()
        .split("\n"),
    };
  };

  it("has a row for each input, with its result and how the task ended", async () => {
    const { lines } = await joined(["1,234\n", 3, undefined, "a\0b"]);
    expect(lines.slice(0, 4)).to.deep.equal(["n,result,status", '0,"1,234",ok', "1,,exit code 3", "2,,no result"]);
    expect(lines[4]).to.match(/^3,,"ok, in .*3\.out"$/);
  });

  it("gives each value of objects and of rows a column", async () => {
    const objects = await joined(['{"n": 5, "id": 12345678901234567890}', '{"x": [1], "n": null}']);
    expect(objects.lines).to.deep.equal(["n,result n,id,x,status", "0,5,12345678901234567890,,ok", "1,,,[1],ok"]);
    const rows = await joined(["a,1.5\n", "b,-2\n"], ";");
    expect(rows.lines).to.deep.equal(["n;result 1;result 2;status", "0;a;1.5;ok", "1;b;-2;ok"]);
    expect((await joined(["low,high\r\n1,2\r\n"])).lines).to.deep.equal(["n,low,high,status", "0,1,2,ok"]);
    expect((await joined(["a,1", "Well, no."])).lines[1]).to.equal('0,"a,1",ok');
  });

  it("keeps formulas text, in names too, and numbers numbers", async () => {
    const { lines } = await joined(['{"=A1": "=1+1", "b": -1.5e-7, "c": "-1+A1", "d": "x;@A1"}']);
    expect(lines).to.deep.equal(["n,'=A1,b,c,d,status", `0,'=1+1,-1.5e-7,'-1+A1,"x;@A1",ok`]);
  });

  it("keeps the user's cells and the program's digits", async () => {
    const rows = [
      ["abcA", "+"],
      ["abcB", "-"],
    ];
    await rememberTable("0xb", folder.path("b.csv"), { columns: ["gene", "strand"], read: () => rows });
    await writeFile(folder.path("0.out"), '{"score": 1.0, "log_p": "-inf"}\n');
    await writeTable("0xb", { written: () => ({ kind: "halted", code: 0, path: folder.path("0.out") }) });
    expect(await readFile(folder.path("b.csv"), "utf8")).to.equal(
      "\uFEFFgene,strand,score,log_p,status\nabcA,+,1.0,-inf,ok\nabcB,-,1.0,-inf,ok\n",
    );
  });

  it("has one row for each input, and never data as the names of columns", async () => {
    const { lines } = await joined(["sample,iron\ndensity,7.87\n"]);
    expect(lines).to.deep.equal(["n,result,status", '0,"sample,iron', 'density,7.87",ok']);
    expect((await joined(["1\t\n", "2\t3\n", ""])).lines.slice(1)).to.deep.equal(["0,1,,ok", "1,2,3,ok", "2,,,ok"]);
  });

  it("keeps an input with a Unicode line separator in one row", async () => {
    await rememberTable("0xa", folder.path("a.csv"), { columns: ["n"], read: () => [["a\u2028b"]] });
    await writeTable("0xa", await new ResultsFolder(folder.path("a")).openWriter(1));
    expect(await readFile(folder.path("a.csv"), "utf8")).to.contain("\na\u2028b,,no result\n");
  });

  it("has what a task printed, and never a file of the task that has a name like that", async () => {
    const outputOf = (printed, name) =>
      withArchive(Buffer.from(printed), [{ name: Buffer.from(name), content: Buffer.from("a file") }]);
    const outputs = [
      outputOf("7", "_stdout"),
      outputOf("8", "stdout/a"),
      outputOf("9", "stdout"),
      outputOf("", "stdout"),
    ];
    const { lines } = await joined(outputs);
    expect(lines.slice(1).map((line) => line.split(",")[1])).to.deep.equal(["7", "8", "9", ""]);
  });

  it("is written anew, but never over what a person wrote", async () => {
    const { path, write } = await joined(["1"]);
    expect(await write()).to.match(/^inputs and results/);
    await writeFile(path, "mine");
    expect(await write()).to.match(/^warning: .* was not overwritten/);
    expect(await readFile(path, "utf8")).to.equal("mine");
    expect(await checkTable(path, false).catch(({ code }: ConunError) => code)).to.equal("OUTPUT_EXISTS");
  });
});
