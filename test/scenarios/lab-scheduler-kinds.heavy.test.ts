// WebAssembly, private jobs, budgets, spot checks, moving checkpoints and GPUs, through the scheduler of a real validator.
import { globSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { describeWithEngines } from "../../network-node/test/lib/network.ts";
import { program, wat } from "../../vm/test/lib/programs.ts";
import { type Computer, type Lab, startLab } from "../lib/lab.ts";
import { joinDesktops, moveTraining, storedCopies } from "../lib/moving-training.ts";
import { testImage } from "../lib/podman.ts";
import type { Program } from "../lib/process.ts";
import { startPython, succeeded } from "../lib/snakemake.ts";
import { until } from "../lib/until.ts";

const SQUARE = `import sys
number = int(input())
print("thinking of", number, file=sys.stderr)
while number == 99:
    pass
1 / (number - 77)
print(number**2)
`;

const CALLS = `import conun
def cube(number):
    return number**3
print(list(conun.map(cube, range(4), progress=False)))
with conun.Executor(progress=False) as pool:
    print(pool.submit(cube, pool.submit(cube, 2).result()).result())
`;

const TRAINING = `read step < /checkpoint/step || step=0; echo "starting at $step" >&2
while [ ! -e /tmp/last ]; do sleep 1; step=$((step + 1)); echo $step > /checkpoint/step; done; echo trained`;

/** It takes some seconds. The compiler removes most of its steps, so that they fill many segments. */
const LONG = program(`(func (export "_start") (local $turn i64) (local $value i64)
  (loop $again
    ${"(local.set $turn (i64.add (local.get $turn) (i64.const 0)))".repeat(100)}
    (local.set $value (i64.add (i64.mul (local.get $value) (i64.const 6364136223846793005)) (i64.const 1)))
    (local.set $turn (i64.add (local.get $turn) (i64.const 1)))
    (br_if $again (i64.lt_u (local.get $turn) (i64.const 8000000000))))
  (i64.store (i32.const 72) (local.get $value))
  (i64.store (i32.const 64) (local.get $turn))
  (call $write (i32.const 1) (i32.const 64) (i32.const 8)))`);

/** It prints how many such periods have passed since 1970, after more steps than a trial has. */
const latePeriods = (years, turns = 500_000_000) =>
  wat(`(module
  (import "wasi_snapshot_preview1" "clock_time_get" (func $clock (param i32 i64 i32) (result i32)))
  (import "wasi_snapshot_preview1" "fd_write" (func $write (param i32 i32 i32 i32) (result i32)))
  (memory (export "memory") 1) (data (i32.const 0) "\\40\\00\\00\\00\\08")
  (func (export "_start") (local $turn i64)
  (loop $again
    ${"(local.set $turn (i64.add (local.get $turn) (i64.const 0)))".repeat(10)}
    (local.set $turn (i64.add (local.get $turn) (i64.const 1)))
    (br_if $again (i64.lt_u (local.get $turn) (i64.const ${turns}))))
  (drop (call $clock (i32.const 0) (i64.const 0) (i32.const 64)))
  (i64.store (i32.const 64) (i64.div_u (i64.load (i32.const 64)) (i64.const ${BigInt(years) * 31_557_600_000_000_000n})))
  (drop (call $write (i32.const 1) (i32.const 0) (i32.const 1) (i32.const 8)))))`);

/** The date check then takes several times as long as a command's start. */
const SLOW_TURNS = 10_000_000_000;

/** A worker's settings for an NVIDIA card of 8 GiB, whose device is /dev/zero. */
function standInGpu(folder: string) {
  const deviceNodes = [{ path: "/dev/gpu0", hostPath: "/dev/zero" }];
  const devices = [{ name: "0", containerEdits: { deviceNodes } }];
  writeFileSync(join(folder, "card.json"), JSON.stringify({ cdiVersion: "0.5.0", kind: "nvidia.com/gpu", devices }));
  const answers = 'case $1 in *memory.total*) echo "0, GPU-1, 8192, Stand-in";; *driver_version) echo 580.1;; esac';
  writeFileSync(join(folder, "nvidia-smi"), `#!/bin/sh\n${answers}\n`, { mode: 0o755 });
  return { PATH: `${folder}:${process.env.PATH}`, CONUN_CONTAINERS_GPUS: "all", CONUN_CONTAINERS_CDI_DIRS: folder };
}

describeWithEngines("each kind of job in a lab with a scheduler", function () {
  this.timeout(900_000);
  let lab: Lab;
  let ada: Computer;
  let workers: Map<string, Program>;
  let image: string;

  const read = (...path) => readFileSync(join(ada.folder, ...path), "utf8");
  const json = async (line) => JSON.parse((await ada.run(`conun ${line} --output json`)).out);
  const newestJob = async () => (await json("job list")).jobs[0];
  const shell = (line, script) => [...`conun job map --image ${image} ${line} -- sh -c`.split(" "), script];
  function lines(name, values) {
    writeFileSync(join(ada.folder, name), `${values.join("\n")}\n`);
    return `--lines ${name} --out ${name}-out`;
  }

  before(async () => {
    lab = await startLab("conun network start lab --closed --trusted");
    [ada, workers] = await Promise.all([lab.user("ada"), joinDesktops(lab)]);
    image = await testImage(lab.computer("image").folder, ["sh", "sleep"]);
    writeFileSync(join(ada.folder, "square.py"), SQUARE);
  });
  after(() => lab?.[Symbol.asyncDispose]());

  it("runs WebAssembly, with the log of a failed task and a limit for an endless one", async () => {
    const inputs = lines("a", [10, 11, 12, 13, 14, 15, 16, 17, 77, 99, 18]);
    const log = await ada.refused(`conun job map square.py ${inputs} --seconds 2`);
    expect(log).to.contain("task 8 failed on pc").and.contain("task 9 failed on pc");
    expect(read("a-out", "10.out")).to.equal("324\n");
    expect(read("a-out", ".stderr", "8.txt"))
      .to.contain("square.py")
      .and.contain("ZeroDivisionError");
    const job = await newestJob();
    expect(job).to.include({ tasks: 11, failed: 2 });
    expect((await ada.run(`conun job logs ${job.jobId} 0`)).out).to.contain("thinking of 10");
  });

  it("moves a long WebAssembly task with its checkpoint, and limits it only by its budget", async () => {
    writeFileSync(join(ada.folder, "long.wasm"), LONG);
    const posted = await ada.run(`conun job map long.wasm ${lines("long", [1])} --budget 5 --yes --no-wait`);
    expect(posted.log).to.contain("for at most 720 h").and.contain("up to 15 thread-hours");
    const isSaving = (name) => globSync("data/**/snapshots/*", { cwd: lab.computer(name).folder }).length > 0;
    const first = await until("a snapshot is made", () => [...workers.keys()].find(isSaving), { seconds: 120 });
    await lab.computer(first).run("conun-worker pause");
    const { jobId } = await newestJob();
    await ada.run(`conun job get ${jobId} --out long-out`);
    await lab.computer(first).run("conun-worker resume");
    expect(readFileSync(join(ada.folder, "long-out", "0.out")).readBigUInt64LE()).to.equal(8_000_000_000n);
    expect((await ada.run(`conun job logs ${jobId} 0`)).out).to.contain("resumes from the checkpoint");
    await until("its copies are freed", () => storedCopies(lab).length === 0);
  });

  it("refuses WebAssembly whose result follows the date, before any task", async () => {
    writeFileSync(join(ada.folder, "year.js"), "console.log(new Date().getFullYear());\n");
    const before = await newestJob();
    expect(await ada.refused(`conun job map year.js ${lines("b", [1, 2])}`)).to.match(/date|clock/);
    expect((await newestJob()).jobId).to.equal(before.jobId);
  });

  it("cancels a job whose date check outlasts the trial, before any result", async () => {
    writeFileSync(join(ada.folder, "age.wasm"), latePeriods(1));
    expect(await ada.refused(`conun job map age.wasm ${lines("age", [1])}`)).to.contain("another year");
    expect(globSync("age-out/*.out", { cwd: ada.folder })).to.deep.equal([]);
    expect(await ada.refused(`conun job map age.wasm ${lines("later", [2])} --no-wait`)).to.contain("another year");
  });

  /** @returns The job's id, once the server has the result of its one task. */
  async function killDuringDateCheck(line) {
    const command = ada.start(line);
    const id = await until("the check runs", () => /job (\w+) is starting/.exec(command.log)?.[1], { seconds: 120 });
    const tasks = async () => (await json(`job describe ${id}`).catch(() => undefined))?.tasks;
    await until("the server has the task", async () => (await tasks())?.total === 1);
    await command.end("SIGKILL");
    await until("the task has ended", async () => (await tasks()).done === 1, { seconds: 120 });
    return id;
  }

  it("gives no result of a job whose command was killed during its date check", async () => {
    writeFileSync(join(ada.folder, "age.wasm"), latePeriods(1, SLOW_TURNS));
    const id = await killDuringDateCheck(`conun job map age.wasm ${lines("killed", [3])}`);
    expect(await ada.refused(`conun job explain ${id} 0`)).to.contain("date check has not passed");
    await ada.run(`conun job cancel ${id} --yes`);
    await ada.refused(`conun job get ${id} --out killed-again`);
    expect(globSync("killed-*/*.out", { cwd: ada.folder })).to.deep.equal([]);
  });

  it("keeps the results of such a job for the same command, which checks again", async () => {
    writeFileSync(join(ada.folder, "century.wasm"), latePeriods(100, SLOW_TURNS));
    const line = `conun job map century.wasm ${lines("century", [1])}`;
    const id = await killDuringDateCheck(line);
    expect((await ada.run(line)).log)
      .to.contain("resuming its job")
      .and.contain(id);
    expect(readFileSync(join(ada.folder, "century-out", "0.out")).readBigUInt64LE()).to.equal(0n);
  });

  it("runs Python's functions in the sandbox", async () => {
    writeFileSync(join(ada.folder, "calls.py"), CALLS);
    const { out } = await succeeded(startPython(ada, ada.folder, ["calls.py"]));
    expect(out).to.equal("[0, 1, 8, 27]\n512\n");
    for (const { log } of workers.values()) expect(log).not.to.match(/claim|commit(ted)? to a/i);
  });

  it("keeps a private job's program, inputs, results, logs and name from the server", async () => {
    const script = 'read word; echo "whispered $word" >&2; echo "answered $word"; exit 10';
    const log = await ada.refused(shell(`${lines("c", ["mysterious"])} --private --name undercover`, script));
    expect(log).to.contain("private; only you and pc").and.contain("exit code 10");
    const { jobId: id } = await newestJob();
    await ada.refused(`conun job get ${id} --out c-again`);
    expect(read("c-again", "0.out")).to.equal("answered mysterious\n");
    expect((await ada.run(`conun job logs ${id}`)).out).to.contain("whispered mysterious");
    expect(await lab.server.refused(`conun job get ${id} --out stolen`)).to.contain("private");

    writeFileSync(join(ada.folder, "hidden.py"), 'print("answered", input()[::-1])\n');
    await ada.run(`conun job map hidden.py ${lines("d", ["mysterious"])} --private`);
    expect(read("d-out", "0.out")).to.equal("answered suoiretsym\n");
    const stored = globSync("lab/server/data/{scheduler*,storage/**}", { cwd: lab.server.folder })
      .map((path) => join(lab.server.folder, path))
      .filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile());
    const leaks = stored.filter((path) =>
      /mysterious|whispered|answered |undercover/.test(readFileSync(path, "latin1")),
    );
    expect([stored.length > 3, leaks]).to.deep.equal([true, []]);
  });

  it("ends a job at its budget, and one whose first tasks all fail", async () => {
    const numbers = [...Array(400).keys()];
    const log = await ada.refused(shell(`${lines("e", numbers)} --budget 0.003`, "sleep 1"));
    expect(log).to.contain("used up its budget");
    expect(BigInt((await newestJob()).spent)).to.be.within(2n * 10n ** 15n, 3n * 10n ** 15n);
    const failing = await ada.refused(shell(lines("f", numbers), "sleep 0.6; echo hopeless >&2; exit 3"));
    expect(failing).to.contain("all failed, so it was cancelled").and.contain("hopeless");
  });

  it("has another machine check a sample", async () => {
    const { out } = await ada.run(shell(lines("g", [...Array(100).keys()]), "read number; sleep 0.2; echo $number"));
    expect(out).to.match(/passed; [12] results? checked/);
    expect(await newestJob()).to.include({ tasks: 100 });
  });

  it("has another machine check every result on request, with the user's comparison", async () => {
    writeFileSync(join(ada.folder, "same.sh"), `echo >> ${join(ada.folder, "compared")}; cmp -s "$1" "$2"\n`);
    const options = `${lines("all", [1, 2, 3])} --private --check 1 --compare same.sh`;
    const { out } = await ada.run(shell(options, "read n; echo $((2 * n))"));
    expect([read("all-out", "2.out"), read("compared")]).to.deep.equal(["6\n", "\n".repeat(3)]);
    expect(out).to.contain("passed; 3 results checked");
    const again = await ada.run(`conun job get ${(await newestJob()).jobId} --out all-again --check 1`);
    expect(again.out).to.contain("passed; 3 results checked");
    expect(read("compared")).to.have.length(6);
  });

  it("moves a private task with its checkpoint through a pause, a shutdown and a crash", async () => {
    writeFileSync(join(ada.folder, "h"), "1\n");
    const command = `conun job map --image ${image} --lines h --private`;
    const posting = { run: (line) => ada.run([...line.split(" "), "--", "sh", "-c", TRAINING]) };
    const { jobId } = await moveTraining(lab, workers, posting, command);
    await ada.run(`conun job get ${jobId} --out trained`);
    expect(read("trained", "0.out")).to.equal("trained\n");
    const { out } = await ada.run(`conun job logs ${jobId} 0`);
    const starts = [...out.matchAll(/starting at (\d+)/g)].map(([, step]) => Number(step));
    expect(starts, out).to.have.length(4);
    expect(new Set(starts).size, out).to.equal(4);
  });

  it("gives a GPU to one task at a time, and only to tasks that ask for it", async () => {
    const env = { ...standInGpu(lab.computer("card").folder), CONUN_WORK_CORES: "2" };
    await lab.desktop("trainer", await lab.invite("trainer --machines 1"), { env });
    const script = "test -e /dev/gpu0 && echo card; read began _ < /proc/uptime; sleep 2; echo $began";
    const outputs = (name) => [0, 1, 2].map((task) => read(`${name}-out`, `${task}.out`).split("\n"));
    await ada.run(shell(`${lines("gpu", [1, 2, 3])} --gpus 1`, script));
    expect(outputs("gpu").map(([first]) => first)).to.deep.equal(["card", "card", "card"]);
    const starts = outputs("gpu").map(([, began]) => Number(began));
    expect(Math.max(...starts) - Math.min(...starts)).to.be.at.least(4);
    await ada.run(shell(lines("cpu", [1, 2, 3]), script));
    expect(outputs("cpu").flat()).not.to.include("card");
    for (const more of ["--gpus 2", "--gpus 1 --gpu-memory 16384"]) {
      expect(await ada.refused(shell(`${lines("large", [1])} ${more}`, script))).to.contain("GPU");
    }
  });
});
