import { readdir, readFile, writeFile } from "node:fs/promises";
import type { TaskResult } from "@conun/sdk";
import { buildProgram } from "@conun/sdk/node";
import { compileProgram, inputRegion, pin, Runner } from "@conun/vm";
import { expect } from "chai";
import { changedFileFunction, systemError } from "../../test/lib/file-faults.ts";
import { asOnWindows } from "../../test/lib/file-names.ts";
import { ResultsFolder } from "../src/commands/job/results/folder.ts";
import { checkTable } from "../src/commands/job/results/joined.ts";
import { checkFolder, outcome, requireAllOk } from "../src/commands/job/results/results.ts";
import { writeFiles } from "../src/commands/job/results/task-files.ts";
import { requireDistinctNames } from "../src/commands/job/results/writable-names.ts";
import { makeFolder, replaceFile, writing } from "../src/files.ts";
import { count, pairs, table, toJson } from "../src/output/output.ts";
import { argumentText } from "../src/output/words.ts";
import { temporaryFolder } from "./lib/cli.ts";

const result = (index: number, text: string, code = 0, kind: TaskResult["kind"] = "halted"): TaskResult => {
  const output = Buffer.from(text);
  return {
    index,
    output,
    kind,
    code,
    trap: undefined,
    steps: 1n,
    batch: 0n,
    root: "0x" as never,
    final: true,
    text: () => text,
  };
};

describe("results", () => {
  const folder = temporaryFolder();

  it("are files named by task, in an order that sorts", async () => {
    const files = await new ResultsFolder(folder.path("out")).openWriter(101);
    for (const index of [100, 7]) await files.write(result(index, `task ${index}`));
    expect((await readdir(folder.path("out"))).sort()).to.deep.equal(["007.out", "100.out"]);
    expect(await readFile(folder.path("out", "007.out"), "utf8")).to.equal("task 7");
    expect([7, 8, 100].map((task) => files.written(task)?.bytes)).to.deep.equal([6, undefined, 8]);
  });

  it("the same bytes may be written again, others are refused and the file stays", async () => {
    const files = await new ResultsFolder(folder.path("out")).openWriter(1);
    await files.write(result(0, "same"));
    await files.write(result(0, "same"));
    let caught: unknown;
    await files.write(result(0, "other")).catch((error: unknown) => {
      caught = error;
    });
    expect(caught).to.include({ code: "OUTPUT_EXISTS", exitCode: 2 });
    expect(await readFile(folder.path("out", "0.out"), "utf8")).to.equal("same");
  });

  it("the fragment that an interrupted write left is completed, but a shorter result is not", async () => {
    const files = await new ResultsFolder(folder.path("out")).openWriter(3);
    const whole = "1".repeat(5000);
    for (const [index, length] of [0, 4096, 2].entries())
      await writeFile(folder.path("out", `${index}.out`), whole.slice(0, length));
    for (const index of [0, 1]) {
      await files.write(result(index, whole));
      expect(await readFile(folder.path("out", `${index}.out`), "utf8")).to.equal(whole);
    }
    expect(await files.write(result(2, whole)).catch(({ code }) => code)).to.equal("OUTPUT_EXISTS");
  });

  it("a task's folder does not appear if one of its files cannot be written", async () => {
    const files = new Map(["a", "b".repeat(300)].map((name) => [name, Buffer.from("1")]));
    const error = await writeFiles(folder.path("0.out"), { files, folders: [] }).catch((thrown) => thrown);
    expect(error).to.include({ code: "WRITE_FAILED", message: `${folder.path("0.out")} could not be written.` });
    expect(await readdir(folder.path())).to.deep.equal([]);
  });

  it("a table is replaced on Windows once its reader has closed it, and an error names that cause", async () => {
    let refusals = 3;
    using _ = changedFileFunction(
      "rename",
      (rename) => (from, to) => (refusals-- > 0 ? Promise.reject(systemError("EPERM", "rename")) : rename(from, to)),
    );
    expect(await replaceFile(folder.path("a.csv"), "new").catch(({ code }) => code)).to.equal("WRITE_FAILED");
    await asOnWindows(() => replaceFile(folder.path("a.csv"), "new"));
    expect(await readFile(folder.path("a.csv"), "utf8")).to.equal("new");
    const locked = asOnWindows(() => writing("a.csv", Promise.reject(systemError("EBUSY", "open"))));
    expect(await locked.catch(({ message }) => message)).to.include("Excel");
  });

  it("a task that is written again counts once", async () => {
    const files = await new ResultsFolder(folder.path("out")).openWriter(2);
    for (const index of [0, 1, 0]) await files.write(result(index, "same", index));
    expect(files.outcomes).to.include({ count: 2, failed: 1 });
    expect(files.failures()).to.have.length(1);
    expect(files.failures()[0]).to.deep.include({ index: 1, code: 1, output: "1.out", bytes: 4, steps: 1n });
  });

  it("has a sandboxed task's file with a colon, and says why the files of a damaged output are in one piece", async () => {
    const { bytes } = await buildProgram('console.log(1);\nrequire("fs").writeFileSync("/out/12:00.csv", "a");', {
      language: "javascript",
    });
    const limits = { steps: 10n ** 9n, pages: 1000, outputBytes: 10_000 };
    const ended = new Runner().run(
      compileProgram(pin(bytes).module),
      inputRegion({ stdin: new Uint8Array(0) }),
      limits,
    );
    const files = await new ResultsFolder(folder.path("out")).openWriter(2);
    await files.write({ ...result(0, ""), output: Buffer.from(ended.output) });
    expect(await readFile(folder.path("out", "0.out", "12:00.csv"), "utf8")).to.equal("a");
    expect(files.unreadable).to.equal(undefined);
    const forged = Buffer.from(ended.output).toString("latin1").replaceAll("12:00.csv", "../\x1b0.csv");
    await files.write({ ...result(1, ""), output: Buffer.from(forged, "latin1") });
    expect(files.unreadable).to.contain('"../\\x1B0.csv" is not a valid file name');
    expect((await readFile(folder.path("out", "1.out"), "utf8")).slice(0, 2)).to.equal("1\n");
  });

  it("a result that is removed for a retry counts as missing", async () => {
    const files = await new ResultsFolder(folder.path("out")).openWriter(2);
    for (const index of [0, 1]) await files.write(result(index, "no", 3));
    await files.remove(0);
    expect(files.outcomes).to.include({ count: 1, failed: 1 });
    expect([files.written(0), files.failures().map(({ index }) => index)]).to.deep.equal([undefined, [1]]);
  });

  it("a folder that cannot be made is an error", async () => {
    await writeFile(folder.path("file"), "");
    let caught: unknown;
    await new ResultsFolder(folder.path("file")).openWriter(1).catch((error: unknown) => {
      caught = error;
    });
    expect(caught).to.be.instanceOf(Error);
  });

  it("the root of a drive, which Windows refuses to make, can take them", async () => {
    using _ = changedFileFunction("mkdir", () => () => Promise.reject(systemError("EPERM", "mkdir")));
    await makeFolder("/");
    expect(await makeFolder(folder.path("new")).catch(({ code }) => code)).to.equal("EPERM");
  });

  it("names that Windows confuses or forbids are refused there before payment", async () => {
    const checks = [
      () => requireDistinctNames(folder.path("out"), ["A", "b", "a"]),
      () => checkTable(folder.path("12:00.csv"), false),
    ];
    for (const check of checks) {
      await check();
      expect(await asOnWindows(check).catch(({ code }) => code)).to.equal("USAGE");
    }
  });

  it("a folder is checked without being made", async () => {
    const failure = (path: string, repeated = false) =>
      checkFolder(path, repeated).then(
        () => undefined,
        (error: unknown) => (error as { code: string }).code,
      );
    expect(await failure(folder.path("new", "deep", "er"))).to.equal(undefined);
    expect(await readdir(folder.path())).to.not.include("new");
    await writeFile(folder.path("in-the-way"), "");
    expect(await failure(folder.path("in-the-way"))).to.equal("USAGE");
    expect(await failure(folder.path("in-the-way", "deeper"))).to.equal("USAGE");
    await new ResultsFolder(folder.path("made")).openWriter(1).then((files) => files.write(result(0, "")));
    expect(await failure(folder.path("made"))).to.equal("OUTPUT_EXISTS");
    expect(await failure(folder.path("made"), true)).to.equal(undefined);
  });

  it("tell how a task ended", () => {
    expect(outcome(result(0, ""))).to.equal("ok");
    expect(outcome(result(0, "", 3))).to.equal("exit code 3");
    expect(outcome({ kind: "trapped", code: 2, trap: "unreachable" })).to.equal("trap: unreachable");
    expect(() => requireAllOk([result(0, "")])).to.not.throw();
    expect(() => requireAllOk([result(0, ""), result(4, "", 1)])).to.throw(/Task 4 ended/);
    expect(() => requireAllOk([result(0, "", 2), result(4, "", 1)])).to.throw(/2 of 2 tasks/);
  });
});

