import { execFileSync } from "node:child_process";
import { gunzipSync } from "node:zlib";
import { expect } from "chai";
import { strFromU8, unzipSync } from "fflate";
import { expectFailures, expectOutputs, expectSeeded } from "./support/differences.ts";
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

const MAXSIZE = `import collections, csv, itertools, sys, zlib, gzip
from sys import *
csv.field_size_limit(sys.maxsize)
print(min(maxsize, 5 * 10**9), "a b".split(" ", maxsize), list(itertools.islice("ab", maxsize)), "abc"[1:maxsize],
  len(collections.deque("ab", maxsize)), next(iter(range(maxsize))), gzip.decompress(gzip.compress(b"x")))`;
const MAXSIZE_PRINTS = "5000000000 ['a', 'b'] ['a', 'b'] bc 2 0 b'x'\n";

/** Each defines `down(n)`, which calls itself through C code and gives n. */
const RECURSIONS = {
  "functools.cache": "import functools\n@functools.cache\ndef down(n): return n and down(n - 1) + 1",
  "a generator": "def down(n): return n and sum(down(n - 1) for _ in [0]) + 1",
  "a constructor": "class down:\n def __new__(cls, n): return n and down(n - 1) + 1",
  "a sort key":
    "def down(n):\n got = []\n sorted([n], key=lambda n: got.append(n and down(n - 1) + 1))\n return got[0]",
};

const DATES =
  "import copy, dataclasses, logging, sys, time; from datetime import date, datetime, timedelta, timezone\n";
const SEARCH = `def search(rounds):
    end, done = time.monotonic() + 5, 0
    while done < rounds and time.monotonic() < end:
        done += 1
    return done\n`;

