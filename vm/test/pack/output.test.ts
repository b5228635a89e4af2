import { taskFiles } from "@conun/vm/pack";
import { expect } from "chai";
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
    for (const name of ["../a", "/a", "a/../../b", "a\\b", "C:x", "a//b", "", ".", "a/\0"]) {
      expect(() => taskFiles(archive(name)), JSON.stringify(name)).to.throw(/not a valid file name/);
    }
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
