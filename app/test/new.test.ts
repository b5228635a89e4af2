import { con, type Estimate } from "@conun/sdk";
import type { TableError } from "@conun/sdk/tables";
import { cellsOfInput } from "@conun/sdk/tables";
import { expect } from "chai";
import { doubtOf } from "../src/core/new-doubt.ts";
import { type InputKind, type Inputs, inputsOfKind, isProgram, programFrom } from "../src/core/new-draft.ts";
import { failureOf } from "../src/core/new-failure.ts";
import { InputTooLarge, seeInputs, tasksOf } from "../src/core/new-inputs.ts";
import { areIntended, withoutSecrets } from "../src/core/new-intended.ts";
import { withoutLeftOut } from "../src/core/new-left-out.ts";
import { MOST_INPUT_BYTES } from "../src/core/new-limits.ts";
import { NoText } from "../src/core/new-lines.ts";
import { optionsOf, SettingWrong } from "../src/core/new-options.ts";
import { secretsIn } from "../src/core/new-secrets.ts";
import { columnsOf, typeOfPieces } from "../src/core/pieces.ts";
import { namesIn } from "../src/core/posted.ts";

const read = async (inputs: Inputs): Promise<unknown[]> => {
  const tasks: unknown[] = [];
  for await (const task of tasksOf(inputs)) tasks.push(task);
  return tasks;
};

