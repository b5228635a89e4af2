import { buildProgram } from "@conun/sdk/node";
import { expect } from "chai";
import { mixer, mixerInput } from "../../test/lib/programs.ts";
import { wat } from "../../vm/test/lib/programs.ts";
import { LocalRuntime } from "../src/node/local-runtime.ts";
import { type TaskRuntime, THREAD_RUNTIME } from "../src/requester/local/runtime.ts";
import { requireNoDateUse } from "../src/requester/plan/date-use.ts";
import { peekInputs, type TaskInput } from "../src/requester/plan/inputs.ts";
import { MEASURED_TASKS, Measuring } from "../src/requester/plan/measuring.ts";
import { type LoadedProgram, loadProgram } from "../src/requester/plan/program.ts";

/** Tries the tasks, which must succeed, and checks them. Gives the refusal, if any, and the number of extra runs. */
async function check(program: LoadedProgram, inputs: TaskInput[], runtime = THREAD_RUNTIME) {
  const { first } = await peekInputs(inputs, MEASURED_TASKS, "task", 0);
  const { results = [], failures = [] } = (await new Measuring(program, {}).first(first)) ?? {};
  expect(failures.map(({ log }) => Buffer.from(log).toString())).to.deep.equal([]);
  let runs = 0;
  const counting: TaskRuntime = {
    threads: 1,
    run: (task) => {
      runs++;
      return runtime.run(task);
    },
  };
  const error = await requireNoDateUse(program, first, results, {}, counting).catch((thrown) => thrown);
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

/** A program from no script, which prints the 8 bytes of an expression of the Unix time `$now`. */
const prebuilt = (expression: string) =>
  loadProgram(
    wat(`(module
      (import "wasi_snapshot_preview1" "clock_time_get" (func $read (param i32 i64 i32) (result i32)))
      (import "wasi_snapshot_preview1" "fd_write" (func $write (param i32 i32 i32 i32) (result i32)))
      (memory (export "memory") 1) (data (i32.const 8) "\\00\\00\\00\\00\\08")
      (func (export "_start") (local $now i64)
        (drop (call $read (i32.const 0) (i64.const 1) (i32.const 0)))
        (local.set $now (i64.div_u (i64.load (i32.const 0)) (i64.const 1000000000)))
        (i64.store (i32.const 0) ${expression})
        (drop (call $write (i32.const 1) (i32.const 8) (i32.const 1) (i32.const 16)))))`),
    undefined,
  );

describe("the check for use of today's date", function () {
  this.timeout(120_000);

  it("does not run a program that cannot read a clock", async () => {
    const program = await loadProgram(mixer, undefined);
    expect(await check(program, [mixerInput(1, 1)])).to.deep.equal({ error: undefined, runs: 0 });
  });

  it("refuses a prebuilt program that computes an age, and says what to do", async () => {
    const age = "(i64.div_s (i64.sub (local.get $now) (i64.const 631152000)) (i64.const 31557600))";
    const { error } = await check(await prebuilt(age), [""]);
    expect(error.message).to.contain("Task 0 gives another result");
    expect(error.hint).to.contain("Pass the date as an argument");
  });

  it("accepts a prebuilt program that seeds a generator, or has the clock's start as a constant", async () => {
    const drawn = "(i64.rem_u (i64.mul (local.get $now) (i64.const 16807)) (i64.const 2147483647))";
    for (const expression of [`(i64.div_u ${drawn} (i64.const 357913942))`, "(i64.const 946684800000000000)"])
      expect((await check(await prebuilt(expression), [""])).error, expression).to.equal(undefined);
  });

  describe("in JavaScript", () => {
    const { run, expectAll } = scripts("javascript", '(0, eval)(require("fs").readFileSync(0, "utf8"))');

    it("refuses a result that follows the date", () =>
      expectAll("refused", [
        "console.log(Date.now() - Date.UTC(2000, 0, 1))",
        "console.log(Date.now() > 1.8e12 ? 'expired' : 'valid')",
        "process.exit(Date.now() > 1.8e12 ? 1 : 0)",
        "console.log(Date.now() % 997); require('fs').writeFileSync('/out/a', (Date.now() - 6e11) / 864e5 + ' days')",
      ]));

    it("looks beyond the first task, also in a process of its own", async () => {
      const local = new LocalRuntime(0);
      const { error } = await run(["console.log(1)", "console.log(Date.now() > 1.8e12)"], local).finally(() =>
        local.stop(),
      );
      expect(error.details).to.deep.equal({ task: 1, difference: "date" });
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
      expectAll("accepted", ["console.log(Date.now(), 'done', 'id-' + Date.now() + 7, 1175000000)"]));
  });

  describe("in Python", () => {
    const { run, expectAll } = scripts("python", "import gzip, logging, random, sys, time\nexec(sys.stdin.read())");

    it("refuses a plain number, and SQLite's present in a view", () =>
      expectAll("refused", [
        "print(time.time(), (int(time.time()) - 631152000) // 86400)",
        `import _sqlite3; db = _sqlite3.connect(":memory:"); db.execute("create view v as select date('now')")
print(db.execute("select * from v").fetchone())`,
      ]));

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
