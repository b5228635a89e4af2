import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { taskFiles } from "@conun/vm/pack";
import { expect } from "chai";
import * as fc from "fast-check";
import { javascriptHost, text } from "../lib/scripts.ts";

const utf8 = new TextEncoder();

/** Does things to files below `root`, and prints what came of each. The same text runs in Node and as a program. */
const ACTIONS = `
const fs = require("fs");
const places = new Map();
for (const [name, a, b, n] of actions) {
  const [from, to] = [root + "/" + a, root + "/" + b];
  let result;
  try {
    if (name === "write") fs.writeFileSync(from, b.repeat(n));
    else if (name === "append") fs.appendFileSync(from, b.repeat(n));
    else if (name === "read") result = fs.readFileSync(from, "utf8");
    else if (name === "list") result = fs.readdirSync(from).sort();
    else if (name === "mkdir") fs.mkdirSync(from);
    else if (name === "deep") fs.mkdirSync(to + "/" + a, { recursive: true });
    else if (name === "rmdir") fs.rmdirSync(from);
    else if (name === "unlink") fs.unlinkSync(from);
    else if (name === "rename") fs.renameSync(from, to);
    else if (name === "stat") result = [fs.statSync(from).isDirectory(), fs.statSync(from).isFile() && fs.statSync(from).size];
    else if (name === "truncate") fs.truncateSync(from, n);
    else if (name === "patch") {
      const fd = fs.openSync(from, "r+");
      try {
        fs.writeSync(fd, b, n);
        const bytes = Buffer.alloc(9);
        result = fs.readSync(fd, bytes, 0, 9, 1);
      } finally {
        fs.closeSync(fd);
      }
    }
  } catch (error) {
    result = error.code;
  }
  console.log(JSON.stringify([name, result]));
}`;

const NAMES = ["a", "b", "c", "a/b", "a/c", "b/a", "a/b/c", "가", "a/../b", "./c", "a//b"];
const KINDS = [
  ...["write", "append", "read", "list", "mkdir", "deep", "rmdir", "unlink", "rename", "stat", "truncate", "patch"],
];

describe("files of packed programs", function () {
  this.timeout(120_000);
  const folder = mkdtempSync(join(tmpdir(), "conun-files-"));
  after(() => rmSync(folder, { recursive: true }));

  const data = new Uint8Array(300_000).map((_, at) => at * 7);
  const run = javascriptHost({
    files: new Map([
      ["data/genome.fa", utf8.encode(">1\nACGT\n")],
      ["data/large.bin", data],
      ["data/empty", new Uint8Array(0)],
      ["data/사람/이름.txt".normalize("NFD"), utf8.encode("김")],
    ]),
    env: { MODEL: "small" },
  });
  const print = (code: string): string => {
    const { kind, code: exit, output, log } = run(code);
    expect([kind, exit], text(log)).to.deep.equal(["halted", 0]);
    return text(output).trimEnd();
  };

  it("behave as Node's do on Linux, whatever is done to them", async () => {
    const action = fc.tuple(
      fc.constantFrom(...KINDS),
      fc.constantFrom(...NAMES),
      fc.constantFrom(...NAMES),
      fc.integer({ min: 0, max: 40_000 }),
    );
    let number = 0;
    await fc.assert(
      fc.property(fc.array(action, { minLength: 30, maxLength: 120 }), (actions) => {
        const root = join(folder, String(number++));
        const given = `const actions = ${JSON.stringify(actions)}; const root = `;
        const make = `require("fs").mkdirSync(${JSON.stringify(root)});`;
        const node = execFileSync(process.execPath, ["--eval", `${make}${given}${JSON.stringify(root)};${ACTIONS}`]);
        expect(print(`${given}"/tmp";${ACTIONS}`)).to.equal(text(node).trimEnd());
      }),
      { numRuns: 12 },
    );
  });

  it("are found by either form of a Korean name, and listed once", () => {
    const forms = ["NFC", "NFD"].map((form) => JSON.stringify("/data/사람/이름.txt".normalize(form)));
    expect(print(`console.log(...[${forms}].map((name) => require("fs").readFileSync(name, "utf8")))`)).to.equal(
      "김 김",
    );
    expect(print('console.log(require("fs").readdirSync("/data").join())')).to.equal("empty,genome.fa,large.bin,사람");
  });

  it("are read from any place, also by a relative path, and cannot be changed", () => {
    const code = `
      const fs = require("fs");
      const fd = fs.openSync("data/large.bin", "r");
      const bytes = Buffer.alloc(4);
      fs.readSync(fd, bytes, 0, 4, 299_998);
      console.log(fs.statSync("data/large.bin").size, [...bytes]);
      for (const change of [() => fs.writeFileSync("/data/x", ""), () => fs.unlinkSync("/data/empty"), () => fs.mkdirSync("/data/x")]) {
        try { change(); } catch (error) { console.log(error.code); }
      }`;
    expect(print(code)).to.equal(`300000 [ ${data[299_998]}, ${data[299_999]}, 0, 0 ]\nEROFS\nEROFS\nEROFS`);
  });

  it("that are left in /out come back, with what was printed before them", () => {
    const code = `
      const fs = require("fs");
      console.log("done");
      fs.mkdirSync("/out/plots/deep", { recursive: true });
      fs.mkdirSync("/out/none");
      fs.writeFileSync("/out/plots/a.bin", Buffer.from([0, 255, 1]));
      fs.writeFileSync("/out/한글.txt", "x".repeat(100_000));
      fs.writeFileSync("/tmp/gone", "x");`;
    const { stdout, files, folders } = taskFiles(run(code).output);
    expect(text(stdout)).to.equal("done\n");
    expect([...files.keys()]).to.deep.equal(["plots/a.bin", "한글.txt"]);
    expect([...(files.get("plots/a.bin") as Uint8Array)]).to.deep.equal([0, 255, 1]);
    expect(files.get("한글.txt")?.length).to.equal(100_000);
    expect(folders).to.deep.equal(["plots/deep", "none"]);
  });

  it("and memory do not come in each other's way, however both grow", () => {
    const code = `
      const fs = require("fs");
      const kept = [];
      for (let round = 0; round < 30; round++) {
        fs.writeFileSync("/tmp/" + round, String(round).repeat(50_000));
        kept.push(new Uint8Array(200_000).fill(round));
      }
      const isWhole = kept.every((bytes, round) => bytes.every((byte) => byte === round));
      const areWhole = kept.every((_, round) => fs.readFileSync("/tmp/" + round, "utf8") === String(round).repeat(50_000));
      console.log(isWhole, areWhole);`;
    expect(print(code)).to.equal("true true");
  });

  it("stand beside the program's streams", () => {
    const code = `
      const fs = require("fs");
      fs.writeFileSync("/dev/stdout", "out\\n");
      fs.writeFileSync("/dev/null", "nothing");
      fs.appendFileSync("/dev/stderr", "err");
      console.log(process.env.MODEL, fs.readdirSync("/dev").join());`;
    expect(text(run(code).log)).to.equal("err");
    expect(print(code)).to.equal("out\nsmall null,stderr,stdin,stdout");
  });

  it("/dev/null has places, at which it keeps nothing; a stream has none", () => {
    const code = (name: string) => `
      const fs = require("fs");
      const fd = fs.openSync("/dev/${name}", "r+");
      try {
        console.log(fs.writeSync(fd, "abc", 5), fs.readSync(fd, Buffer.alloc(3), 0, 3, 5));
      } catch {
        console.log("refused");
      }`;
    expect(["null", "stderr"].map((name) => print(code(name)))).to.deep.equal(["3 0", "refused"]);
  });
});