describe("a draft of a job", () => {
  it("makes a task of each number, line, row or file, and counts them without running any", async () => {
    const lines = "one\r\n\r\ntwo\n\n\n";
    expect(await read({ from: "lines", text: lines })).to.deep.equal(["one", "", "two"]);
    expect(await read({ from: "lines", text: new Blob([lines]) })).to.deep.equal(["one", "", "two"]);
    expect(await read({ from: "numbers", first: -1, last: 1 })).to.deep.equal(["-1", "0", "1"]);
    expect(await read({ from: "nothing" })).to.deep.equal([""]);
    const seen = await seeInputs({ from: "numbers", first: 1, last: 10_000_000 });
    expect(seen.count).to.equal(10_000_000);
    expect(seen.first).to.deep.equal(["1", "2", "3", "4", "5", "6", "7", "8"]);
    expect((await seeInputs({ from: "numbers", first: 5, last: 6 })).first).to.deep.equal(["5", "6"]);
    expect((await seeInputs({ from: "numbers", first: 5, last: 4 })).count).to.equal(0);
    const files = [{ path: "a/1.txt", content: new Blob(["x"]) }];
    expect(await seeInputs({ from: "files", files })).to.deep.equal({ count: 1, first: ["a/1.txt"], bytes: 1 });
  });

  it("has inputs of each kind as they were left, while others are looked at", () => {
    const typed: Inputs = { from: "lines", text: "one\ntwo" };
    const left = new Map<InputKind, Inputs>([["lines", typed]]);
    expect(inputsOfKind("table", typed, left)).to.deep.equal({ from: "table", text: "one\ntwo" });
    const numbers = inputsOfKind("numbers", typed, left);
    expect(numbers).to.deep.equal({ from: "numbers", first: 1, last: 10 });
    expect(inputsOfKind("lines", numbers, left)).to.equal(typed);
    expect(inputsOfKind("table", numbers, left)).to.deep.equal({ from: "table", text: "" });
  });

  it("reads tables as people and spreadsheets save them", async () => {
    const rows = (text: string | Blob) => read({ from: "table", text });
    expect(await rows('name;note\nKim; says \nLee;"a; b"')).to.deep.equal(["Kim; says ", 'Lee;"a; b"']);
    expect(await rows('name,note\nKim,"two\nlines, and ""more"""')).to.deep.equal(['Kim,"two\nlines, and ""more"""']);
    expect(await rows('size,n\n5" pipe,1')).to.deep.equal(['5" pipe,1']);
    expect([await rows(""), await rows("name,n\n")], "while it is typed").to.deep.equal([[], []]);
    expect(await rows("1\t2\n3\t4")).to.deep.equal(["1\t2", "3\t4"]); // nobody named the columns
    const windows = Buffer.from("\ufeffname,n\n김,1\n", "utf16le");
    expect(await rows(new Blob([windows]))).to.deep.equal(["김,1"]);
  });

  it("leaves titles, units and totals of a table out, says which, and takes them where that is wanted", async () => {
    const text = "Loans of May\n\nname;sum;rate\n;EUR;%\nKim;100;2\nLee;250;3\nTotal;350;\n";
    const unclear = await seeInputs({ from: "table", text }).catch((error: TableError) => error.problem);
    expect(unclear).to.deep.equal({ kind: "unclearRow", line: 7, text: "Total;350;", mayBe: "totals" });
    const table = { from: "table", text, allRows: false } as const;
    expect(await read(table)).to.deep.equal(["Kim;100;2", "Lee;250;3"]);
    expect((await seeInputs(table)).table).to.deep.include({ hasTitles: true, namesLine: 3, units: [4], totals: [7] });
    expect(await namesIn(table)).to.deep.equal({ columns: ["name", "sum", "rate"], separator: ";" });
    expect(await read({ ...table, allRows: true })).to.deep.equal([";EUR;%", "Kim;100;2", "Lee;250;3", "Total;350;"]);
    expect(await read({ ...table, headerLine: 5, allRows: true })).to.deep.equal(["Lee;250;3", "Total;350;"]);
    expect(await namesIn({ from: "table", text: "1,2\n3,4" })).to.deep.equal({ columns: [], separator: "," });
    expect(await read({ from: "table", text: "sep=;\n1;2\n3;4;5" })).to.deep.equal(["1;2", "3;4;5"]);
  });

  it("takes every row of a table without a header, and refuses a first row that could be either", async () => {
    const samples = { from: "table", text: "s1,a.fq\ns2,b.fq" } as const;
    expect(await read(samples)).to.deep.equal(["s1,a.fq", "s2,b.fq"]);
    expect(await read({ ...samples, headerLine: 1 })).to.deep.equal(["s2,b.fq"]);
    const words = { from: "table", text: "Kim,Seoul\nLee,Busan" } as const;
    expect(await seeInputs(words).catch((error: TableError) => error.problem)).to.include({ kind: "unclearHeader" });
    expect(await read({ ...words, headerLine: 0 })).to.deep.equal(["Kim,Seoul", "Lee,Busan"]);
  });

  it("gives rows in each form, and finds their cells again for the table of results", async () => {
    const text = '"full\nname";n\n"Kim; Jr";2\n';
    const forms = {
      cells: '"Kim; Jr";2',
      header: text,
      objects: '{"full\\nname":"Kim; Jr","n":"2"}',
    };
    for (const [rows, input] of Object.entries(forms)) {
      const table = { from: "table", text, headerLine: 1, rows };
      expect(await read(table)).to.deep.equal([input]);
      expect(cellsOfInput(input, rows, await namesIn(table))).to.deep.equal(["Kim; Jr", "2"]);
    }
    const problem = (text) => seeInputs({ from: "table", text, rows: "header" }).catch((error) => error.problem);
    expect(await problem("1,2\n3,4")).to.deep.equal({ kind: "nameless" });
    expect(await problem("a,a\n3,4")).to.deep.equal({ kind: "sameNames", line: 1, name: "a" });
  });

  it("names the line in which a table is broken", async () => {
    const problem = (text: string, headerLine?: number) =>
      seeInputs({ from: "table", text, headerLine }).catch((error: TableError) => error.problem);
    expect(await problem('size,n\n5,1\n"6 pipe,2\n7,3')).to.include({ kind: "quotes", line: 3 });
    expect(await problem("a,b\nx,1\ny,2,3")).to.include({ kind: "wide", line: 3, cells: 3, columns: 2 });
    expect(await problem("a,b\nx,1", 9)).to.deep.equal({ kind: "noNames", line: 9 });
  });

  it("refuses what is no text, and what is too large, before anything is read", async () => {
    const reason = (inputs: Inputs) => seeInputs(inputs).catch((error: unknown) => error);
    expect(await reason({ from: "lines", text: new Blob([new Uint8Array([1, 0xff, 0xfe, 2])]) })).to.be.instanceOf(
      NoText,
    );
    const content = { size: MOST_INPUT_BYTES + 1 } as Blob;
    expect(await reason({ from: "files", files: [{ path: "film.mov", content }] })).to.be.instanceOf(InputTooLarge);
  });

  it("takes scripts as text that can be changed, and leaves other files as they are", async () => {
    expect(await programFrom(new File(["a\r\nb"], "x.py"))).to.deep.equal({ name: "x.py", content: "a\nb" });
    expect((await programFrom(new File([Buffer.from("a", "utf16le")], "x.py"))).content).to.be.instanceOf(File);
    expect((await programFrom(new File(["\0asm"], "x.wasm"))).content).to.be.instanceOf(File);
    expect(["a.wasm", "b.MTS", "c.rb", "d.exe", "js"].map(isProgram)).to.deep.equal([true, true, true, false, false]);
  });

  it("finds in what a script said what was wrong, and in which of its lines", () => {
    const said: readonly (readonly [string, string, string, number | undefined])[] = [
      ["a.js", "RangeError: no row\n    at f (/a.js:2:26)\n    at <anonymous> (/a.js:9:1)\n", "RangeError: no row", 2],
      ["a.js", "SyntaxError: unexpected token: ';'\n    at /a.js:7:9\n", "SyntaxError: unexpected token: ';'", 7],
      [
        "a.py",
        'Traceback (most recent call last):\n  File "/a.py", line 4, in <module>\n    f()\n  File "/a.py", line 3, in f\n    raise ValueError("no")\nValueError: no\n',
        "ValueError: no",
        3,
      ],
      [
        "a.py",
        "  File \"/a.py\", line 1\n    a = (\n        ^\nSyntaxError: '(' was never closed\n",
        "SyntaxError: '(' was never closed",
        1,
      ],
      ["a.rb", "/a.rb:2:in 'Object#f': no (RuntimeError)\n\tfrom /a.rb:4:in '<main>'\n", "no (RuntimeError)", 2],
      ["a.wasm", "out of luck\n", "out of luck", undefined],
    ];
    for (const [name, words, message, line] of said) expect(failureOf(words, name)).to.deep.equal({ message, line });
    expect(failureOf("", "a.js")).to.equal(undefined);
  });

  it("hands settings on as the command line does, and names the one that is wrong", () => {
    const settings = { budget: "1.5", resolver: "votes", memory: "64", steps: "9007199254740993", replicas: " " };
    const options = optionsOf({ settings }, "key");
    expect(options.budget).to.equal(con("1.5"));
    expect(options.resolver).to.equal("votes");
    expect(options.replicas).to.equal(undefined);
    expect(options.limits).to.include({ memoryBytes: 64 * 2 ** 20, steps: 9_007_199_254_740_993n });
    for (const setting of ["budget", "replicas", "steps", "window", "seed"] as const) {
      expect(() => optionsOf({ settings: { [setting]: "-1" } }, "key"))
        .to.throw(SettingWrong)
        .with.property("setting", setting);
    }
    expect(optionsOf({ settings: { seed: " 9007199254740993 " } }, "key").seed).to.equal(9_007_199_254_740_993n);
    expect(() => optionsOf({ settings: { seed: String(2n ** 256n) } }, "key")).to.throw(SettingWrong);
    const [first, again, other] = ["a", "a", "b"].map((key) => optionsOf({ settings }, key).seed);
    expect([again === first, other === first]).to.eql([true, false]);
    const project = `0x${"12".repeat(32)}`;
    expect(optionsOf({ settings, project }, "key"), "projects pay for results by proofs alone").to.include({
      ...{ project, resolver: "proofs" },
    });
  });

  it("finds likely secrets in the script, the data files and every kind of input", async () => {
    const token = `ghp_${"a1".repeat(18)}`;
    const file = (path, ...parts) => ({ path, content: new Blob(parts) });
    const plain = { program: { name: "a.js", content: "1" }, data: [file("a.csv", "1")], inputs: { from: "nothing" } };
    const found = async (change) =>
      (await secretsIn({ ...plain, ...change })).map(({ path, kind }) => `${path}: ${kind}`);
    expect(await found({})).to.deep.equal([]);
    expect(await found({ program: { name: "a.js", content: `t = "${token}"` } })).to.deep.equal(["a.js: access token"]);
    const data = [file(".git/HEAD"), file(".git/config"), file("b.bin", Uint8Array.of(0xff, 0xe2), token)];
    expect(await found({ data })).to.deep.equal([".git: version history", "b.bin: access token"]);
    const files = [...Array.from({ length: 1_000 }, (_, i) => file(`${i}.txt`, "1")), file("z/.env")];
    expect(await found({ inputs: { from: "files", files } })).to.deep.equal(["z/.env: environment file"]);
    expect(await found({ inputs: { from: "lines", text: `1\n${token}` } })).to.deep.equal([": access token"]);
    const table = { from: "table", name: "t.csv", text: new Blob([`key\n${token}`]) };
    expect(await found({ inputs: table })).to.deep.equal(["t.csv: access token"]);
  });

  it("posts likely secrets only when each is confirmed, and can leave their files out", async () => {
    const file = (path) => ({ path, content: new Blob(["PASSWORD=1"]) });
    const inputs = { from: "files", files: [file("a.txt"), file(".ssh/config")] };
    const draft = { program: { name: "a.js", content: "1" }, data: [file(".env"), file(".env.example")], inputs };
    const found = await secretsIn(draft);
    expect([[], found.slice(1), found].map((some) => areIntended(found, some))).to.eql([false, false, true]);
    const cleaned = { ...draft, ...withoutSecrets(draft, found) };
    expect([...cleaned.data, ...cleaned.inputs.files].map(({ path }) => path)).to.eql([".env.example", "a.txt"]);
    expect(await secretsIn(cleaned)).to.eql([]);
  });

  it("leaves version history and results folders out of a chosen folder, unless it was chosen for its results", () => {
    const kept = (...paths) => withoutLeftOut(paths.map((path) => ({ path }))).map(({ path }) => path);
    const results = ["runs/0.out", "runs/.conun-results/record.jsonl"];
    expect(kept("runs.txt", ".git/HEAD", "lib/.git", ".jj/repo", ...results)).to.eql(["runs.txt"]);
    expect(kept(...results)).to.eql(["runs/0.out"]);
    expect(kept("0.out", ".conun-results/record.jsonl")).to.eql(["0.out"]);
  });

  it("doubts tasks that do not end, and those that settings would stop", () => {
    const estimate = { spec: { limits: { steps: 100n } } } as unknown as Estimate;
    const tried = (steps: bigint, trap?: string) => [
      { steps: 1n, trap: undefined },
      { steps, trap },
    ];
    expect(doubtOf(tried(100n), estimate)).to.equal(undefined);
    expect(doubtOf(tried(101n), estimate)).to.equal("cut");
    expect(doubtOf(tried(101n, "outOfSteps"), estimate)).to.equal("endless");
  });

  it("says of a picture in pieces how many stand side by side", () => {
    expect(columnsOf(typeOfPieces("image/bmp", 6))).to.equal(6);
    expect(["image/bmp", "text/plain; columns=6", "image/bmp; columns=0"].map(columnsOf)).to.deep.equal(
      Array(3).fill(undefined),
    );
  });
});
