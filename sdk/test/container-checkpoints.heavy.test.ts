import { rejects } from "node:assert/strict";
import { existsSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { blocksOf } from "../../test/lib/documents.ts";
import { until } from "../../test/lib/until.ts";
import { CopyFile } from "../src/node/containers/checkpoints/copy-file.ts";
import { checkpointName } from "../src/node/containers/directory.ts";
import { reusedContainers } from "./support/reused-containers.ts";

const LOAD = `resumes = os.path.exists("/checkpoint/step")
step = int(open("/checkpoint/step").read()) if resumes else 0
def save(name="step"):
    with open("/checkpoint/new", "w") as file: file.write(str(step))
    os.replace("/checkpoint/new", "/checkpoint/" + name)
`;
const numbers = (last) => Array.from({ length: last }, (_, i) => `${i + 1}\n`).join("");

describe("a container task that resumes from its checkpoint", function () {
  this.timeout(300_000);
  const { build, load, folderOf, containers, runtime } = reusedContainers();
  let run: Awaited<ReturnType<typeof load>>;
  before(async () => {
    run = await load(build(undefined, "", { files: folderOf({ table: "rows\n", unchanged: "sent" }) }));
  });
  afterEach(() => runtime().resume());

  const inRuntime = (...path) => join(containers().folder, "main", ...path);
  function copyOf(key) {
    const isCopy = (name) => name.startsWith(checkpointName(key, "")) && !name.includes(".");
    return CopyFile.read(inRuntime("copies", readdirSync(inRuntime("copies")).find(isCopy) ?? "none"));
  }
  const reached = (name) =>
    until(`a task creates /tmp/${name}`, () =>
      readdirSync(inRuntime("work")).some((one) => existsSync(inRuntime("work", one, "tmp", name))),
    );

  /** Ends a task once the promise resolves, and runs it again. */
  async function interrupted(key, code, isTime) {
    const stop = new AbortController();
    let log = "";
    const onLog = (bytes) => {
      log += Buffer.from(bytes);
    };
    const first = run(code, { key, signal: stop.signal, onLog });
    await Promise.race([isTime(() => log), first.then((result) => expect.fail(result.log))]);
    stop.abort();
    await rejects(first);
    return { ...(await run(code, { key, onLog })), log };
  }

  it("has what it printed and wrote up to the save, once, and is billed for that time", async () => {
    const code = `${LOAD}
if not resumes: print("header"); open("table", "a").write("changed\\n"); os.mkdir("plots")
while step < 6:
    time.sleep(0.5 if step == 0 else 0)
    step += 1
    print(step)
    with open("metrics", "a") as file: print(step, file=file)
    open(f"plots/{step}", "w").write("plot")
    if step == 2: save()
    if step == 2: time.sleep(0.3)
    while step == 4 and not resumes: time.sleep(1)`;
    let seconds = 0;
    const result = await interrupted("whole", code, async () => {
      ({ seconds } = (await until("it has a copy", () => copyOf("whole"))).index);
    });
    expect(result.stdout, result.log).to.equal(`header\n${numbers(6)}`);
    expect(result.files).to.include({ metrics: numbers(6), table: "rows\nchanged\n", "plots/1": "plot" });
    expect(result.files).not.to.have.property("unchanged");
    expect(result.seconds).to.be.above(seconds);
    expect(result.log).to.contain("resumes from the checkpoint").and.not.contain("warning");
    expect(await copyOf("whole")).to.equal(undefined);
  });

  const afterCopy = (key) => () => until("it has a copy", () => copyOf(key));

  for (const [numbers, flags] of [
    ["4, 2, 3, 5, 9, 6, 16, 8", "1 0 0 0 1 0 1 0"],
    ["4, 2, 3, 5, 9, 6, 7, 8", "1 0 0 0 1 0 0 0"],
  ]) {
    it(`keeps lines that resemble its earlier ones: ${flags}`, async () => {
      const code = `${LOAD}
for number in [${numbers}][step:]:
    print(int(number ** 0.5 % 1 == 0), flush=True)
    step += 1
    save()
    if step == 4: time.sleep(600)`;
      const hasFourth = async () => (await copyOf(flags))?.index.stdoutBytes === 8;
      const { stdout } = await interrupted(flags, code, () => until("its fourth save has a copy", hasFourth));
      expect(stdout.trim().replaceAll("\n", " ")).to.equal(flags);
    });
  }

  it("draws new random numbers, keeps CONUN_SEED, and leaves the next task its usual numbers", async () => {
    const draw = 'print(os.environ["CONUN_SEED"], *[random.random() for _ in range(3)], sep="\\n", flush=True)';
    const undisturbed = (await run(draw)).stdout;
    const code = `${LOAD}${draw}\nif not resumes: save(); time.sleep(600)`;
    const { stdout } = await interrupted("random", code, afterCopy("random"));
    const lines = stdout.trim().split("\n");
    expect(stdout.startsWith(undisturbed), stdout).to.equal(true);
    expect([lines.length, new Set(lines).size, lines[4]]).to.eql([8, 7, lines[0]]);
    expect((await run(draw)).stdout).to.equal(undisturbed);
  });

  it("draws the numbers of an undisturbed run if it has saved its generator", async () => {
    const code = `import pickle
if os.path.exists("/checkpoint/state"): random.setstate(pickle.load(open("/checkpoint/state", "rb")))
else:
    print(random.random(), flush=True)
    with open("/checkpoint/state", "wb") as file: pickle.dump(random.getstate(), file)
    time.sleep(600)
print(random.random())`;
    const { stdout } = await interrupted("generator", code, afterCopy("generator"));
    expect(stdout).to.equal((await run("print(random.random()); print(random.random())")).stdout);
  });

  it("gets its last whole save, and not a half-written one", async () => {
    const code = `if os.path.exists("/checkpoint/state"): sys.exit(print(open("/checkpoint/state").read()))
with open("/checkpoint/state", "w") as file: file.write("whole")
while not os.path.exists("/tmp/go"): time.sleep(0.05)
file = open("/checkpoint/state", "w"); file.write("ha"); file.flush()
time.sleep(3); open("/tmp/torn", "w"); time.sleep(600)`;
    const result = await interrupted("torn", code, async () => {
      await until("it has a copy", () => copyOf("torn"));
      for (const one of readdirSync(inRuntime("work"))) writeFileSync(inRuntime("work", one, "tmp", "go"), "");
      await reached("torn");
    });
    expect(result.stdout, result.log).to.equal("whole\n");
  });

  it("cannot hide a missing command behind a later save", async () => {
    const code = `${LOAD}
if not resumes: print("first", flush=True); os.system("absent-tool"); save(); time.sleep(3)`;
    const isRefused = (log) => until("its save is refused", () => log().includes("has no current copy"));
    expect(await interrupted("tainted", code, isRefused)).to.include({ ending: 127, stdout: "first\n" });
  });

  it("starts from the beginning if its output never had a copy", async () => {
    const code = `print(os.listdir("/checkpoint"), flush=True)
file = open("/checkpoint/db", "w"); open("/tmp/uncopied", "w"); time.sleep(3)`;
    const { stdout, log } = await interrupted("uncopied", code, () => reached("uncopied"));
    expect(stdout, log).to.equal("[]\n");
    expect(log).to.contain("starts from the beginning").and.not.contain("warning");
  });

  it("warns that output is missing if its save never had a copy", async () => {
    const code = `if os.path.exists("/checkpoint/db"): sys.exit()
file = open("/checkpoint/db", "w"); open("/tmp/open", "w"); time.sleep(600)`;
    const { log } = await interrupted("open", code, () => reached("open"));
    expect(log).to.match(/conun: warning: .*what the task had printed and written to \/out is missing/);
  });

  it("can save on a signal before a pause, as the guide shows", async () => {
    const [{ code: asking }] = blocksOf("docs/guides/training.md").filter(({ info }) => info === "python signal");
    const code = `${LOAD}${asking}
open("/tmp/asking", "w")
while not resumes:
    step += 1
    print(step)
    time.sleep(0.01)
    if must_save.is_set(): must_save.clear(); save()
print("saved at", step)`;
    const { stdout, log } = await interrupted("signal", code, async () => {
      await reached("asking");
      await runtime().pause();
      await runtime().resume();
    });
    expect(stdout, log).to.match(/^1\n(\d+\n)*saved at \d+\n$/);
  });

  it("has no result yet if it exits after the signal", async () => {
    const code = `${LOAD}import signal
def leave(*_): save(); sys.exit(0)
signal.signal(signal.SIGUSR1, leave)
print("resumed" if resumes else "begun")
if not resumes: open("/tmp/.conun-notify", "w"); open("/tmp/leaving", "w"); time.sleep(600)`;
    const running = run(code, { key: "leaves" });
    await reached("leaving");
    await runtime().askToSave();
    expect((await running).stdout).to.equal("begun\nresumed\n");
  });
});
