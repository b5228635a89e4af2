// Python scripts in real containers that stay for further tasks.
import { rejects } from "node:assert/strict";
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { decodeContainerProgram, encodeContainerProgram } from "@conun/sdk/runtimes";
import { taskSeed } from "@conun/vm";
import { expect } from "chai";
import { blocksOf } from "../../test/lib/documents.ts";
import { until } from "../../test/lib/until.ts";
import { filesArgument } from "../src/files/file-list.ts";
import { buildContainerProgram } from "../src/node/images/program.ts";
import { buildPythonImage } from "../src/node/images/python.ts";
import { configOf } from "../src/node/images/read.ts";
import { Bench } from "./storage/helpers.ts";
import { containerBench, MIB, readResult, shellTask, text } from "./support/containers.ts";
import { fixturesOf, header, refusal } from "./support/images.ts";

const MAIN = 'if __name__ == "__main__":';
/** Logs when the container's first process started, and runs the task's input as code. */
const TASK = `${MAIN}
    print("container", open("/proc/1/stat").read().split()[21], file=sys.stderr, flush=True)
    exec(sys.stdin.read())`;
const PAGES = 2048;

describe("a container that runs several tasks", function () {
  this.timeout(600_000);
  const bench = new Bench();
  const { folderOf, scriptOf } = fixturesOf(bench);
  let containers: Awaited<ReturnType<typeof containerBench>>;
  let runtime: Awaited<ReturnType<typeof containers.open>>;

  before(async () => {
    containers = await containerBench();
    const cdi = join(containers.folder, "cdi");
    const devices = [{ name: "0", containerEdits: { deviceNodes: [{ path: "/dev/gpu0", hostPath: "/dev/zero" }] } }];
    mkdirSync(cdi);
    writeFileSync(join(cdi, "dummy.json"), JSON.stringify({ cdiVersion: "0.5.0", kind: "example.org/gpu", devices }));
    runtime = await containers.open("main", {
      gpus: [{ device: "example.org/gpu=0", model: "Dummy", memoryBytes: MIB }],
      cdiDirectories: [cdi],
      maxMemoryBytes: 2 * PAGES * 65_536,
    });
  });
  after(async () => {
    await runtime.close();
    const left = readdirSync(join(containers.folder, "main", "work"));
    await containers.close();
    await bench.clean();
    expect(left).to.deep.equal([]);
  });

  const sourceOf = (reuse, setup, packages = []) => {
    const lines = [`dependencies = ${JSON.stringify(packages)}`, ...(reuse ? [`tool.conun.reuse = "${reuse}"`] : [])];
    return `${header(...lines)}\nimport os, random, sys, time\n${setup}\n${TASK}`;
  };

  async function build(reuse, setup = "", { modules, packages, ...options } = {}) {
    const script = scriptOf(sourceOf(reuse, setup, packages), modules);
    const program = await buildContainerProgram(script, { disk: 8 * MIB, processes: 32, ...options });
    await program.publish(containers.storage);
    return program.bytes;
  }

  async function load(program, requester) {
    const loaded = await runtime.load(await program, { storage: containers.storage, requester });
    return async (stdin = "", { limits, ...task } = {}) => {
      const result = await loaded.run(shellTask("", { stdin, args: [], limits: { pages: PAGES, ...limits }, ...task }));
      const log = text(result.log);
      const { seconds, peakMemoryBytes } = result;
      return { ...readResult(result), log, container: /container (\d+)/.exec(log)?.[1], seconds, peakMemoryBytes };
    };
  }
  const outcome = ({ ending, stdout, files, folders }) => ({ ending, stdout, files, folders });

  it("gives each task its own input files, also if the setup reads them", async () => {
    const stored = (content) => containers.storage.put(Buffer.from(content));
    for (const [setup, word, count] of [
      ["", 'open("/in/word").read()', 1],
      ['word = open("/in/word").read()', "word", 2],
    ]) {
      const run = await load(
        encodeContainerProgram({ ...decodeContainerProgram(await build("setup", setup)), inputBytes: MIB }),
      );
      const stream = await stored(`print(${word}, *sorted(os.listdir("/in")))`);
      const used = new Set();
      for (const own of ["a", "b"]) {
        const name = filesArgument({ stream, files: [["word", await stored(own)]], folders: [own] });
        const { stdout, container, log } = await run("", { name });
        expect(stdout, log).to.equal(`${own} ${own} word\n`);
        used.add(container);
      }
      expect(used.size).to.equal(count);
    }
  });

  for (const reuse of [undefined, "setup", "process"]) {
    describe(`with reuse = ${reuse ?? "imports, the default"}`, () => {
      const SETUP = 'import this\nfrom sys import argv, stdin\nos.mkdir("plots")\nseen = []';
      let run: Awaited<ReturnType<typeof load>>;
      let fresh: typeof run;
      before(async () => {
        const files = folderOf({ table: "rows" });
        run = await load(build(reuse, SETUP, { files }));
        fresh = await load(build("nothing", SETUP, { files }));
      });

      it("gives each task the result that a container of its own gives", async () => {
        const tasks = [
          'open("table", "a").write("+"); open("plots/a", "w").write("a"); print("x" * 300_000, end="")',
          'print(open("table").read(), argv, __file__, os.environ["CONUN_SEED"], random.random()); sys.exit(3)',
          'print(sorted(os.listdir()), stdin.read(), flush=True); os.system("cat /dev/stdin"); os.chdir("/"); 1 / 0',
          'left = open("left", "w"); left.write("unflushed"); sys.stdin.close()',
        ];
        const used = new Set();
        for (const [i, code] of tasks.entries()) {
          const task = { args: [`é "${i}"\n`], seed: taskSeed(i) };
          const result = await run(code, task);
          expect(outcome(result), code).to.deep.equal(outcome(await fresh(code, task)));
          expect(result.log.match(/container|conun/g)).to.deep.equal(["container"]);
          used.add(result.container);
        }
        expect(used.size).to.equal(1);
      });

      it(reuse === "process" ? "keeps variables, /tmp and processes" : "hides what earlier tasks left", async () => {
        const first = await run(`seen.append(1); this.mark = 1; os.environ["MARK"] = "1"
os.system("touch /tmp/a /dev/shm/b /checkpoint/c; sleep 600 &")`);
        const second = await run(`print(seen, hasattr(this, "mark"), os.getenv("MARK"), end=" ")
print(*map(os.listdir, ["/tmp", "/dev/shm", "/checkpoint"]), "sleep" in os.popen("cat /proc/*/comm").read())`);
        const expected = reuse === "process" ? "[1] True 1 ['a'] ['b'] [] True" : "[] False None [] [] [] False";
        expect(second.stdout.trim().split("\n").at(-1)).to.equal(expected);
        expect(second.container).to.equal(first.container);
      });

      if (reuse === "setup") return;
      it("fails only the task that crashes or exceeds a limit", async () => {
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
    });
  }

  it("runs a task again that is interrupted, or that handles a signal to every Python process", async () => {
    const run = await load(build(undefined, "import signal"));
    const code = `signal.signal(signal.SIGTERM, lambda *_: sys.exit(0))
signal.signal(signal.SIGINT, signal.default_int_handler)
if not os.listdir("/checkpoint"): os.mkdir("/checkpoint/half"); os.mkdir("/tmp/" + sys.argv[1]); time.sleep(600)
print("whole")`;
    const work = join(containers.folder, "main", "work");
    for (const signal of ["SIGTERM", "SIGINT"]) {
      const running = run(code, { key: signal, args: [signal] });
      const name = await until("the task sleeps", () =>
        readdirSync(work).find((one) => existsSync(join(work, one, "tmp", signal))),
      );
      const launcher = Number(readFileSync(join(work, name, "pid"), "utf8"));
      await until("the launcher waits", () => /^State:\tS/m.test(readFileSync(`/proc/${launcher}/status`, "utf8")));
      if (signal === "SIGTERM") process.kill(launcher, signal);
      const [task] = readFileSync(`/proc/${launcher}/task/${launcher}/children`, "utf8").match(/\d+/);
      process.kill(Number(task), signal);
      expect(await running, signal).to.include({ ending: 0, stdout: "whole\n" });
    }
  });

  it("imports packages once and the script's modules for each task, with new random numbers", async () => {
    const modules = { "own.py": "import numpy.random, os\nprocess = os.getpid()" };
    const setup = 'os.environ["A"] = "1"\nloaded = "numpy" in sys.modules\nimport own';
    const run = await load(build(undefined, setup, { modules, packages: ["numpy", "tqdm"], threads: 2 }));
    const code = "print(loaded, own.process == os.getpid() != 1, own.numpy.random.rand())";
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
    const count = async (run, task) => Number((await run("seen.append(1); print(len(seen))", task)).stdout);
    before(async () => {
      program = await build("process", "seen = []");
    });

    it("serves one requester's jobs and no other's, within the worker's memory", async () => {
      const counts = [];
      for (const requester of "ababcba") counts.push(await count(await load(program, requester)));
      expect(counts).to.deep.equal([1, 1, 2, 2, 1, 3, 1]);
      expect(await count(await load(program, "a"), { limits: { pages: PAGES / 2 } })).to.equal(1);
    });

    it("keeps its GPU until another program or the owner needs it", async () => {
      const run = await load(changed({ gpus: 1 }));
      const other = await load(changed({ gpus: 1 }));
      expect([await count(run), await count(run), await count(other), await count(run)]).to.deep.equal([1, 2, 1, 1]);
      await run('gpu = open("/dev/gpu0"); 1 / 0');
      expect(await count(run), "after an error").to.equal(1);
      await runtime.pause();
      await runtime.resume();
      expect(await Promise.all([count(run), count(other)])).to.deep.equal([1, 1]);
    });

    it("survives a pause, and bills a task for neither that nor earlier tasks", async () => {
      const run = await load(program);
      await run("seen.append(1); time.sleep(1)");
      await runtime.pause();
      const held = run("print(seen)");
      const resumedAt = performance.now();
      await runtime.resume();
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
      await until("the task saves a checkpoint", () => runtime.hasCheckpoint("second"));
      stopping.abort();
      await rejects(stopped, { name: "AbortError" });
      expect([await list("first"), await list("second"), await list("second")].join("")).to.equal(
        "[]\n['second']\n[]\n",
      );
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
      expect([await count(run), await count(run)]).to.deep.equal([1, 1]);
    });
  });

  it("runs the guide's example", async () => {
    const { code } = blocksOf("docs/guides/containers.md").find(({ info }) => info === "python reuse");
    const program = await buildContainerProgram(scriptOf(code));
    await program.publish(containers.storage);
    const run = await load(program.bytes);
    expect([(await run("3\nunread")).stdout, (await run("12")).stdout]).to.deep.equal(["9\n", "144\n"]);
  });

  it("is refused for an unknown mode, and for a setup without an end", async () => {
    const refused = (reuse) => refusal(buildPythonImage(scriptOf(header(`tool.conun.reuse = ${reuse}`)), {}));
    expect(await refused("true")).to.match(/^IMAGE_BUILD_FAILED.*one of "imports"/);
    expect(await refused('"setup"')).to.include(MAIN);
  });
});
