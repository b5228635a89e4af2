import { setTimeout } from "node:timers/promises";
import { buildProgram } from "@conun/sdk/node";
import { expect } from "chai";
import { mixer, mixerInput } from "../../test/lib/programs.ts";
import { wat } from "../../vm/test/lib/programs.ts";
import { con } from "../src/index.ts";
import { LocalRuntime } from "../src/node/local-runtime.ts";
import { type TaskRuntime, THREAD_RUNTIME } from "../src/requester/local/runtime.ts";
import { withDateCheck } from "../src/requester/plan/date-check.ts";
import { peekInputs, type TaskInput } from "../src/requester/plan/inputs.ts";
import { MEASURED_TASKS, Measuring } from "../src/requester/plan/measuring.ts";
import { type LoadedProgram, loadProgram } from "../src/requester/plan/program.ts";
import { TrialFollower } from "../src/requester/submit/early.ts";
import { Bench, runAll } from "./support/bench.ts";

const NOW = Date.UTC(2027, 0, 8, 12);

/** Tries the tasks, which must succeed, and checks them. Gives the refusal, if any, and the number of extra runs. */
async function check(program: LoadedProgram, inputs: TaskInput[], runtime = THREAD_RUNTIME) {
  const { first, readAhead, sizes } = await peekInputs(inputs, MEASURED_TASKS, "task", 0);
  await readAhead();
  let runs = 0;
  const counting: TaskRuntime = {
    threads: 1,
    run: (task) => {
      runs++;
      return runtime.run(task);
    },
  };
  const onTried = (_, { code, log }) => expect(code, Buffer.from(log).toString()).to.equal(0);
  const measuring = withDateCheck(new Measuring(program, { onTried }), program, {}, counting, NOW);
  const error = await measuring
    .first(first)
    .then(() => measuring.largest(sizes()))
    .then(
      () => undefined,
      (thrown) => thrown,
    );
  if (error !== undefined && error.code !== "PROGRAM_REFUSED") throw error;
  return { error, runs };
}

/** A program that runs its input as source, for the tests of the enclosing `describe`. */
function scripts(language: "python" | "javascript", source: string) {
  let program: LoadedProgram;
  before(async () => {
    program = await loadProgram((await buildProgram(source, { language })).bytes, undefined);
  });
  const run = (inputs: string[], runtime?: TaskRuntime) => check(program, inputs, runtime);
  const expectAll = async (verdict: "refused" | "accepted", sources: string[]) => {
    for (const one of sources) expect((await run([one])).error ? "refused" : "accepted", one).to.equal(verdict);
  };
  return { run, expectAll };
}

const RANDOM_IMPORT = '(import "wasi_snapshot_preview1" "random_get" (func $draw (param i32 i32) (result i32)))';
const DRAW = "(drop (call $draw (i32.const 0) (i32.const 8))) (local.set $drawn (i64.load (i32.const 0)))";

/**
 * A program from no script, which prints the 8 bytes of an expression of the Unix time `$now` after some rounds of a loop.
 * If the expression names `$drawn`, that is a number from the task's seed.
 */
const prebuilt = (expression: string, rounds = 1) =>
  loadProgram(
    wat(`(module
      (import "wasi_snapshot_preview1" "clock_time_get" (func $read (param i32 i64 i32) (result i32)))
      (import "wasi_snapshot_preview1" "fd_write" (func $write (param i32 i32 i32 i32) (result i32)))
      ${expression.includes("$drawn") ? RANDOM_IMPORT : ""}
      (memory (export "memory") 1) (data (i32.const 8) "\\00\\00\\00\\00\\08")
      (func (export "_start") (local $now i64) (local $drawn i64) (local $round i32)
        ${expression.includes("$drawn") ? DRAW : ""}
        (loop $work (br_if $work (i32.lt_u (local.tee $round (i32.add (local.get $round) (i32.const 1))) (i32.const ${rounds}))))
        (drop (call $read (i32.const 0) (i64.const 1) (i32.const 0)))
        (local.set $now (i64.div_u (i64.load (i32.const 0)) (i64.const 1000000000)))
        (i64.store (i32.const 0) ${expression})
        (drop (call $write (i32.const 1) (i32.const 8) (i32.const 1) (i32.const 16)))))`),
    undefined,
  );

