import { win32 } from "node:path";
import { decodeName, encodeName, PORTABLE_NAMES, printableName, withAllowedNames } from "@conun/vm/internal";
import { taskFiles } from "@conun/vm/pack";
import { expect } from "chai";
import * as fc from "fast-check";
import { asOnWindows, linuxPaths } from "../../../test/lib/file-names.ts";
import { volume } from "../../../test/lib/volume.ts";
import { javascriptHost } from "../lib/scripts.ts";

/** An archive as a program writes it, with one empty file. */
function archive(name: string, change: (view: DataView) => void = () => {}): Uint8Array {
  const path = new TextEncoder().encode(name);
  const at = 30 + path.length;
  const end = at + 46 + path.length;
  const bytes = new Uint8Array(end + 26);
  const view = new DataView(bytes.buffer);
  view.setUint32(0, 0x04034b50, true);
  view.setUint16(26, path.length, true);
  bytes.set(path, 30);
  view.setUint32(at, 0x02014b50, true);
  view.setUint16(at + 28, path.length, true);
  bytes.set(path, at + 46);
  view.setUint32(end, 0x06054b50, true);
  view.setUint16(end + 8, 1, true);
  view.setUint16(end + 10, 1, true);
  view.setUint32(end + 12, end - at, true);
  view.setUint32(end + 16, at, true);
  view.setUint16(end + 20, 4, true);
  bytes.set(new TextEncoder().encode("/out"), end + 22);
  change(view);
  return bytes;
}

describe("outputs with files", () => {
  it("are taken apart; all others are standard output", () => {
    expect([...taskFiles(archive("a/b.txt")).files.keys()]).to.deep.equal(["a/b.txt"]);
    for (const output of [new Uint8Array(0), new TextEncoder().encode("PK /out"), archive("a").subarray(0, -1)]) {
      expect(taskFiles(output)).to.deep.equal({ stdout: output, files: new Map(), folders: [] });
    }
  });

  it("list folders that hold nothing, and no others", () => {
    const run = javascriptHost();
    const code = `
      const fs = require("fs");
      for (const path of ["a/b/c", "a/b-", "a!", "d"]) fs.mkdirSync("/out/" + path, { recursive: true });
      fs.writeFileSync("/out/d/e", "");`;
    const { folders, files } = taskFiles(run(code).output);
    expect([[...folders].sort(), [...files.keys()]]).to.deep.equal([["a!", "a/b-", "a/b/c"], ["d/e"]]);
  });

  it("cannot lead out of the folder into which they are written", () => {
    for (const name of ["../a", "/a", "a/../../b", "a//b", "", ".", "a/\0"]) {
      expect(() => taskFiles(archive(name)), JSON.stringify(name)).to.throw(/not a valid file name/);
    }
  });

  it("keep the names that Linux allows, which are renamed on Windows and cannot lead out there", async () => {
    for (const name of ["a\\b", "C:x", "C:/x", "..\\..\\a", "\\\\host\\a", ".. /a", "a\nb"]) {
      expect([...taskFiles(archive(name)).files.keys()]).to.deep.equal([name]);
      const { files, renamed } = await asOnWindows(() => taskFiles(archive(name)));
      const [local] = files.keys();
      expect([...renamed]).to.deep.equal([[local, name]]);
      expect(win32.resolve("D:\\out", local)).to.equal(`D:\\out\\${local.replace("/", "\\")}`);
    }
  });

  it("keep a byte order mark at the start of a name", () => {
    expect([...taskFiles(archive("\ufeffa")).files.keys()]).to.deep.equal(["\ufeffa"]);
  });

  it("that were cut or changed are refused, without reading beyond them", () => {
    const whole = archive("a");
    for (let at = 0; at < whole.length - 26; at++) {
      const bytes = archive("a", (view) => view.setUint8(at, view.getUint8(at) ^ 0xff));
      try {
        expect(taskFiles(bytes).files.size).to.be.at.most(1);
      } catch (error) {
        expect((error as Error).message).to.match(/cannot be read/);
      }
    }
  });
});

describe("file names", function () {
  this.timeout(120_000);
  const portable = (...paths) => [
    ...withAllowedNames({ files: new Map(paths.map((path) => [path, 0])), folders: [] }, PORTABLE_NAMES).files.keys(),
  ];

  it("are escaped or numbered where a system forbids them, and allowed names go first", () => {
    const cases = [
      ["chr1:1-100.txt", "chr1%3A1-100.txt"],
      ["a:b.tar.gz", "a%3Ab~2.tar.gz"],
      ["a%3Ab.tar.gz", "a%3Ab.tar.gz"],
      ["nul.txt", "%6Eul.txt"],
      ["null", "null"],
      ["end./end ", "end%2E/end%20"],
      ["caf\udce9", "caf%E9"],
      ["x/A/1", "x/A/1"],
      ["x/a/2", "x/a~2/2"],
      ["y/e\u0301", "y/e\u0301"],
      ["y/\u00e9", "y/\u00e9~2"],
      [`z/${"é".repeat(125)}:.csv`, `z/${"é".repeat(124)}~2.csv`],
    ];
    expect(portable(...cases.map(([given]) => given))).to.deep.equal(cases.map(([, local]) => local));
  });

  it("keep their bytes, can be printed, and become distinct names that Windows and macOS accept", async () => {
    const property = fc.property(linuxPaths, (raw) => {
      const paths = raw.map((path) => decodeName(Buffer.from(path, "latin1")));
      expect(paths.map((path) => Buffer.from(encodeName(path)).toString("latin1"))).to.deep.equal(raw);
      expect(printableName(paths.join())).not.to.match(/\p{C}/u);
      const local = portable(...paths);
      expect(portable(...paths.toReversed()).toReversed()).to.deep.equal(local);
      expect(portable(...local)).to.deep.equal(local);
      for (const name of local.flatMap((path) => path.split("/"))) {
        expect(name).not.to.match(/[<>:"\\|?*\p{Cc}\p{Cs}]|[. ]$|^$|^(con|nul|com1) *(\.|$)/iu);
        expect(Buffer.byteLength(name)).to.be.at.most(255);
      }
      const entries = (some) => new Set(some.flatMap((path) => [path, path.split("/")[0]])).size;
      expect(entries(local.map((path) => path.normalize("NFC").toUpperCase()))).to.equal(entries(paths));
    });
    await fc.assert(property, { numRuns: volume(100, 1000) });
  });
});
