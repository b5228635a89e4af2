import { gunzipSync } from "node:zlib";
import { expect } from "chai";
import { strFromU8, unzipSync } from "fflate";
import { evaluator } from "./support/evaluator.ts";

const OPEN = 'open("a", "w")';
/** Each leaves "data" in the file `a`, without closing it. */
const HOLDERS = {
  "a global": `f = ${OPEN}; f.write("data")`,
  "a CSV writer": `import csv; w = csv.writer(${OPEN}, lineterminator=""); w.writerow(["data"])`,
  "a bound method": `write = ${OPEN}.write; write("data")`,
  "a closure": `def make(f): return lambda: f.write("data")\nwrite = make(${OPEN}); write()`,
  "a default argument": `def write(f=${OPEN}): f.write("data")\nwrite()`,
  "a class": `class Log: f = ${OPEN}\nLog.f.write("data")`,
  "a set": `files = {${OPEN}}\nfor f in files: f.write("data")\ndel f`,
  "a cache": `import functools\nfile = functools.cache(lambda: ${OPEN}); file().write("data")`,
  "a library module": `import os; os.log = ${OPEN}; os.log.write("data")`,
  "an unreachable cycle": `c = [${OPEN}]; c.append(c); c[0].write("data"); del c`,
  "a suspended generator": `def g():\n with ${OPEN} as f:\n  try: yield\n  finally: f.write("data")\nx = g(); next(x)`,
  "standard output": `import sys; sys.stdout = ${OPEN}; print("data", end="")`,
  "a wrapper made later": `import io; raw = open("a", "wb"); text = io.TextIOWrapper(raw); text.write("data")`,
  "a file class of the script": `import io\nclass Late(io.TextIOBase):\n def close(self): self.files[0].write("data")
f = ${OPEN}; late = Late(); late.files = [f]`,
  "an atexit function": `import atexit; f = ${OPEN}; atexit.register(lambda: f.write("data"))`,
  "a finalizer that uses a global": `f = ${OPEN}\nclass A:\n def __del__(self): f.write(TEXT)\na = A(); TEXT = "data"`,
  "a finalizer that opens it": `class A:\n def __del__(self): A.f = ${OPEN}; A.f.write("data")\na = A()`,
};

describe("a script that ends", function () {
  this.timeout(120_000);

  describe("in Python", () => {
    const run = evaluator("python");

    for (const [holder, source] of Object.entries(HOLDERS)) {
      it(`closes a file held by ${holder}`, async () => {
        const { code, files, stderr } = await run(source);
        expect([code, stderr, files.a?.toString()]).to.deep.equal([0, "", "data"]);
      });
    }

    it("closes files after sys.exit and after an uncaught exception", async () => {
      for (const [ending, exit] of [
        ["import sys; sys.exit(3)", 3],
        ["exit('message')", 1],
        ["1 / 0", 1],
      ]) {
        const { code, files } = await run(`${HOLDERS["a CSV writer"]}\n${ending}`);
        expect([code, files.a?.toString()]).to.deep.equal([exit, "data"]);
      }
    });

    it("completes compressed files, from the outermost wrapper inwards", async () => {
      const { files, stderr } = await run(`import csv, gzip, io, zipfile
write = gzip.open("a.gz", "wb").write; write(b"data")
table = csv.writer(gzip.open("b.gz", "wt")); table.writerow(["data"])
raw = open("c.gz", "wb"); packed = gzip.GzipFile(fileobj=raw, mode="wb"); packed.write(b"data")
archive = zipfile.ZipFile("d.zip", "w"); archive.writestr("one", "1")
member = io.TextIOWrapper(archive.open("two", "w")); member.write("2")
file = open("e.zip", "wb"); other = zipfile.ZipFile(file, "w"); other.writestr("three", "3")`);
      const texts = ["a.gz", "b.gz", "c.gz"].map((name) => gunzipSync(files[name]).toString());
      const members = Object.values({ ...unzipSync(files["d.zip"]), ...unzipSync(files["e.zip"]) });
      expect(texts).to.deep.equal(["data", "data\r\n", "data"]);
      expect([stderr, ...members.map((bytes) => strFromU8(bytes))]).to.deep.equal(["", "1", "2", "3"]);
    });

    it("runs each finalizer once, after atexit functions, and goes on if one fails", async () => {
      const { code, stdout, stderr } = await run(`import atexit
class A:
  def __init__(self, n): self.n = n
  def __del__(self): print(6 // self.n)
a, b, c = A(1), A(0), A(2)
atexit.register(print, "first")`);
      expect([code, stdout]).to.deep.equal([0, "first\n6\n3\n"]);
      expect(stderr).to.contain("ZeroDivisionError");
    });

    it("prints what a second wrapper of standard output holds", async () => {
      for (const source of [
        "import io, sys; sys.stdout = io.TextIOWrapper(sys.stdout.detach()); print('data')",
        "import io, sys; write = io.TextIOWrapper(sys.stdout.buffer).write; write('data\\n')",
        "write = open(1, 'w').write; write('data\\n')",
      ]) {
        expect(await run(source), source).to.include({ code: 0, stdout: "data\n" });
      }
    });
  });

  describe("in Python without a snapshot", () => {
    const run = evaluator("python", { snapshot: false });

    it("has written a bare file name to /out", async () => {
      const { files, stderr } = await run(HOLDERS["a CSV writer"]);
      expect(files.a?.toString(), stderr).to.equal("data");
    });
  });

  describe("in Ruby", () => {
    const run = evaluator("ruby");

    it("runs at_exit blocks, last first, and flushes open files", async () => {
      const { code, stdout, files, stderr } = await run(`f = File.open("a", "w"); f.write("da")
at_exit { f.write("ta"); puts "second"; exit 4 }
at_exit { puts $!.message }
raise "first"`);
      expect([code, stdout, files.a?.toString()], stderr).to.deep.equal([4, "first\nsecond\n", "data"]);
    });
  });

  describe("in JavaScript", () => {
    const run = evaluator("javascript");

    it("calls the listeners of exit, however it ends", async () => {
      const save = `process.on("exit", (code) => require("fs").writeFileSync("a", "code " + code));`;
      for (const [ending, exit] of [
        ["", 0],
        ["process.exit(3)", 3],
        ["null.x", 1],
        ["Promise.reject(1)", 1],
      ]) {
        const { code, files } = await run(save + ending);
        expect([code, files.a?.toString()]).to.deep.equal([exit, `code ${exit}`]);
      }
    });

    it("goes on with the work that listeners of beforeExit and of errors start", async () => {
      const { code, stdout } = await run(`process.once("beforeExit", () => setTimeout(() => console.log("late")));
process.on("uncaughtException", (error) => console.log(error));
process.on("unhandledRejection", (error) => console.log(error));
Promise.reject("rejected"); setTimeout(() => { throw "thrown"; });`);
      expect([code, stdout]).to.deep.equal([0, "rejected\nthrown\nlate\n"]);
    });

    it("keeps what was written to streams, ended or not", async () => {
      const { stdout, files } = await run(`const { createWriteStream } = require("fs");
createWriteStream("a").write("data");
createWriteStream("b").end("6869", "hex").on("finish", () => console.log("finished"));`);
      expect([stdout, `${files.a}`, `${files.b}`]).to.deep.equal(["finished\n", "data", "hi"]);
    });
  });
});
