import { rejects } from "node:assert/strict";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gzipSync } from "node:zlib";
import { WASM_TRAITS } from "@conun/sdk/runtimes";
import { HeliaStorage } from "@conun/storage-node";
import { taskFiles } from "@conun/vm/pack";
import { expect } from "chai";
import { decodeFileList, encodeFileList, filesArgument } from "../src/files/file-list.ts";
import { InputCache } from "../src/node/containers/input-cache.ts";
import { TaskFiles } from "../src/node/files/task-files.ts";
import { Selection } from "../src/node/upload/selection.ts";
import { loadingComparer, loadOutput, withStoredFiles } from "../src/requester/pools/stored-results.ts";
import { compareResults } from "../src/requester/verify/compare-stored.ts";
import { isMismatch } from "../src/requester/verify/finding.ts";
import { contentCid } from "../src/storage/blocks/write-file.ts";
import { deriveSeed } from "../src/storage/publish/seeds.ts";

describe("the files of container tasks", function () {
  this.timeout(120_000);
  const storage = new HeliaStorage({ dataDir: null, listen: [] });
  const store = (content) => storage.put(Buffer.from(content));
  const absent = async (text) => ({ cid: await contentCid(Buffer.from(text)), size: text.length });
  const resultOf = (stream, files = {}, folders = []) => {
    const output = encodeFileList({ stream, files: Object.entries(files), folders });
    return withStoredFiles({ kind: "halted", code: 0, output: new Uint8Array(0) }, { output }, WASM_TRAITS, {
      storage,
    });
  };
  let folder: string;

  before(() => storage.start());
  after(() => storage.stop());
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "conun-task-files-"));
  });
  afterEach(() => rmSync(folder, { recursive: true }));

  it("refuses a list whose paths leave their folder or clash", async () => {
    const file = await absent("a");
    const decoded = (...paths) =>
      decodeFileList(encodeFileList({ files: paths.map((path) => [path, file]), folders: [] }));
    expect(decoded("a", "a.b/c", "-r", "__proto__", "chr1:5", "a\\b").files).to.have.length(6);
    for (const path of ["", "/a", "a/", "..", "a/../../b", "a\nb", "x".repeat(256)])
      expect(decoded(path), path).to.equal(undefined);
    expect(decoded("a", "a")).to.equal(undefined);
    expect(decoded("a", "a.b", "a/b")).to.equal(undefined);
  });

  it("gives tasks over different files different seeds", async () => {
    const seedOf = async (text) =>
      deriveSeed(
        { stdin: Buffer.alloc(0), args: [filesArgument({ stream: await absent(text), files: [], folders: [] })] },
        0,
      );
    expect(await seedOf("a")).not.to.equal(await seedOf("b"));
  });

  it("lists a local folder through its links, reports those that lead out, and refuses a loop", async () => {
    mkdirSync(join(folder, "in/empty"), { recursive: true });
    writeFileSync(join(folder, "outside"), "abc");
    symlinkSync("../outside", join(folder, "in/link"));
    const links = [];
    const list = () =>
      new TaskFiles({ selection: new Selection({}), onOutside: (link) => links.push(link) }).listOf(
        { files: { x: join(folder, "in") } },
        (_, size) => size,
      );
    expect(await list()).to.eql({ files: [["x/link", 3]], folders: ["x/empty"] });
    expect(links).to.eql([join(folder, "in/link")]);
    symlinkSync("..", join(folder, "in/empty/up"));
    await rejects(list(), /link to a folder that contains it/);
  });

  it("sends local files under their names, or refuses them with a printable message", async () => {
    const listed = (...names) => {
      const sent = mkdtempSync(join(folder, "in"));
      for (const name of names) writeFileSync(Buffer.from(`${sent}/${name}`, "latin1"), "");
      return new TaskFiles({ selection: new Selection({}), onOutside: () => undefined }).listOf(
        { files: { x: sent } },
        () => 0,
      );
    };
    const names = [".conun-notes", "CON", "a.", "a:b", "a\\b", "b ", "con", "n".repeat(255)];
    const { files } = await listed(...names, ".conun-0123.partial");
    expect(files.map(([name]) => name).sort()).to.eql(names.map((name) => `x/${name}`));
    await rejects(listed("a\n\xc2\x9b"), /"x\/a\\x0A\\xC2\\x9B" cannot be the name/);
    await rejects(listed("a\xff"), /a\\xff is not encoded in UTF-8/);
  });

  it("reads a stored output as a small one, and as a failure if it is missing, invalid or too large", async () => {
    const loaded = await loadOutput(resultOf(await store("printed"), { "a/b": await store("file") }, ["c"]));
    const { stdout, files, folders } = taskFiles(Buffer.from(loaded.output));
    expect([loaded.code, `${stdout}`, `${files.get("a/b")}`, folders]).to.eql([0, "printed", "file", ["c"]]);
    const missing = await absent("never stored");
    expect(await loadOutput(resultOf(missing))).to.include({ kind: "trapped", trap: "undelivered" });
    expect(resultOf({ ...missing, size: 2 ** 31 })).to.include({ kind: "trapped", trap: "undelivered" });
    expect(await loadOutput(resultOf({ ...missing, size: 2 ** 29 }))).to.include({
      kind: "trapped",
      trap: "outputLimit",
    });
  });

  describe("in spot checks", () => {
    const differences = async (a, b, ignored = "") =>
      (await Array.fromAsync(compareResults(a, b, 1e-4, ignored)))
        .filter(([, finding]) => isMismatch(finding))
        .map(([path]) => path);
    const agree = async (a, b) => (await differences(resultOf(await store(a)), resultOf(await store(b)))).length === 0;

    it("applies the tolerance to long texts whose numbers differ in length", async () => {
      const table = (number, end = "\n") => `${"name".repeat(50)} ${number}${end}`.repeat(6000);
      expect(await agree(table("0.5"), table("0.4999999"))).to.equal(true);
      expect(await agree(table("0.4999999", ","), table("0.5", ","))).to.equal(true);
      expect(await agree(`${table("0.5")}1.5`, `${table("0.4999999")}1.6`)).to.equal(false);
      expect(await agree(table("0.5"), `${table("0.5")}more\n`)).to.equal(false);
      expect(await agree(table("0.5"), "")).to.equal(false);
    });

    it("compares stored gzip files by content, and accepts equal ones that are damaged", async () => {
      const packed = gzipSync("0.5\n".repeat(1000));
      expect(await agree(packed, gzipSync("0.4999999\n".repeat(1000), { level: 0 }))).to.equal(true);
      expect(await agree(packed, gzipSync("0.6\n".repeat(1000)))).to.equal(false);
      const cut = packed.subarray(0, -1);
      expect(await differences(resultOf(await store(cut)), { output: cut })).to.eql([]);
    });

    it("never gives a user's comparison empty outputs in place of stored ones", async () => {
      const compare = loadingComparer((a, b) => a.text().toLowerCase() === b.text().toLowerCase());
      const one = resultOf(await store("a"));
      expect(await compare(one, resultOf(await store("A")))).to.equal(true);
      expect(await compare(one, resultOf(await store("b")))).to.equal(false);
      const huge = { ...(await absent("huge")), size: 2 ** 29 };
      expect(await compare(resultOf(await store("a"), { huge }), resultOf(await store("b"), { huge }))).to.equal(false);
    });

    it("applies it to long arrays", async () => {
      const npy = (value, last) => {
        const header = "{'descr': '<f8', 'fortran_order': False, 'shape': (100000,), }";
        const data = new Float64Array(100_000).fill(value).fill(last, -1);
        const start = `\x93NUMPY\x01\0${String.fromCharCode(header.length)}\0${header}`;
        return Buffer.concat([Buffer.from(start, "latin1"), Buffer.from(data.buffer)]);
      };
      expect(await agree(npy(1, 2), npy(1.000001, 2))).to.equal(true);
      expect(await agree(npy(1, 2), npy(1.000001, 2.1))).to.equal(false);
    });

    it("downloads no equal or ignored file, and blames a missing file only if the other exists", async () => {
      const same = await absent("same");
      const one = resultOf(same, { "a.log": await absent("1"), data: await store("right") });
      const other = resultOf(same, { "a.log": await absent("2"), data: await absent("wrong") });
      expect(await differences(one, other, "*.log")).to.eql(["data"]);
      await rejects(differences(one, other), { code: "STORAGE_NOT_FOUND" });
      expect(await differences(resultOf(await store("0.5")), { output: Buffer.from("0.500001") })).to.eql([]);
    });
  });

  describe("in a worker's cache", () => {
    const request = { storage, requester: "a", diskBytes: 0 };
    const use = async (cache, file, changes = {}) => {
      using held = await cache.acquire([file], { ...request, ...changes });
      return held.pathOf(file);
    };

    it("evicts the least recently used, and serves the others without storage, also after a restart", async () => {
      const [a, b, c] = await Promise.all(["aaaa", "bbbb", "cccc"].map(store));
      const cache = new InputCache(folder, 9);
      const paths = [];
      for (const file of [a, b, a, c]) paths.push(await use(cache, file));
      expect(paths.map(existsSync)).to.eql([true, false, true, true]);
      const restarted = new InputCache(folder, 9);
      expect(readFileSync(await use(restarted, a, { storage: undefined }), "utf8")).to.equal("aaaa");
      expect(await use(restarted, a, { requester: "b" })).not.to.equal(paths[0]);
      expect(existsSync(paths[3])).to.equal(false);
      await rejects(restarted.acquire([a, b, c], request), /the input cache holds/);
    });

    it("makes a task wait for room that another holds, and frees that of one that failed or left", async () => {
      const [a, b] = await Promise.all(["aaaa", "bbbb"].map(store));
      const cache = new InputCache(folder, 5);
      await rejects(use(cache, await absent("none")), { code: "STORAGE_NOT_FOUND" });
      const held = await cache.acquire([a], request);
      await rejects(use(cache, b, { signal: AbortSignal.timeout(200) }), { name: "TimeoutError" });
      const waiting = Promise.all([use(cache, b), use(cache, b)]);
      held[Symbol.dispose]();
      expect((await waiting).map((path) => readFileSync(path, "utf8"))).to.eql(["bbbb", "bbbb"]);
      expect(existsSync(held.pathOf(a))).to.equal(false);
    });
  });
});
