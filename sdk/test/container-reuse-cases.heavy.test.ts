import { rejects } from "node:assert/strict";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { decodeContainerProgram, encodeContainerProgram } from "@conun/sdk/runtimes";
import { taskSeed } from "@conun/vm/internal";
import { expect } from "chai";
import { until } from "../../test/lib/until.ts";
import { buildPythonImage } from "../src/node/images/python.ts";
import { configOf } from "../src/node/images/read.ts";
import { MIB, text } from "./support/containers.ts";
import { countTasks, PAGES, reusedContainers, SETUP } from "./support/reused-containers.ts";
import { wheelOf } from "./support/wheel.ts";

const childOf = (pid) => Number(readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").match(/\d+/)[0]);

describe("special cases of a container that runs several tasks", function () {
  this.timeout(600_000);
  const { folderOf, scriptOf, sourceOf, build, load, containers, runtime } = reusedContainers();

  for (const reuse of [undefined, "process"]) {
    it(`fails only the task that crashes or exceeds a limit, with reuse = ${reuse ?? "imports"}`, async () => {
      const run = await load(build(reuse, SETUP));
      for (const [ending, code, limits] of [
        [139, "import ctypes; ctypes.string_at(0)"],
        [7, "os._exit(7)"],
        ["memoryLimit", 'b"x" * 2**28'],
        ["timeLimit", "time.sleep(600)", { steps: 300_000n }],
        ["outputLimit", 'print("x" * 5000)', { outputBytes: 4000 }],
        ["diskLimit", 'open("/tmp/large", "wb").write(bytes(10**7))'],
        ["processLimit", "try:\n  while os.fork(): pass\nexcept OSError: pass\ntime.sleep(600)"],
      ]) {
        expect((await run(code, { limits })).ending, code).to.equal(ending);
        expect((await run()).ending, `after ${code}`).to.equal(0);
      }
    });
  }

  it("runs a task again that is interrupted, or that handles a signal to every Python process", async () => {
    const run = await load(build(undefined, "import signal"));
    const code = `signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
signal.signal(signal.SIGINT, signal.default_int_handler)
if not os.listdir("/checkpoint"): os.mkdir("/checkpoint/half"); os.mkdir("/tmp/" + sys.argv[1]); time.sleep(600)
print("whole")`;
    const work = join(containers().folder, "main", "work");
    for (const signal of ["SIGTERM", "SIGINT"]) {
      const running = run(code, { key: signal, args: [signal] });
      const name = await until("the task sleeps", () =>
        readdirSync(work).find((one) => existsSync(join(work, one, "tmp", signal))),
      );
      const launcher = childOf(Number(readFileSync(join(work, name, "pid"), "utf8")));
      await until("the launcher waits", () => /^State:\tS/m.test(readFileSync(`/proc/${launcher}/status`, "utf8")));
      const task = childOf(launcher);
      process.kill(task, "SIGSTOP");
      process.kill(task, signal);
      process.kill(...(signal === "SIGTERM" ? [launcher, signal] : [task, "SIGCONT"]));
      expect(await running, signal).to.include({ ending: 0, stdout: "whole\n" });
    }
  });

  it("fails a task that exits with 0 after it has handled a signal that nothing else got", async () => {
    const run = await load(build(undefined, "import signal"));
    const code = `stop = lambda *_: sys.exit(0)
signal.signal(signal.SIGTERM, stop)
print(signal.getsignal(signal.SIGTERM) is stop); os.system(f"kill {os.getpid()}"); time.sleep(600)`;
    const result = await run(code);
    expect(result).to.include({ ending: 1, stdout: "True\n" });
    expect(result.log).to.include("conun: error: the task got signal 15");
  });

  for (const reuse of [undefined, "process"]) {
    it(`gives each task all of very many sent files, with reuse = ${reuse ?? "imports"}`, async () => {
      const many = Array.from({ length: 1001 }, (_, at) => [`many/${at}`, ""]);
      const files = folderOf({ "tables/a": "sent", ...Object.fromEntries(many) });
      const run = await load(build(reuse, 'os.mkdir("plots")', { files }));
      const show = 'print(sorted(os.listdir()), os.listdir("tables"), os.listdir("plots"), open("tables/a").read())\n';
      const steps = [
        ['open("tables/b", "w").close(); open("plots/c", "w").close()', { "tables/b": "", "plots/c": "" }, true],
        ['with open("tables/a", "a") as file: file.write("+")', { "tables/a": "sent+" }, false],
        ['os.remove("tables/a")', {}, false],
        ['os.remove("tables/a"); os.rmdir("tables"); os.mkdir("tables")', {}, false],
      ];
      for (const [code, made, isKept] of steps) {
        const [first, next] = [await run(show + code), await run(show)];
        for (const { stdout, log } of [first, next]) {
          expect(stdout, `${code}: ${log}`).to.equal("['many', 'plots', 'tables'] ['a'] [] sent\n");
        }
        expect([first.files, next.files], code).to.deep.equal([made, {}]);
        expect(next.container === first.container, code).to.equal(isKept);
      }
    });
  }

  it("finds the sent files in data/ if only a task's input names it", async () => {
    const run = await load(build(undefined, "", { files: folderOf({ a: "sent" }) }));
    const codes = ['print(os.path.getsize("data/a"))', 'print(open("da" + "ta/a").read())', "print(os.listdir())"];
    const results = [];
    for (const code of codes) results.push(await run(code));
    expect(results.map(({ stdout, files }) => [stdout, files])).to.eql([
      ["4\n", {}],
      ["sent\n", {}],
      ["['a']\n", {}],
    ]);
  });

  it("repeats the start-up of a package that seeds its own generator on import", async () => {
    const { file, bytes } = wheelOf("dice", { "dice.py": 'import os\nstate = int.from_bytes(os.urandom(8), "big")' });
    const packages = [`dice @ ${pathToFileURL(join(folderOf({ [file]: bytes }), file))}`];
    const run = await load(build(undefined, "import dice", { packages }));
    const [first, second] = [await run("print(dice.state)"), await run("print(dice.state)")];
    expect(first.log).to.include("lets dice draw a random seed");
    expect(second.stdout).to.not.equal(first.stdout);
  });

  it("keeps reusing a container with popular packages, and reseeds what the clock has seeded", async () => {
    const setup = `import numpy as np, pandas, scipy.stats, sklearn.ensemble
np.random.seed(int(time.time())); random.seed(time.time())`;
    const run = await load(build("setup", setup, { packages: ["pandas", "scikit-learn"] }));
    const draw = () => run("print(np.random.rand(), random.random())", { limits: { pages: 4 * PAGES } });
    const [first, second] = [await draw(), await draw()];
    expect(second.container, first.log).to.equal(first.container);
    expect(new Set([first, second].flatMap(({ stdout }) => stdout.trim().split(" "))).size).to.equal(4);
  });

  it("imports packages once and the script's modules for each task, with new random numbers", async () => {
    const modules = { "own.py": "import numpy.random, os\nprocess = os.getpid()" };
    const setup = 'os.environ["A"] = "1"\nloaded = "numpy" in sys.modules\nimport own';
    const run = await load(build(undefined, setup, { modules, packages: ["numpy", "tqdm"], threads: 2 }));
    const code = "print(loaded, own.process == os.getpid() and os.getppid() != 1, own.numpy.random.rand())";
    const first = await run(code);
    const second = await run(code);
    expect(second.stdout)
      .to.match(/^True True 0/)
      .and.not.equal(first.stdout);
    expect(second.container).to.equal(first.container);
  });

  it("starts each task from the setup's files and seeds, and reseeds its other generators", async () => {
    const setup = `import copy, tqdm, numpy.random as nr
list(tqdm.trange(1))
random.seed(1); nr.seed(1); source = open(__file__); open("/tmp/cache", "w").write("old")
fixed = [random, nr, copy.deepcopy(random.Random(1)), copy.deepcopy(nr.RandomState(1)), nr.default_rng(2**127)]; free = [random.Random(), nr.default_rng()]`;
    const run = await load(build("setup", setup, { packages: ["numpy", "tqdm"] }));
    const code = `print([one.random() for one in fixed], len(source.read()), open("/tmp/cache").read())
open("/tmp/cache", "w").write("new")
for one in free: print(one.random())`;
    const results = [await run(code), await run(code)];
    const [first, second] = results.map(({ stdout }) => stdout.trim().split("\n"));
    expect(first.map((line, i) => line === second[i])).to.deep.equal([true, false, false]);
    expect(results[1].container).to.equal(results[0].container);
  });

  for (const [what, setup] of Object.entries({
    "standard input": 'value = open("/dev/stdin").read()',
    "standard input, hiding errors": 'try: value = open("/dev/stdin").read()\nexcept OSError: value = 0',
    "a copy of the environment": "value = {**os.environ}",
    "a process that prints": 'import atexit; value = 0; atexit.register(os.popen("cat; date +%N", "w").close)',
    arguments: "import argparse; value = argparse.ArgumentParser().parse_known_args()",
    "the seed": 'value = os.getenv("CONUN_SEED")',
    "its process id": "value = os.getpid()",
    "random numbers": "value = random.random()",
    "a thread": "import _thread; _thread.start_new_thread(time.sleep, (600,)); value = time.time()",
    "a GPU": 'gpu = open("/dev/gpu0"); value = time.time()',
  })) {
    it(`repeats a setup that uses ${what}`, async () => {
      const run = await load(build("setup", setup, { gpus: 1 }));
      const task = (i) => run(`print(value) # ${i}`, { args: [`${i}`], seed: taskSeed(i) });
      expect((await task(1)).stdout).to.not.equal((await task(2)).stdout);
    });
  }

  describe("with a kept process", () => {
    let program: Uint8Array;
    const changed = (changes) => encodeContainerProgram({ ...decodeContainerProgram(program), ...changes });
    before(async () => {
      program = await build("process", "seen = []");
    });

    it("keeps its GPU until another program or the owner needs it", async () => {
      const run = await load(changed({ gpus: 1 }));
      const other = await load(changed({ gpus: 1 }));
      expect([
        await countTasks(run),
        await countTasks(run),
        await countTasks(other),
        await countTasks(run),
      ]).to.deep.equal([1, 2, 1, 1]);
      await run('gpu = open("/dev/gpu0"); 1 / 0');
      expect(await countTasks(run), "after an error").to.equal(1);
      await runtime().pause();
      await runtime().resume();
      expect(await Promise.all([countTasks(run), countTasks(other)])).to.deep.equal([1, 1]);
    });

    it("survives a pause, and bills a task for neither that nor earlier tasks", async () => {
      const run = await load(program);
      await run("seen.append(1); time.sleep(1)");
      await runtime().pause();
      const held = run("print(seen)");
      const resumedAt = performance.now();
      await runtime().resume();
      expect((await held).stdout).to.equal("[1]\n");
      expect((await held).seconds).to.be.at.most((performance.now() - resumedAt) / 1000);
    });

    it("ends with a task whose output only Python's exit completes", async () => {
      const run = await load(program);
      for (const code of [
        'with open(1, "w") as closed: print("whole", file=closed)',
        'wrapped = open(1, "w", closefd=False); print("whole", file=wrapped)',
        'import threading; threading.Timer(0.3, print, ["whole"]).start()',
      ]) {
        expect(await run(code), code).to.include({ ending: 0, stdout: "whole\n" });
      }
    });

    it("does not fail a task for the memory that earlier ones leaked", async () => {
      const run = await load(program);
      const leak = async () => (await run('seen.append(b"x" * 70_000_000)')).ending;
      expect([await leak(), await leak()]).to.deep.equal([0, 0]);
    });

    it("keeps the checkpoint of a later task that is stopped, for that task alone", async () => {
      const run = await load(program);
      const list = async (key) => (await run('print(os.listdir("/checkpoint"))', { key })).stdout;
      await run('os.mkdir("/checkpoint/first")', { key: "first" });
      const stopping = new AbortController();
      const stopped = run('os.mkdir("/checkpoint/second"); time.sleep(600)', {
        key: "second",
        signal: stopping.signal,
      });
      await until("the task saves a checkpoint", () => runtime().hasCheckpoint("second"));
      stopping.abort();
      await rejects(stopped, { name: "AbortError" });
      expect([await list("first"), await list("second"), await list("second")].join("")).to.equal(
        "[]\n['second']\n[]\n",
      );
    });

    it("keeps the checkpoint of a brief later task that has to run again", async () => {
      const run = await load(program);
      await run();
      const code = 'os.path.exists("/checkpoint/a") or (os.mkdir("/checkpoint/a"), sys.exit(143))';
      // A task that lost its checkpoint would exit like this twice, which is a result.
      expect(await run(code, { key: "brief" })).to.include({ ending: 0 });
    });

    it("is paused while the worker reads its files", async () => {
      const run = await load(program);
      const code = `def swap():
    while True:
        try: os.rename("a", "b"); os.rename("b", "a")
        except OSError: return
import _thread; os.mkdir("a"); [open(f"a/{i}", "w").close() for i in range(200)]; _thread.start_new_thread(swap, ())`;
      expect(Object.keys((await run(code)).files)).to.have.length(200);
    });

    it("gives each task its own log and peak memory", async () => {
      const run = await load(program);
      const logged = async (code) => {
        const chunks = [];
        const result = await run(code, { onLog: (bytes) => chunks.push(bytes) });
        return { ...result, live: () => text(Buffer.concat(chunks)) };
      };
      const large = await logged('a = b"x" * 80 * 2**20; os.system("echo one > /tmp/.conun-stderr; sleep 1"); del a');
      const small = await logged('os.write(2, b"two")');
      expect([large.live(), small.live()]).to.eql(
        ["one\n", "two"].map((own) => `container ${large.container}\n${own}`),
      );
      expect(large.peakMemoryBytes / MIB).to.be.within(80, 115);
      expect(small.peakMemoryBytes / MIB).to.be.within(1, 35);
    });

    it("returns the standard error that a crashed task had redirected, but follows no link", async () => {
      const run = await load(program);
      const crashed = async (command) => (await run(`os.system("${command} /tmp/.conun-stderr"); os._exit(9)`)).log;
      expect(await crashed("echo last words >")).to.match(/\nlast words\n$/);
      expect(await crashed(`ln -s ${import.meta.filename}`)).to.match(/^container \d+\n$/);
    });

    it("runs one task where the worker offers no channel, as older ones do", async () => {
      const { config } = await buildPythonImage(scriptOf(sourceOf("process", "")), {});
      const run = await load(changed({ command: (await configOf(config)).config.Cmd }));
      expect([await countTasks(run), await countTasks(run)]).to.deep.equal([1, 1]);
    });
  });
});