/** The tests of dates and clocks, for each way in which Python is started. */
function describePythonClock(evaluate: ReturnType<typeof evaluator>) {
  const run = (source: string, task = 0) => evaluate(DATES + source, task);

  it("fails when the script uses today's date, even if it catches all exceptions", () =>
    expectFailures(run, "date", [
      "try: print(date.today().year - 1990)\nexcept BaseException: pass",
      "def now(): return datetime.now(timezone.utc)\nnow().year",
      "print(datetime.today())",
      "f'{datetime.now() - timedelta(7):%d.%m.}'",
      "datetime.now() - datetime(1990, 1, 1)",
      "datetime(2020, 1, 1) < datetime.now()",
      "datetime.fromtimestamp(time.time()).isoformat()",
      "@dataclasses.dataclass\nclass Row: at: object = dataclasses.field(default_factory=datetime.now)\nprint(Row())",
      "time.strftime('%Y')",
      "time.localtime().tm_year",
      "time.strftime('%F', time.gmtime(int(time.time())))",
      "time.ctime()",
      "print(time.strftime('%H:%M:%S'))",
      "print(datetime.now().time())",
      "born = 631152000; print((time.time() - born) // 86400)",
      "time.time() - 3600 > datetime(2020, 1, 1).timestamp()",
      "logging.basicConfig(stream=sys.stdout); logging.error('%s', datetime.now())",
      "print(datetime.now(), file=open('a', 'w'))",
      "rows = []; print(rows.append(f'{datetime.now()}'), file=sys.stderr)",
      "print(year := datetime.now().year, file=sys.stderr)",
      "def f():\n  day = time.strftime('%F')\n  print(day, file=sys.stderr)\n  return day\nf()",
      ...["date('now')", "strftime('%Y', 'now')", "julianday()", "current_date"].map(
        (value) => `import sqlite3; sqlite3.connect(':memory:').execute("select ${value}")`,
      ),
    ]));

  it("lets scripts time their work, log, and stamp their files", () =>
    expectOutputs(run, {
      "start = datetime.now(); time.sleep(2); took = datetime.now() - copy.copy(start); print(took.days, took.seconds, start < datetime.now())":
        "0 2 True",
      "start = time.time(); print(1 / (time.time() - start) > 0)": "True",
      "logging.basicConfig(format='%(asctime)s'); logging.error('x'); print(date(2000, 1, 1).strftime('%Y'))": "2000",
      "print(len(time.strftime('%M:%S', time.localtime()) + f'{datetime.now():%f %%}'), time.strftime('%Y', time.gmtime(0)))":
        "13 1970",
      "time.time(); print(datetime.fromtimestamp(946684800, timezone.utc).date())": "2000-01-01",
      "import gzip, tempfile, zipfile\nwith zipfile.ZipFile(tempfile.TemporaryFile(), 'w') as z: z.writestr('a', gzip.compress(b'a'))":
        "",
    }));

  it("lets scripts write the date to standard error", () =>
    expectOutputs(run, {
      [`log = logging.getLogger("a"); logging.basicConfig(level="INFO")
logging.info("%s", datetime.now()); log.info(f"at {datetime.now():%F %T}, {date.today()}")
print(datetime.now(), time.ctime(), str(datetime.now())[:19], file=sys.stderr); now = datetime.now(); print(now.year, file=sys.stderr)
sys.stderr.write("%s %s" % (datetime.now().isoformat(), 1) + "{}".format(time.strftime("%T")))
def say(text):
    stamp = datetime.now().strftime("%H:%M:%S")
    print(f"[{stamp}] {text}", file=sys.stderr, flush=True)
say("done"); print(1)`]: "1",
    }));

  it("lets scripts compute with their own timestamps, and with dates in SQL", () =>
    expectOutputs(run, {
      [`import json, pickle, random; start = time.time(); random.seed(start); total = -time.time(); time.sleep(2); total += time.time()
kept = json.loads(json.dumps(start)), int(start), pickle.loads(pickle.dumps(start))
print(round(total), [2 <= time.time() - one < 4 for one in kept], time.time() < start + 1e9, time.time() - 0 > 5)`]:
        "2 [True, True, True] True True",
      [`import sqlite3; db = sqlite3.connect(":memory:"); db.execute("create table t (a, b default current_timestamp)")
db.execute("insert into t (a) values (date('2020-01-31', '+1 day'))"); print(*db.execute("select a from t").fetchone())`]:
        "2020-02-01",
    }));

  it("cuts no work short for a time limit", () =>
    expectOutputs(run, {
      [`${SEARCH}print(*map(search, [10, 100, 20_000]))`]: "10 100 20000",
      "end, n = time.time() + 2, 0\nwhile time.time() < end: time.sleep(0.001); n += 1\nprint(round(n, -1))": "2000",
      "last = time.time()\nfor n in range(51_000):\n  if time.time() - last > 5:\n    print(n)\n  if n < 0: break\nprint(n)":
        "50999",
      "n = 0\nwhile True:\n  start = time.perf_counter()\n  n += 1\n  if n > 1100: break\nprint(n)": "1101",
    }));

  it("fails when the script waits for a time limit", () =>
    expectFailures(run, "timeLimit", [
      "end = time.time() + 1\nwhile time.time() < end: pass",
      "start = datetime.now()\nwhile True:\n  took = datetime.now() - start\n  if took.total_seconds() > 1: break",
      `${SEARCH}search(10**9)`,
      "end = time.time() + 1\ndef is_late(): return time.time() > end\nwhile not is_late(): pass",
    ]));

  it("has a clock and a process id that follow from the task's seed", () =>
    expectSeeded(run, [
      "print(int(time.time()))",
      "print(time.perf_counter_ns())",
      "print(datetime.now().microsecond)",
      "import os; print(os.getpid())",
    ]));
}

