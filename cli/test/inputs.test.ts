import { execFileSync } from "node:child_process";
import { constants, Dirent } from "node:fs";
import { mkdir, open as openFile, truncate, writeFile } from "node:fs/promises";
import { dirname } from "node:path";
import type { TaskInputs } from "@conun/sdk";
import type { TaskInput } from "@conun/sdk/internal";
import { splitLines } from "@conun/sdk/internal";
import { expect } from "chai";
import * as fc from "fast-check";
import { changedFileFunction } from "../../test/lib/file-faults.ts";
import { type InputSource, openInputs } from "../src/commands/job/inputs/inputs.ts";
import { listInputs } from "../src/commands/job/inputs/listing.ts";
import { conun, temporaryFolder } from "./lib/cli.ts";

const PROGRAM = "program.wasm";

async function all(inputs: TaskInputs): Promise<TaskInput[]> {
  const found: TaskInput[] = [];
  for await (const input of inputs) {
    const lazy = typeof input === "object" && "arrayBuffer" in input;
    found.push(lazy ? new Uint8Array(await input.arrayBuffer()) : input);
  }
  return found;
}

async function read(source: InputSource, out?: string): Promise<TaskInput[]> {
  const inputs = await openInputs(source, { program: PROGRAM, out });
  return all(inputs.read()).finally(inputs.close);
}

async function failureOf(source: InputSource): Promise<unknown> {
  try {
    return await read(source);
  } catch (error) {
    return error;
  }
}