describe("printing", () => {
  it("quotes a path for the shells of Windows", async () => {
    const quoted = await asOnWindows(() => ["\\\\nas\\내 폴더\\a", "a b\\"].map(argumentText));
    expect(quoted).to.eql(['"\\\\nas\\내 폴더\\a"', '"a b\\\\"']);
  });

  it("JSON holds amounts as decimal strings, bytes as hexadecimal, maps as objects", () => {
    const value = { amount: 10n ** 30n, bytes: Uint8Array.of(1, 255), map: new Map([["a", 1n]]) };
    expect(toJson(value)).to.equal('{"amount":"1000000000000000000000000000000","bytes":"0x01ff","map":{"a":"1"}}');
  });

  it("bytes of a Buffer are hexadecimal too", () => {
    expect(toJson({ output: Buffer.from([1, 2]) })).to.equal('{"output":"0x0102"}');
  });

  it("columns stand under each other", () => {
    expect(
      table(
        [
          ["1", 2],
          ["long", 3],
        ],
        { a: ([first]) => first, b: ([, second]) => second },
      ),
    ).to.equal("a     b\n1     2\nlong  3");
    expect(
      pairs([
        ["a", "1"],
        ["long", "2"],
      ]),
    ).to.equal("a     1\nlong  2");
    expect(count(1, "task")).to.equal("1 task");
    expect(count(2n, "batch", "batches")).to.equal("2 batches");
  });
});
