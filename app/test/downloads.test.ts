import { expect } from "chai";
import { withArchive } from "../../sdk/src/files/archive.ts";
import { csv } from "../src/core/csv.ts";
import { outputOf } from "../src/core/outputs.ts";
import { namesIn, type Posted } from "../src/core/posted.ts";
import { filesOf } from "../src/core/result-files.ts";
import { ResultTable, type TableWords } from "../src/core/result-table.ts";

const ended = (index: number, printed: string | Uint8Array, code = 0) =>
  ({
    ...({ index, code, kind: "halted", trap: undefined, steps: 5n, final: true } as const),
    output: typeof printed === "string" ? new TextEncoder().encode(printed) : printed,
  }) as const;
const DATA = new Uint8Array([1, 2, 0xff]);

describe("results as files", () => {
  const names = (...asked: Parameters<typeof filesOf>): string[] => filesOf(...asked).map(([name]) => name);

  it("have their number, and an ending that opens them; no spreadsheet opens a stranger's text", () => {
    expect(names(ended(7, "x"), 1000)).to.deep.equal(["007.txt"]);
    expect(names(ended(7, "a,b\n1,=2+2\n"), 10)).to.deep.equal(["7.txt"]);
    expect(names(ended(7, '<svg xmlns="http://www.w3.org/2000/svg"/>'), 10)).to.deep.equal(["7.svg"]);
    expect(filesOf(ended(7, DATA), 10)).to.deep.equal([["7.out", DATA]]);
  });

  it("get names that the user's system can unpack, and a note with the original ones", () => {
    const paths = ["chr1:1", "..\\..\\a", "b\xff", "STDOUT.txt/c"];
    const entries = paths.map((path) => ({ name: Buffer.from(path, "latin1"), content: DATA }));
    const result = ended(0, withArchive(Buffer.from("printed"), entries));
    const everywhere = ["0/..%5C..%5Ca", "0/b%FF", "0/STDOUT.txt/c"];
    expect(names(result, 1)).to.deep.equal(["0/chr1%3A1", ...everywhere, "0/_stdout.txt", "0.RENAMED.txt"]);
    const onLinux = filesOf(result, 1, undefined, undefined, true);
    expect(onLinux.map(([name]) => name)).to.deep.equal(["0/chr1:1", ...everywhere, "0/stdout.txt", "0.RENAMED.txt"]);
    expect(`${Buffer.from(onLinux.at(-1)[1])}`).to.equal('"..\\..\\a" -> "..%5C..%5Ca"\n"b\\xFF" -> "b%FF"\n');
  });

  it("say in their name that they are suspect", () => {
    expect(names(ended(7, "x"), 10, undefined, "unchecked")).to.deep.equal(["7.txt.unchecked"]);
    expect(names(ended(7, "x", 1), 10, "a.md", "suspect")).to.deep.equal(["a.md.failed.suspect"]);
  });

  it("mirror the folder that was posted, and say which task failed", async () => {
    const files = ["편지/봄.md", "notes.txt"].map((path) => ({ path, content: new Blob() }));
    const { paths = [] } = await namesIn({ from: "files", files });
    expect(names(ended(0, "x"), 2, paths[0])).to.deep.equal(["편지/봄.md"]);
    expect(names(ended(1, "half", 3), 2, paths[1])).to.deep.equal(["notes.txt.failed"]);
  });
});

describe("results as one table", () => {
  const words: TableWords = {
    ...{ input: "input", result: "result", remark: "remark", missing: "missing", elsewhere: "elsewhere" },
    ending: ({ code }) => (code === 0 ? undefined : `code ${code}`),
  };
  type Task = readonly [input: string, printed?: string | Uint8Array, code?: number];
  const lines = (posted: Posted, ...tasks: readonly Task[]): string[] => {
    const table = new ResultTable(posted, words);
    for (const [task, [input, printed, code]] of tasks.entries()) {
      table.add(task, input, printed === undefined ? undefined : outputOf(ended(task, printed, code)));
    }
    return csv(table.rows()).slice(1).split("\r\n").slice(0, -1);
  };

  it("has each row beside its result, under the names that its columns had", async () => {
    const posted = await namesIn({ from: "table", text: "city;rent\nSeoul, Mapo;900\nBusan;500" });
    expect(lines(posted, ["Seoul, Mapo;900", "high\n"], ["Busan;500", "low\n"])).to.deep.equal([
      "city,rent,result",
      '"Seoul, Mapo",900,high',
      "Busan,500,low",
    ]);
    const tabs = await namesIn({ from: "table", text: "sample\tdose\n\t+5.2" });
    expect(lines(tabs, ["\t+5.2", "-.5"])).to.deep.equal(["sample,dose,result", ",+5.2,-.5"]);
    const unnamed = await namesIn({ from: "table", text: "1,2\n3,4" });
    expect(lines(unnamed, ["1,2", "3"])).to.deep.equal(["input 1,input 2,result", "1,2,3"]);
    expect(lines({ paths: ["a/b.txt"] }, ["a long text", "3"])).to.deep.equal(["input,result", "a/b.txt,3"]);
  });

  it("gives results that are tables their columns, in whatever order each has them", () => {
    expect(lines({}, ["1", '{"x":1,"y":2}'], ["2", '{"z":5,"y":3}\n{"x":4}'], ["3", "broken", 1])).to.deep.equal([
      "input,x,y,z,result,remark",
      "1,1,2,,,",
      "2,,3,5,,",
      "2,4,,,,",
      "3,,,,broken,code 1",
    ]);
  });

  it("keeps the program's digits, and takes no data for the names of columns", () => {
    expect(lines({}, ["1", '{"id": 9223372036854775886, "p": "-inf"}'])[1]).to.equal("1,9223372036854775886,-inf");
    expect(lines({}, ["1", "sample,iron\ndensity,7.87\n"], ["2", "sample,cork\ndensity,0.24\n"])).to.deep.equal([
      "input,result 1,result 2",
      "1,sample,iron",
      "1,density,7.87",
      "2,sample,cork",
      "2,density,0.24",
    ]);
  });

  it("keeps the row of a task that failed, is missing, or gave what no cell holds", () => {
    expect(lines({}, ["a", "", 2], ["b"], ["c", DATA], ["d", "x".repeat(40_000)], ["e", "fine"])).to.deep.equal([
      "input,result,remark",
      "a,,code 2",
      "b,,missing",
      "c,,elsewhere",
      "d,,elsewhere",
      "e,fine,",
    ]);
  });

  it("has no formula, in no name and no cell; numbers below zero stay numbers", () => {
    expect(lines({ columns: ["@a"] }, ["=1+1", '{"=b":"-2+3","c":-0.50}'], ["-7", '{"c":"-1e-9"}'])).to.deep.equal([
      "'@a,'=b,c",
      "'=1+1,'-2+3,-0.50",
      "-7,,-1e-9",
    ]);
  });
});
