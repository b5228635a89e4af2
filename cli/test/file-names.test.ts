import { execFileSync } from "node:child_process";
import { existsSync, lstatSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { WASM_TRAITS } from "@conun/sdk/runtimes";
import { contentCid } from "@conun/sdk/storage";
import { expect } from "chai";
import * as fc from "fast-check";
import { withArchive } from "../../sdk/src/files/archive.ts";
import { encodeFileList } from "../../sdk/src/files/file-list.ts";
import { appendFolder, listOutFolder } from "../../sdk/src/node/containers/out-folder.ts";
import { storeFolder } from "../../sdk/src/node/containers/task-transfers.ts";
import { hashFile, storedContent } from "../../sdk/src/node/files/describe.ts";
import { checkReads, inputOf } from "../../sdk/src/requester/pipeline/reads.ts";
import { loadOutput, withStoredFiles } from "../../sdk/src/requester/pools/stored-results.ts";
import { agreementOf } from "../../sdk/src/requester/verify/compare-stored.ts";
import { asOnWindows, linuxPaths } from "../../test/lib/file-names.ts";
import { volume } from "../../test/lib/volume.ts";
import { ResultsFolder } from "../src/commands/job/results/folder.ts";
import { Recorder } from "../src/commands/job/results/recorder.ts";
import { temporaryFolder } from "./lib/cli.ts";

const { signal } = new AbortController();
const bytes = (text) => Buffer.from(text, "latin1");
const SUCCESS = { index: 0, kind: "halted", code: 0, steps: 1n };

/** The content of each file below a folder, by its path. Each character is a byte. */
function treeOf(folder, below = "") {
  const entries = readdirSync(bytes(`${folder}/${below}`), "latin1").flatMap((name) => {
    const path = bytes(`${folder}/${below}${name}`);
    return lstatSync(path).isDirectory()
      ? [...treeOf(folder, `${below}${name}/`)]
      : [[below + name, readFileSync(path, "latin1")]];
  });
  return new Map(entries);
}

describe("the names of a task's files", function () {
  this.timeout(300_000);
  const { path } = temporaryFolder();
  const blocks = new Map();
  const source = { storage: { get: async (cid) => blocks.get(cid) } };
  let folders = 0;

  before(function () {
    if (process.platform !== "linux") this.skip(); // other systems cannot create the task's files
  });

  async function store(file) {
    const stored = await hashFile(file);
    blocks.set(stored.cid, Buffer.concat(await Array.fromAsync(storedContent(file, stored, {}))));
    return stored;
  }

  /** A task that has written these files. Its result is read anew each time, in the small or the stored form. */
  async function taskWith(tree) {
    const out = path(`out-${++folders}`);
    for (const [name, content] of tree) {
      mkdirSync(bytes(dirname(`${out}/${name}`)), { recursive: true });
      writeFileSync(bytes(`${out}/${name}`), content);
    }
    writeFileSync(`${out}.stdout`, "printed");
    const listed = await listOutFolder(out);
    const output = await appendFolder(bytes("printed"), listed);
    const storeFiles = (files) => Promise.all(files.map(store));
    const list = await storeFolder("the output", listed, { storeFiles }, { bytes: 7, toFile: () => `${out}.stdout` });
    return {
      small: () => ({ ...SUCCESS, output }),
      stored: () => withStoredFiles({ ...SUCCESS, output: new Uint8Array(0) }, { output: list }, WASM_TRAITS, source),
    };
  }

  async function saved(result) {
    const out = path(`results-${++folders}`);
    const state = { runs: [{ id: "0x1" }], entries: [{ name: "0.out", run: 0, task: 0 }], leftovers: [], tables: [] };
    const folder = await new ResultsFolder(out).openWriter(1, undefined, new Recorder(out, state, "0x1", { signal }));
    await folder.write(result);
    return { out, folder, tree: treeOf(`${out}/0.out`) };
  }

  const numbered = (paths) => new Map(paths.map((name, at) => [name, `file ${at}`]));
  const forAnyNames = (check) =>
    fc.assert(fc.property(linuxPaths.map(numbered), check), { numRuns: volume(8, 200), endOnFailure: true });

  it("come back as they are, in small and large outputs, which can be reused and replaced", () =>
    forAnyNames(async (written) => {
      for (const form of Object.values(await taskWith(written))) {
        const { out, folder, tree } = await saved(form());
        const printed = folder.written(0).printed ?? "stdout";
        expect(tree).to.deep.equal(new Map([...written, [printed, "printed"]]));
        expect(written.has(printed)).to.equal(false);
        expect(await folder.recorder.inspect(0)).to.deep.include({ isComplete: true, edited: [] });
        await folder.remove(0);
        expect(existsSync(`${out}/0.out`)).to.equal(false);
      }
    }));

  it("are renamed on Windows, with a notice and without loss", () =>
    forAnyNames(async (written) => {
      for (const form of Object.values(await taskWith(written))) {
        const { out, folder, tree } = await asOnWindows(() => saved(form()));
        expect([...tree.values()].sort()).to.deep.equal([...written.values(), "printed"].sort());
        const names = [...tree.keys()].map((name) => bytes(name).toString());
        expect(new Set(names.map((name) => name.normalize().toUpperCase())).size).to.equal(tree.size);
        expect(names.join("/")).not.to.match(/[:\\\p{Cc}]/u);
        const moved = [...tree].filter(
          ([name, content]) => content !== (written.get(name) ?? (name === "stdout" && "printed")),
        );
        const log = folder.renamed.warning === undefined ? "" : readFileSync(`${out}/.renamed.txt`, "utf8");
        expect(log.split("\n").filter((line) => line.includes(" -> "))).to.have.length(moved.length);
        expect(log + folder.renamed.warning).not.to.match(/[^\P{C}\n]/u);
      }
    }));

  it("are compared by their bytes, and reach the next step of a pipeline", () =>
    forAnyNames(async (written) => {
      const { small, stored } = await taskWith(written);
      expect(await agreementOf(small(), stored(), 0, "")).not.to.equal(undefined);
      const { output } = await loadOutput(stored());
      const input = await inputOf([[0, output]], "/out", 1);
      const next = path(`next-${++folders}`);
      mkdirSync(next);
      execFileSync("tar", ["-xf", "-", "-C", next], { input, env: { ...process.env, LC_ALL: "C.UTF-8" } });
      expect(treeOf(next)).to.deep.equal(written);
    }));

  it("differ in a spot check if one byte does, and can be named in a pipeline's reads", async () => {
    const one = await taskWith(numbered(["a\xfe", "chr1:1\\2"]));
    const other = await taskWith(numbered(["a\xff", "chr1:1\\2"]));
    for (const form of ["small", "stored"])
      expect(await agreementOf(one[form](), other[form](), 0, "")).to.equal(undefined);
    checkReads("/out/chr1:1\\2");
    expect(`${Buffer.from(await inputOf([[0, one.small().output]], "/out/chr1:1\\2", 1))}`).to.equal("file 1");
  });

  it("cannot lead out of the task's folder or replace each other, whatever a worker sends", async () => {
    const file = { cid: await contentCid(bytes("x")), size: 1 };
    for (const names of [["../a"], [path("a")], ["a/../../b"], ["a\0"], ["a", "a"], ["a", "a/b"]]) {
      const output = withArchive(
        bytes(""),
        names.map((name) => ({ name: Buffer.from(name), content: bytes("x") })),
      );
      const out = path(`results-${++folders}`);
      const folder = await new ResultsFolder(out).openWriter(1);
      await folder.write({ ...SUCCESS, output });
      expect([...treeOf(out).keys()]).to.deep.equal(["0.out"]);
      expect(folder.unreadable).to.contain("cannot be read");
    }
    for (const names of [
      ["../a"],
      ["/a"],
      ["a\0"],
      ["a", "a"],
      ["a", "a/b"],
      ["\udc2e\udc2e/a"],
      ["é", "\udcc3\udca9"],
    ]) {
      const output = encodeFileList({ stream: file, files: names.map((name) => [name, file]), folders: [] });
      expect(withStoredFiles(SUCCESS, { output }, WASM_TRAITS, source).trap, JSON.stringify(names)).to.equal(
        "undelivered",
      );
    }
  });
});