const AGE = "(i64.div_s (i64.sub (local.get $now) (i64.const 631152000)) (i64.const 31557600))";
/** More than 2 billion steps. */
const LONG = 1_050_000_000;

describe("the check for use of today's date", function () {
  this.timeout(120_000);

  it("does not run a program that cannot read a clock", async () => {
    const program = await loadProgram(mixer, undefined);
    expect(await check(program, [mixerInput(1, 1)])).to.deep.equal({ error: undefined, runs: 0 });
  });

  it("refuses a prebuilt program that computes an age, and says what to do", async () => {
    const { error } = await check(await prebuilt(AGE), [""]);
    expect(error.message).to.contain("Task 0 gives another result");
    expect(error.hint).to.contain("Pass the date as an argument");
  });

  const drawnFrom = (seed: string, below: number) =>
    `(i64.rem_u (i64.shr_u (i64.mul ${seed} (i64.const 0x9e3779b97f4a7c15)) (i64.const 32)) (i64.const ${below}))`;

  it("refuses a prebuilt program that seeds a generator from its clock, which is the same in every task", async () => {
    const ignoringSeed = "(i64.add (local.get $now) (i64.and (local.get $drawn) (i64.const 0)))";
    for (const expression of [drawnFrom("(local.get $now)", 6), drawnFrom(ignoringSeed, 1_000_000)]) {
      const { error } = await check(await prebuilt(expression), [""]);
      expect(error?.details, expression).to.deep.equal({ task: 0, difference: "clockSeed" });
      expect(error.hint).to.contain("system's random source");
    }
  });

  it("accepts a prebuilt program that also uses its seed, prints a stamp, or has the clock's start as a constant", async () => {
    const mixed = drawnFrom("(i64.add (local.get $now) (local.get $drawn))", 1_000_000);
    for (const expression of [mixed, "(local.get $now)", "(i64.const 946684800000000000)"])
      expect((await check(await prebuilt(expression), [""])).error, expression).to.equal(undefined);
  });

  describe("with long tasks", () => {
    it("refuses an age", async () => {
      const program = await prebuilt(AGE, LONG);
      const { first } = await peekInputs([""], MEASURED_TASKS, "task", 0);
      const limited = new Measuring(program, { limits: { steps: 10n ** 10n } });
      expect(await limited.first(first), "outlasts a slice").to.include({ cut: true });
      expect((await check(program, [""])).error?.details).to.deep.equal({ task: 0, difference: "date" });
    });

    it("runs one of them once more if the clock does not reach the output", async () => {
      const program = await prebuilt("(i64.const 7)", LONG);
      expect(await check(program, ["", "", "a"])).to.deep.equal({ error: undefined, runs: 1 });
    });

    /** A job that is posted while its task runs, which ends when the test says so. */
    async function postedEarly(expression: string) {
      const program = await prebuilt(expression);
      const { first, sizes } = await peekInputs([""], MEASURED_TASKS, "task", 0);
      const whole = await new Measuring(program, {}).first(first);
      const { promise: ended, resolve } = Promise.withResolvers<typeof whole>();
      const running = new Map([[0, ended.then(({ results }) => results?.[0])]]);
      const early = { ...whole, results: [], cut: true, trial: { running, ended, stop() {} } };
      const measurer = { first: async () => undefined, largest: async () => early, stop() {} };
      const measuring = withDateCheck(measurer, program, {}, THREAD_RUNTIME, NOW);
      await measuring.first(first);
      const follower = new TrialFollower({ ...(await measuring.largest(sizes())).trial, topUp: 0n });
      const events: string[] = [];
      void follower.follow({ id: "0x01", cancel: async () => events.push("cancelled") } as never, undefined);
      const cleared = follower.cleared().then(
        () => events.push("cleared"),
        (error) => events.push(error.message),
      );
      await setTimeout(100);
      expect(events).to.deep.equal([]);
      resolve(whole);
      await cleared;
      return events;
    }

    it("holds back the results of a job that was posted early, and cancels it for an age", async () => {
      expect(await postedEarly("(i64.const 7)")).to.deep.equal(["cleared"]);
      const [first, second] = await postedEarly(AGE);
      expect(first).to.equal("cancelled");
      expect(second).to.contain("was cancelled").and.to.contain("Task 0 gives another result");
    });

    it("hands out no result that workers have delivered before the check has ended", async () => {
      const bench = await Bench.start();
      try {
        const [conun, worker] = [await bench.conun(0), await bench.worker(2)];
        const prepared = await conun.prepare(mixer, [mixerInput(1, 1)], { budget: con("5") });
        const { promise: checked, resolve } = Promise.withResolvers<void>();
        const trial = { running: new Map(), ended: checked.then(() => undefined), checked, topUp: 0n, stop() {} };
        const job = await conun.submit({ ...prepared, trial });
        await runAll({ jobId: job.id, spec: job.spec, hint: job.hint }, [worker]);
        await bench.pass(2);
        await job.settle();
        const gathered = job.gather();
        expect(await Promise.race([gathered, setTimeout(2_000, "held")])).to.equal("held");
        resolve();
        expect(await gathered).to.have.length(1);
      } finally {
        await bench.stop();
      }
    });
  });

  describe("in JavaScript", () => {
    const { run, expectAll } = scripts("javascript", '(0, eval)(require("fs").readFileSync(0, "utf8"))');

    it("refuses a result that follows the date", () =>
      expectAll("refused", [
        "console.log(Date.now() - Date.UTC(2000, 0, 1))",
        "console.log(Date.now() > 1.7e12 ? 'expired' : 'valid')",
        "process.exit(Date.now() > 1.7e12 ? 1 : 0)",
        "console.log(Date.now() % 997); require('fs').writeFileSync('/out/a', (Date.now() - 6e11) / 864e5 + ' days')",
      ]));

    it("looks beyond the first task, also in a process of its own", async () => {
      const local = new LocalRuntime(0);
      const { error } = await run(["console.log(1)", "console.log(Date.now() > 1.7e12)"], local).finally(() =>
        local.stop(),
      );
      expect(error.details).to.deep.equal({ task: 1, difference: "date" });
    });

    it("refuses a comparison with any date between 2000 and today", () =>
      expectAll("refused", [
        "console.log(Date.now() > Date.UTC(2002, 0, 1))",
        "console.log(Date.now() > Date.UTC(2006, 5, 1))",
        "console.log(Date.now(), [2002, 2005].filter((year) => Date.now() > Date.UTC(year, 0, 1)).length)",
        "console.log(Date.now() > Date.UTC(2020, 0, 1) && Date.now() < Date.UTC(2030, 0, 1))",
      ]));

    it("accepts a comparison with a date that is still years away", () =>
      expectAll("accepted", ["console.log(Date.now() > Date.UTC(2031, 0, 1))"]));

    it("looks at the largest task, and at others all over the job", async () => {
      const dated = "console.log(Date.now() > 1.7e12)";
      const plain = (count: number, length: number) => Array(count).fill("0".padEnd(length));
      expect((await run([...plain(9, 1), dated, ...plain(90, 1)])).error?.details.task).to.equal(9);
      const { error } = await run([...plain(60, 99), ...Array(30).fill(dated), ...plain(10, 99)]);
      expect(error?.details.task).to.be.within(60, 89);
    });

    it("accepts a coin that is seeded from the clock, whatever it shows", async () => {
      const coin = (salt: number) => `console.log(Math.sin(Date.now() * ${salt}) > 0)`;
      await expectAll(
        "accepted",
        Array.from({ length: 16 }, (_, salt) => coin(1 + salt)),
      );
    });

    it("does not run a script that has no word for the clock", async () => {
      const { bytes } = await buildProgram("console.log(1)", { language: "javascript" });
      expect(await check(await loadProgram(bytes, undefined), [""])).to.deep.equal({ error: undefined, runs: 0 });
    });

    it("accepts raw timestamps", () =>
      expectAll("accepted", [
        "console.log(Date.now(), 'done', 'id-' + Date.now() + 7, 1175000000)",
        "console.log(String(Date.now()).padStart(13))",
      ]));
  });

  describe("in Python", () => {
    const { run, expectAll } = scripts(
      "python",
      "import gzip, logging, pickle, random, struct, sys, time\nexec(sys.stdin.read())",
    );

    it("refuses a plain number, and SQLite's present in a view", () =>
      expectAll("refused", [
        "print(time.time(), (int(time.time()) - 631152000) // 86400)",
        `import _sqlite3; db = _sqlite3.connect(":memory:"); db.execute("create view v as select date('now')")
print(db.execute("select * from v").fetchone())`,
      ]));

    const writing = (bytes: string, name = "a") => `now = time.time(); open("${name}", "wb").write(${bytes})`;
    const npy = (type: string) =>
      `b"\\x93NUMPY\\1\\0\\x36\\0" + b"{'descr': '<${type}', 'shape': (1,), }".ljust(53) + b"\\n"`;

    it("refuses an age in a binary file", () =>
      expectAll("refused", [
        writing('struct.pack("<3d", 0, (int(now) - 631152000) / 86400, 1.5)'),
        writing('struct.pack("<2f", (int(now) - 631152000) / 86400, 1.5)'),
        writing('struct.pack("<3i", 7, (int(now) - 631152000) // 86400, -1)'),
        writing(`${npy("i8")} + struct.pack("<q", 1000 * (int(now) - 631152000))`),
        writing("pickle.dumps({'age': (int(now) - 631152000) // 31557600})"),
      ]));

    it("accepts binary files with stamps, raw times or seeded numbers", () =>
      expectAll("accepted", [
        "import zipfile\nwith zipfile.ZipFile('a.zip', 'w') as file: file.writestr('a', 'b')",
        "import tarfile\nwith tarfile.open('a.tar', 'w') as file: one = tarfile.TarInfo('a'); one.mtime = int(time.time()); file.addfile(one)",
        writing(
          'b"\\x89PNG\\r\\n\\x1a\\n\\0\\0\\0\\7tIME" + struct.pack(">HI", 1970 + int(now) // 31557600, int(now) % 86400)',
        ),
        writing('b"%%PDF-1.4\\0/CreationDate (D:%d0101)" % (1970 + int(now) // 31557600)'),
        writing("bytes([3, 70 + int(now) // 31557600, 1, 1, 0])", "a.dbf"),
        writing('struct.pack("<2d", now, 1.5)'),
        writing('struct.pack("<2i", int(now), 5)'),
        writing(`${npy("i8")} + struct.pack("<q", time.time_ns())`),
        writing('struct.pack("<d", random.Random(int(now)).random())'),
      ]));

    it("accepts durations that a float rounds differently in 2000", () =>
      expectAll(
        "accepted",
        [0, 1, 2, 3, 4, 5].map(
          (reads) =>
            `start = time.time(); ${"time.time(); ".repeat(reads)}print(time.time() - start, time.time() * 1e3 - start * 1e3)`,
        ),
      ));

    it("runs a task once more if the clock does not reach its output", async () => {
      const source =
        "start = time.time(); print(int(start) - 631152000, file=sys.stderr); print(int(time.time() - start))";
      expect(await run([source])).to.deep.equal({ error: undefined, runs: 1 });
    });

    it("accepts seeds, rounded durations and stamps", () =>
      expectAll("accepted", [
        "random.seed(int(time.time())); print(sum(random.random() for _ in range(100)))",
        "start = time.time(); time.time(); time.time(); print(1 / (time.time() - start), time.perf_counter())",
        "logging.basicConfig(stream=sys.stdout, format='%(relativeCreated)d'); logging.error('a')",
        "logging.basicConfig(stream=sys.stdout, format='%(asctime)s'); logging.error('a')",
        "sys.stdout.buffer.write(gzip.compress(b'a', mtime=None)); gzip.open('a.gz', 'w').close()",
        `import _sqlite3; db = _sqlite3.connect(":memory:"); db.execute("create table t (a default current_date)")
db.execute("insert into t default values"); print(db.execute("select a from t").fetchone(), file=open("a", "w"))`,
      ]));
  });
});