describe("a script, as in a native run,", function () {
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

    for (const [way, source] of Object.entries(RECURSIONS)) {
      it(`recurses deeply through ${way}, and names the limit beyond that`, async () => {
        const { stdout, stderr, code } = await run(
          `sys.setrecursionlimit(10**6)\n${source}\nprint(down(1200))\ndown(10**5)`,
        );
        expect([stdout, code], stderr).to.deep.equal(["1200\n", 1]);
        expect(stderr).to.match(/RecursionError: .*\nThe sandbox's stack is full/);
      });
    }

    it("raises RecursionError for deeply nested data instead of trapping, and frees it", async () => {
      const { code, stdout, stderr } = await run(`import json, pickle
def nested(depth):
  x = []
  for _ in range(depth): x = [x]
  return x
parse = lambda depth: json.loads("[" * depth + "]" * depth)
for use in repr, json.dumps, pickle.dumps, None, "equal":
  attempt = parse if use is None else lambda n: nested(n) == nested(n) if use == "equal" else use(nested(n))
  attempt(2000)
  try: attempt(50_000)
  except RecursionError: print("raised")`);
      expect([code, stdout], stderr).to.deep.equal([0, "raised\n".repeat(5)]);
    });

    it("loads every compiled and frozen module, with working libraries behind them", async () => {
      const { stdout, stderr } = await run(`import _imp, bz2, hashlib, hmac, lzma, sqlite3, unicodedata, zlib
from xml.etree.ElementTree import fromstring
for name in sys.builtin_module_names: __import__(name)
for name in _imp._frozen_module_names(): _imp.get_frozen_object(name)
data = bytes(range(256)) * 99
assert all(one.decompress(one.compress(data)) == data for one in (bz2, lzma, zlib))
db = sqlite3.connect(":memory:")
db.executescript("create virtual table t using fts5(a); insert into t values ('one two'), ('three')")
print(db.execute("select count(*), json_array(2) from t where t match 'two'").fetchone(), zlib.crc32(data))
print([hashlib.new(name, data).hexdigest()[:6] for name in ("md5", "sha1", "sha256", "sha512", "sha3_256", "blake2b")])
print(fromstring("<a b='&#233;'/>").get("b"), unicodedata.name("한"), "한".encode("cp949"), "語".encode("shift_jis"))`);
      expect(stdout, stderr).to.equal(`(1, '[2]') 449398375
['530a43', '0ad67e', '30be7e', 'd89879', '41b297', '36f7e7']
é HANGUL SYLLABLE HAN b'\\xc7\\xd1' b'\\x8c\\xea'
`);
    });

    it("does not blame the sandbox for Python's own recursion limit", async () => {
      const { stderr } = await run("def down(): down()\ndown()");
      expect(stderr).to.contain("RecursionError").and.not.contain("sandbox");
    });

    it("has the 64-bit sys.maxsize, which still means no limit", async () => {
      expect(await run(MAXSIZE)).to.include({ stdout: MAXSIZE_PRINTS, stderr: "" });
      const library = "import gzip; open('/tmp/a', 'wb').write(gzip.compress(b'x')); print(gzip.open('/tmp/a').read())";
      expect((await run(library)).stdout).to.equal("b'x'\n");
      expect((await run("'a'.split('a', sys.maxsize - 1)")).stderr).to.contain("OverflowError");
    });

    describePythonClock(run);

    it("seeds from a float as a 64-bit Python does", async () => {
      const { stdout } = await run(
        "import random; print([random.Random(s).randrange(10**6) for s in (0.1, -1.0, 1e300)])",
      );
      expect(stdout).to.equal("[845422, 137568, 274112]\n");
    });
  });

  describe("in Python without a snapshot", () => {
    const run = evaluator("python", { snapshot: false });

    it("writes a bare file name to /out, and has the same limits", async () => {
      const deep = `${RECURSIONS["functools.cache"]}\nprint(down(400))`;
      const { files, stdout, stderr } = await run([HOLDERS["a CSV writer"], MAXSIZE, deep].join("\n"));
      expect([files.a?.toString(), stdout], stderr).to.deep.equal(["data", `${MAXSIZE_PRINTS}400\n`]);
    });

    it("has a clock that follows from the task's seed", () =>
      expectSeeded(run, ["import time; print(int(time.time()))"]));
  });

  describe("in Python with a module that 3.15 lacks", () => {
    const run = evaluator("python", { first: "import imghdr" });

    it("runs on Python 3.12", async () => {
      const { stdout, stderr } = await run("print(sys.version_info[:2], imghdr.what(None, b'GIF89a'))");
      expect(stdout, stderr).to.equal("(3, 12) gif\n");
    });

    it("has Linux's error numbers", async () => {
      const { stdout, stderr } = await run(
        "import errno\ntry: open('absent')\nexcept FileNotFoundError as error: print(errno.ENOENT, error)",
      );
      expect(stdout, stderr).to.equal("2 [Errno 2] No such file or directory: 'absent'\n");
    });

    it("fails for today's date and for a time limit", async () => {
      await expectFailures(run, "date", [`${DATES}datetime.now().year`]);
      await expectFailures(run, "timeLimit", [`${DATES}end = time.time() + 1\nwhile time.time() < end: pass`]);
    });
  });

  describe("in Ruby", () => {
    const run = evaluator("ruby");

    it("fails when the script uses today's date", () =>
      expectFailures(run, "date", [
        "begin; (Time.now - 60).year; rescue Exception; end",
        "Time.utc(2020) < Time.new",
        'require "date"; Date.today',
      ]));

    it("lets scripts time their work and log", () =>
      expectOutputs(run, {
        [`require "logger"; Logger.new($stderr).info("x"); start = Time.now; sleep 2
puts [(Time.now - start).round, Time.now.strftime("%T").size, Time.new(2020, 2).month, Time.utc(2021) > Time.utc(2020),
  Process.clock_gettime(Process::CLOCK_MONOTONIC) < Process.clock_gettime(Process::CLOCK_MONOTONIC)].join(" ")`]:
          "2 8 2 true true",
      }));

    it("has a clock and a process id that follow from the task's seed", () =>
      expectSeeded(run, ["p Time.now.to_i", "p Process.pid"]));

    it("has Linux's numbers and messages for system errors", async () => {
      const { stdout, stderr } = await run(`def show = (yield rescue p [$!.class, $!.errno, $!.message])
show { File.read("/missing") }
show { Dir.mkdir("d"); File.write("d/a", ""); Dir.rmdir("d") }
show { raise Errno::EACCES }
show { raise Errno::EDEADLK, "lock" }
show { raise SystemCallError.new("a", 17) }
show { raise SystemCallError.new(21) }
show { raise IO::EAGAINWaitReadable }
show { raise Marshal.load(Marshal.dump(Errno::ENOENT.new("b"))) }
missing = (File.read("/missing") rescue $!)
p [Errno::ENOENT::Errno, Errno::ENOENT === missing, Errno::EACCES === missing]`);
      expect(stdout.split("\n"), stderr).to.deep.equal([
        '[Errno::ENOENT, 2, "No such file or directory @ rb_sysopen - /missing"]',
        '[Errno::ENOTEMPTY, 39, "Directory not empty @ dir_s_rmdir - d"]',
        '[Errno::EACCES, 13, "Permission denied"]',
        '[Errno::EDEADLK, 35, "Resource deadlock avoided - lock"]',
        '[Errno::EEXIST, 17, "File exists - a"]',
        '[Errno::EISDIR, 21, "Is a directory"]',
        '[IO::EAGAINWaitReadable, 11, "Resource temporarily unavailable"]',
        '[Errno::ENOENT, 2, "No such file or directory - b"]',
        "[2, true, false]",
        "",
      ]);
    });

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

    const SAME_AS_NODE = {
      "the order of ticks": `setTimeout(() => { Promise.resolve().then(() => console.log(5)); process.nextTick(console.log, 4); });
Promise.resolve().then(() => { process.nextTick(console.log, 3); Promise.resolve(2).then(console.log); });
process.nextTick(console.log, 1);`,
      "long arrays": `console.log(Array.from({ length: 120 }, (_, n) => n * n), { 1: [..."abcdefghi"] }, Buffer.from("ab"));`,
      "tables and groups": `console.group("g"); console.table([{ a: "x", b: 1 }, { b: 22 }, 3]); console.groupEnd(); console.log(1);`,
      "formatted numbers": `for (const n of [1234567.8915, -1.005, 1e21, 1e-7, 999.9999, 12n ** 9n, NaN, -Infinity])
  console.log(n.toLocaleString("en-US"), n.toLocaleString("en", { minimumFractionDigits: 2, maximumFractionDigits: 2 }));`,
      "formatted dates": `for (const hour of [0, 9, 12, 23]) console.log(new Date(2024, 2, 5, hour, 7).toLocaleString("en-US"));`,
      "a search with a time limit": `const end = Date.now() + 60_000; let done = 0;
while (done < 100_000 && Date.now() < end) done++; console.log(done);`,
      "dates beside a stopwatch": `const start = new Date(); class Day extends Date {}
console.log(new Date() < new Date(+start + 6e4), [+start, +new Date(1e11)][1], new Date(2e11) - new Date(1e11), start > new Date(0));
console.log(new Date() - start < 1e5, start.toLocaleTimeString().length > 9, new Day(0) instanceof Day, new Date(2000, 0, 1), start instanceof Date, start.constructor === Date);`,
      "sorted words": `console.log("b Cherry a Éclair eclair A a_b a-b a1 é è e Z 10 9".split(" ").sort((a, b) => a.localeCompare(b, "en")).join());`,
      "numbers in buffers": `const b = Buffer.alloc(9); b.writeDoubleBE(-1.5, 1); console.log(b.readUInt32BE(1), b.readInt8(1), b.readInt16LE(1));`,
      "binary data": `const { writeFileSync, readFileSync, rmSync } = require("fs");
const path = require("os").tmpdir() + "/conun-" + process.pid;
for (const data of [[new Float64Array([1, 2])], ["6869", "hex"]]) { writeFileSync(path, ...data); console.log(readFileSync(path)); }
rmSync(path);
const b = Buffer.from("hello?>"); b.slice(1)[0] = 97;
console.log(Buffer.from(new Uint16Array([1]).buffer), b.toString("base64url", 1, 7), b.indexOf("lo"), JSON.stringify(Buffer.alloc(3, "ab")));`,
      "from a write's callback": `process.stdout.write("a", () => console.log("b"));`,
      "elapsed time": `for (const now of [Date.now, () => performance.now(), process.hrtime.bigint]) {
  const start = now(); while (now() === start); console.log(now() > start); }`,
    };
    for (const [what, source] of Object.entries(SAME_AS_NODE)) {
      it(`prints ${what} as Node does`, async () => {
        const native = execFileSync(process.execPath, ["-e", source], { encoding: "utf8", env: {} });
        expect(await run(source)).to.include({ stdout: native, stderr: "" });
      });
    }

    it("fails where it lacks locale data", () =>
      expectFailures(run, "locale", [
        'try { (1.5).toLocaleString("de"); } catch {}',
        '"가".localeCompare("나")',
        'new Date(0).toLocaleDateString("en-US", { month: "long" })',
      ]));

    it("fails when the script uses today's date", () =>
      expectFailures(run, "date", [
        "try { new Date().getFullYear(); } catch {}",
        "JSON.stringify({ at: new Date(Date.now() - 7 * 864e5) })",
        "String(new Date())",
        "console.log(new Date())",
        "Date()",
        'const born = new Date("1990-05-01"); (new Date() - born) / 864e5',
        'new Date("2020-01-01") < new Date()',
      ]));

    it("fails when the script waits for a time limit", () =>
      expectFailures(run, "timeLimit", ["for (const end = Date.now() + 1000; Date.now() < end; );"]));

    it("has a clock and a process id that follow from the task's seed", () =>
      expectSeeded(
        run,
        ["Date.now()", "+new Date()", "performance.now()", "process.pid"].map((value) => `console.log(${value})`),
      ));

    it("draws the same random numbers whether or not it has read the clock", async () => {
      const draw = 'console.log(require("crypto").randomBytes(3), Math.random());';
      expect((await run(`Date.now(); ${draw}`)).stdout).to.equal((await run(draw)).stdout);
    });
  });
});