describe("inputs of a map", () => {
  const folder = temporaryFolder();
  const bytes = (input: TaskInput | undefined) => Buffer.from((input as { stdin: Uint8Array }).stdin);

  it("lines are what is between line breaks", async () => {
    const line = fc.string({ unit: "grapheme" }).map((text) => text.replace(/[\r\n\0\uFEFF]/g, ""));
    const lines = fc.array(line, { minLength: 1 }).filter((found) => found.at(-1) !== "");
    await fc.assert(
      fc.property(lines, fc.constantFrom("\n", "\r\n", "\r"), fc.boolean(), async (found, end, ended) => {
        await writeFile(folder.path("lines"), found.join(end) + (ended ? end : ""));
        expect(await read({ lines: folder.path("lines") })).to.deep.equal(found);
      }),
      { numRuns: 50 },
    );
  });

  it("files of a folder come in the order of their names, byte for byte", async () => {
    await fc.assert(
      fc.property(fc.array(fc.uint8Array(), { minLength: 1, maxLength: 12 }), async (contents) => {
        const place = folder.path(`in-${Math.random()}`);
        await mkdir(`${place}/folder`, { recursive: true });
        const names = contents.map((_, index) => String.fromCharCode(97 + index));
        for (const [index, content] of contents.entries()) await writeFile(`${place}/${names[index]}`, content);
        const found = await read({ inputs: place });
        expect(found.map((content) => [...(content as Uint8Array)])).to.deep.equal(
          contents.map((content) => [...content]),
        );
      }),
      { numRuns: 20 },
    );
  });

  it("a pipe is the input of a single run, although Node on Windows says that it is none", () => {
    const script = `(await import("node:fs")).Stats.prototype.isFIFO = () => false;
      const { readInput } = await import("${new URL("../src/files.ts", import.meta.url)}");
      process.stdout.write(await readInput(new AbortController().signal));`;
    const node = [process.execPath, "--conditions=conun-source", "--input-type=module", "-e", script];
    expect(execFileSync("sh", ["-c", 'printf 7 | "$@"', "sh", ...node], { encoding: "utf8" })).to.equal("7");
  }).timeout(60_000);

  it("what PowerShell has made of braces is refused", async () => {
    const command = "echo -encodedCommand MQA= -inputFormat xml -outputFormat text";
    expect((await conun(`job run --image a.oci -- ${command}`.split(" "), folder.env())).stderr).to.include(
      "in quotes",
    );
  });

  it("text is the same however it was saved", async () => {
    const clean = ["서울 12", "", "부산,7"];
    const text = clean.join("\n");
    const forms: Record<string, string | Uint8Array> = {
      "a byte order mark": `\uFEFF${text}\n`,
      "UTF-16, little end first": Buffer.from(`\uFEFF${text}`, "utf16le"),
      "UTF-16, big end first": Buffer.from(`\uFEFF${text}`, "utf16le").swap16(),
      "line breaks of Windows": `${clean.join("\r\n")}\r\n`,
      "empty lines at the end": `${text}\n\n\r\n\n`,
    };
    for (const [what, content] of Object.entries(forms)) {
      await writeFile(folder.path("text"), content);
      expect(await read({ lines: folder.path("text") }), what).to.deep.equal(clean);
    }
  });

  it("text keeps the code points that it was written with", async () => {
    const lines = ["서울".normalize("NFD"), "a\u2028b", "\uFFFD"];
    await writeFile(folder.path("text"), lines.join("\n"));
    expect(await read({ lines: folder.path("text") })).to.deep.equal(lines);
  });

  it("text in an encoding that nothing names is refused, with the way to save it", async () => {
    const forms = {
      "UTF-16 without a byte order mark": Buffer.from("1\n2\n", "utf16le"),
      "EUC-KR after many lines": Buffer.concat([Buffer.from("1\n".repeat(100_000)), Buffer.from("bcadbfef", "hex")]),
      "half of a letter at the end": Buffer.from("1\n서").subarray(0, -1),
    };
    for (const [what, content] of Object.entries(forms)) {
      await writeFile(folder.path("text"), content);
      const { code, message, hint } = await failureOf({ lines: folder.path("text") });
      expect(code, what).to.equal("USAGE");
      expect(`${message} ${hint}`, what).to.match(/is not text in the encoding UTF-8\. Save it as UTF-8/);
    }
  });

  it("lines do not depend on where the pieces of a text end", async () => {
    const pieces = fc.array(fc.string({ unit: fc.constantFrom("a", "\r", "\n"), maxLength: 4 }));
    await fc.assert(
      fc.property(pieces, async (found) => {
        const text = found.join("").replace(/[\r\n]+$/, "");
        expect(await Array.fromAsync(splitLines(found))).to.deep.equal(text === "" ? [] : text.split(/\r\n|\r|\n/));
      }),
    );
  });

  it("a folder gives its files and those of subfolders in natural order, and leaves out what nobody put there", async () => {
    const names = ["file2.txt", "file10.txt", "B/x.txt", "B/deep/1", "가.txt".normalize("NFD"), "나.txt"];
    const rubbish = [
      ".DS_Store",
      "B/Thumbs.db",
      "desktop.ini",
      "~$report.docx",
      "._file2.txt",
      "out/0.out",
      "conun-1234abcd/0.out",
    ];
    for (const name of [...names, ...rubbish]) {
      await mkdir(dirname(folder.path("in", name)), { recursive: true });
      await writeFile(folder.path("in", name), name);
    }
    const { names: files } = await listInputs(folder.path("in"), {
      recursive: true,
      outputs: [folder.path("in", "out")],
    });
    expect((await listInputs(folder.path("in"), { recursive: false })).names).to.deep.equal([
      "file10.txt",
      "file2.txt",
      "가.txt".normalize("NFD"),
      "나.txt",
    ]);
    expect(files).to.deep.equal([
      "B/deep/1",
      "B/x.txt",
      "file2.txt",
      "file10.txt",
      "가.txt".normalize("NFD"),
      "나.txt",
    ]);
    const found = await read({ folder: folder.path("in") }, folder.path("in", "out"));
    expect(found.map((content) => Buffer.from(content as Uint8Array).toString())).to.deep.equal(files);
  });

  it("a drive gives no deleted files, and a folder that is listed as a link, as in OneDrive, is entered", async () => {
    for (const name of ["$RECYCLE.BIN", "System Volume Information", "cloud"]) {
      await mkdir(folder.path("drive", name), { recursive: true });
      await writeFile(folder.path("drive", name, "a"), "");
    }
    const asLink = ({ name }) => new Dirent(name, constants.UV_DIRENT_LINK);
    using _ = changedFileFunction(
      "readdir",
      (readdir) =>
        async (...args) =>
          (await readdir(...args)).map(asLink),
    );
    expect((await listInputs(folder.path("drive"), { recursive: true })).names).to.eql(["cloud/a"]);
  });

  it("a Korean name finds its file in either Unicode form", async () => {
    await writeFile(folder.path("입력.txt".normalize("NFD")), "1\n");
    expect(await read({ lines: folder.path("입력.txt".normalize("NFC")) })).to.deep.equal(["1"]);
    await mkdir(folder.path("입력".normalize("NFC")));
    await writeFile(folder.path("입력".normalize("NFC"), "a"), "2");
    expect(await read({ inputs: folder.path("입력".normalize("NFD")) })).to.have.length(1);
  });

  it("a table gives the same cells, whatever is between them", async () => {
    const rows = [
      ["서울", "a, b"],
      ["부산", 'say "x"\nthere'],
      ["", "7"],
    ];
    const cells = (of: readonly string[], separator: string) =>
      of.map((cell) => (/["\n,;\t]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell)).join(separator);
    const values = async () =>
      (await read({ csv: folder.path("table.csv"), rows: "objects" })).map((row) => Object.values(JSON.parse(row)));
    const file = (separator: string) => [["도시", "값"], ...rows].map((row) => cells(row, separator)).join("\n");
    const forms: Record<string, string | Uint8Array> = {
      commas: file(","),
      semicolons: file(";"),
      "tabs in UTF-16, as Excel saves text": Buffer.from(`\uFEFF${file("\t")}\r\n`, "utf16le"),
      "Excel's first line": `sep=;\r\n${file(";")}`,
      "empty rows and cells": `\n${file(",").replace("\n서울", "\n,,,\n서울")},,\n\n,,\n`,
    };
    for (const [what, content] of Object.entries(forms)) {
      await writeFile(folder.path("table.csv"), content);
      expect(await values(), what).to.deep.equal(rows);
    }
    await writeFile(folder.path("table.csv"), "n\n 1000\n2000 \n");
    expect(await values()).to.deep.equal([["1000"], ["2000"]]);
  });

  it("a table that can be read in two ways is refused, with line and cause", async () => {
    for (const [content, message] of [
      ["1000\n2000\n", /line 1: expected column names, but found numbers/],
      ["Report 2024\na,b\nx,y\n", /line 2: it has 2 cells, and line 1 names 1 column/],
      ["n\n1,5\n2,5\n", /line 2: it has 2 cells, and line 1 names 1 column/],
      ['a,b\n1,"2\n', /line 2: .*quote/],
    ] as const) {
      await writeFile(folder.path("table.csv"), content);
      const error = await failureOf({ csv: folder.path("table.csv") });
      expect(error).to.include({ code: "USAGE" }).with.property("message").that.matches(message);
    }
    await writeFile(folder.path("table.csv"), "a,b\n");
    expect(await failureOf({ csv: folder.path("table.csv") })).to.have.property("code", "INPUTS_EMPTY");
  });

  it("JSON lines give standard input as text or as bytes, arguments and seed", async () => {
    const task = fc.record({
      stdinBase64: fc.base64String(),
      argv: fc.array(fc.string()),
      seed: fc.uint8Array({ minLength: 32, maxLength: 32 }),
    });
    await fc.assert(
      fc.property(fc.array(task, { minLength: 1 }), async (tasks) => {
        const lines = tasks.map(({ seed, ...rest }) =>
          JSON.stringify({ ...rest, seed: `0x${Buffer.from(seed).toString("hex")}` }),
        );
        await writeFile(folder.path("tasks"), `${lines.join("\n\n")}\n`);
        const found = await read({ jsonl: folder.path("tasks") });
        expect(found).to.have.length(tasks.length);
        for (const [index, { stdinBase64, argv: args }] of tasks.entries()) {
          expect(found[index]).to.deep.include({ args });
          expect(bytes(found[index]).equals(Buffer.from(stdinBase64, "base64"))).to.equal(true);
        }
      }),
      { numRuns: 50 },
    );
    await writeFile(folder.path("text"), '{"stdin":"ü"}\n{}\n');
    expect(await read({ jsonl: folder.path("text") })).to.deep.equal([{ stdin: "ü" }, { stdin: "" }]);
  });

  it("whatever a JSON-lines file holds, only USAGE and INPUTS_EMPTY are thrown, and the line is named", async () => {
    await fc.assert(
      fc.property(fc.oneof(fc.string(), fc.json()), async (text) => {
        await writeFile(folder.path("any"), text);
        const outcome = await failureOf({ jsonl: folder.path("any") });
        if (outcome instanceof Error) expect(outcome).to.have.property("code").that.is.oneOf(["USAGE", "INPUTS_EMPTY"]);
      }),
      { numRuns: 100 },
    );
    await writeFile(folder.path("second"), '{"stdin":"1"}\n{"stdni":"2"}\n');
    expect(await failureOf({ jsonl: folder.path("second") }))
      .to.have.property("message")
      .that.matches(/line 2.*stdni/);
    await writeFile(folder.path("both"), '{"stdin":"1","stdinBase64":"MQ=="}');
    expect(await failureOf({ jsonl: folder.path("both") }))
      .to.have.property("message")
      .that.matches(/both/);
  });

  it("what is not there, or cannot be read, is an error that names it", async () => {
    await mkdir(folder.path("folder"));
    await writeFile(folder.path("file"), "1");
    for (const [source, path, why] of [
      [{ lines: folder.path("none") }, "none", /There is no file/],
      [{ jsonl: folder.path("none") }, "none", /There is no file/],
      [{ inputs: folder.path("none") }, "none", /There is no folder/],
      [{ lines: folder.path("folder") }, "folder", /is a folder.*--inputs/],
      [{ inputs: folder.path("file") }, "file", /is not a folder.*--lines/],
    ] as const) {
      const error = await failureOf(source);
      expect(error).to.have.property("code", "INPUTS_UNREADABLE");
      expect(error).to.have.property("exitCode", 2);
      expect(error).to.have.property("message").that.includes(folder.path(path)).and.matches(why);
    }
  });

  it("nothing to run is an error: an empty file, a folder without files", async () => {
    await writeFile(folder.path("empty"), "");
    await mkdir(folder.path("nothing"));
    for (const source of [
      { lines: folder.path("empty") },
      { jsonl: folder.path("empty") },
      { inputs: folder.path("nothing") },
    ]) {
      expect(await failureOf(source)).to.have.property("code", "INPUTS_EMPTY");
    }
  });

  it("an interruption ends the reading of what never ends", async () => {
    const pipe = folder.path("pipe");
    execFileSync("mkfifo", [pipe]);
    const writer = await openFile(pipe, "r+");
    try {
      await writer.write("1\n2\n");
      const abort = new AbortController();
      const opening = openInputs({ lines: pipe }, { program: PROGRAM, signal: abort.signal });
      setTimeout(() => abort.abort(new Error("enough")), 50);
      const error = await opening.catch((thrown: unknown) => thrown);
      expect(error).to.equal(abort.signal.reason);
    } finally {
      await writer.close();
    }
  });

  it("exactly one source is given", async () => {
    for (const source of [{}, { lines: "a", jsonl: "b" }, { folder: "a", inputs: "b" }]) {
      expect(await failureOf(source))
        .to.have.property("message")
        .that.matches(/exactly one/);
    }
  });

  it("inputs are read anew each time they are asked for, those of a pipe too", async () => {
    await writeFile(folder.path("lines"), "a\nb\n");
    const pipe = folder.path("pipe");
    execFileSync("mkfifo", [pipe]);
    for (const lines of [folder.path("lines"), pipe]) {
      const opening = openInputs({ lines }, { program: PROGRAM });
      if (lines === pipe) await writeFile(pipe, "a\nb\n");
      const inputs = await opening;
      expect(inputs.count).to.equal(2);
      for (let time = 0; time < 2; time++) expect(await all(inputs.read())).to.deep.equal(["a", "b"]);
      await inputs.close();
    }
  });

  it("a table is read in parts: rows, quotes and line numbers go on from one to the next", async () => {
    const cell = (row: number) =>
      row % 100 === 7 ? `"${new Array(9).fill(row).join("\n")}"` : `${row} `.repeat(100).trim();
    const rows = Array.from({ length: 4_000 }, (_, row) => `${row},${cell(row)}`);
    await writeFile(folder.path("long.csv"), `number,text\n${rows.join("\n")}\n`);
    const found = await read({ csv: folder.path("long.csv") });
    expect(found).to.have.length(rows.length);
    expect(found.findIndex((row, index) => row !== rows[index])).to.equal(-1);
    await writeFile(folder.path("long.csv"), `number,text\n${rows.join("\n")}\n1,2,3\n`);
    const line = 1 + 4_000 + 40 * 8 + 1;
    expect(await failureOf({ csv: folder.path("long.csv") }))
      .to.have.property("message")
      .that.includes(`line ${line}: it has 3 cells`);
  });

  it("inputs that changed are noticed, and only those", async () => {
    for (const name of ["1", "2", "3"]) {
      await mkdir(folder.path("in"), { recursive: true });
      await writeFile(folder.path("in", name), name);
    }
    const stamps = async (source: InputSource) => {
      const inputs = await openInputs(source, { program: PROGRAM });
      await inputs.close();
      return Array.from({ length: inputs.count }, (_, task) => inputs.stamp(task, 1));
    };
    const before = await stamps({ folder: folder.path("in") });
    expect(await stamps({ folder: folder.path("in") })).to.deep.equal(before);
    await writeFile(folder.path("in", "2"), "22");
    const after = await stamps({ folder: folder.path("in") });
    expect(after.map((stamp, task) => stamp === before[task])).to.deep.equal([true, false, true]);
    const text = await stamps({ lines: folder.path("in", "1") });
    await writeFile(folder.path("in", "1"), "11");
    expect(await stamps({ lines: folder.path("in", "1") })).to.not.deep.equal(text);
  });

  it("an input that is larger than one may be is refused by its size", async () => {
    await mkdir(folder.path("in"));
    await writeFile(folder.path("in", "small"), "1");
    await writeFile(folder.path("in", "large"), "");
    await truncate(folder.path("in", "large"), 300 * 2 ** 20);
    expect(await failureOf({ folder: folder.path("in") }))
      .to.include({ code: "USAGE" })
      .with.property("message")
      .that.matches(/^large is 301 MiB; the limit for one input is 256 MiB/);
  });
});
