import { rejects } from "node:assert/strict";
import { spawn } from "node:child_process";
import { randomBytes, randomInt } from "node:crypto";
import { once } from "node:events";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import type { Executable } from "@conun/sdk/internal";
import { type ContainerRuntime, checkContainers, findPodman } from "@conun/sdk/node";
import { encodeContainerProgram } from "@conun/sdk/runtimes";
import { TrapReason } from "@conun/vm";
import { ContainerTrap, taskSeed } from "@conun/vm/internal";
import { expect } from "chai";
import { unzipSync } from "fflate";
import { until } from "../../test/lib/until.ts";
import { decodeFileList, filesArgument, isOutputPath } from "../src/files/file-list.ts";
import { hasStoredOutput } from "../src/files/stored-output.ts";
import { findProgram } from "../src/node/containers/host.ts";
import { hashFile } from "../src/node/files/describe.ts";
import { encryptedBlobSize } from "../src/private/blobs.ts";
import { withDetails } from "../src/requester/pools/details.ts";
import { loadOutput } from "../src/requester/pools/stored-results.ts";
import { containerBench, layerOf, MIB, processesOf, readResult, shellTask, text } from "./support/containers.ts";

describe("the container runtime", function () {
  this.timeout(120_000);
  const GPUS = [8, 24].map((size, i) => ({
    device: `example.org/gpu=${i}`,
    model: "Dummy",
    memoryBytes: size * 2 ** 30,
  }));
  let bench: Awaited<ReturnType<typeof containerBench>>;
  let runtime: ContainerRuntime;
  let shell: Executable;
  /** Its runtime has had no self-test. */
  let withPodman: Executable;
  let cdiDirectories: string[];

  const run = async (script, options, program = shell) => readResult(await program.run(shellTask(script, options)));
  const listed = (name) =>
    readdirSync(join(bench.folder, "main", name)).map((entry) => join(bench.folder, "main", name, entry));
  /** Waits until a running task has created /tmp/NAME, and returns that task's /tmp. */
  const reached = (name) =>
    until(`a task creates /tmp/${name}`, () =>
      listed("work")
        .map((folder) => join(folder, "tmp"))
        .find((tmp) => existsSync(join(tmp, name))),
    );
  const proceed = (tmp) => writeFileSync(join(tmp, "go"), "");
  const WAIT = "until [ -e /tmp/go ]; do sleep 0.05; done";
  /** A duration for `sleep` by which its process can be found. */
  const longTime = () => `600.${randomInt(1e9)}`;
  const sleeper = (time) => until("the task sleeps", () => processesOf("sleep", time)[0]);

  /** A Podman whose folder has a crun that runs this script first, unless Podman calls it. */
  function podmanBesideCrun(script) {
    const folder = mkdtempSync(join(bench.folder, "bin-"));
    const crun = `case "$*" in *"/crun --cgroup-manager="*) ${script} ;; esac\nexec ${findProgram("crun")} "$@"`;
    writeFileSync(join(folder, "crun"), `#!/bin/sh\n${crun}\n`, { mode: 0o755 });
    symlinkSync(findPodman(), join(folder, "podman"));
    return join(folder, "podman");
  }

  before(async () => {
    bench = await containerBench();
    cdiDirectories = [join(bench.folder, "cdi")];
    const devices = ["0", "1"].map((name) => ({
      name,
      containerEdits: { deviceNodes: [{ path: `/dev/gpu${name}`, hostPath: "/dev/zero" }] },
    }));
    mkdirSync(cdiDirectories[0]);
    writeFileSync(
      join(cdiDirectories[0], "dummy.json"),
      JSON.stringify({ cdiVersion: "0.5.0", kind: "example.org/gpu", devices }),
    );
    runtime = await bench.openTested("main", { gpus: GPUS, cdiDirectories });
    withPodman = await bench.load(await bench.open("main"));
    shell = await bench.load(runtime);
  });
  afterEach(() => runtime.resume());
  after(() => bench.close());

  describe("with files", () => {
    const stored = (content) => bench.storage.put(Buffer.from(content));
    const storeFiles = (paths) => Promise.all(paths.map((path) => stored(readFileSync(path))));
    const open = { storeFiles, limits: { outputBytes: 10 * MIB } };
    let withFiles: Executable;

    before(async () => {
      withFiles = await bench.load(runtime, { inputBytes: 20 * MIB, diskBytes: 24 * MIB }, { storesFiles: true });
    });
    after(() => withFiles[Symbol.dispose]());

    it("gives a task named files that it cannot change, and stores an output that is too large for a result", async () => {
      const large = await stored(randomBytes(11 * MIB));
      const small = await stored("small");
      const name = filesArgument({ stream: large, files: [["a b/é", small]], folders: ["empty"] });
      const script = `cat; [ -d /in/empty ] && ! echo >> "/in/a b/é" && ! mkdir /in/new && mkdir /out/x /out/y && cat /in/a*/* > /out/x/1:2`;
      const result = await withFiles.run(shellTask(script, { ...open, name }));
      expect(hasStoredOutput(result), text(result.log)).to.equal(true);
      const named = ({ cid, size }) => ({ cid, size });
      expect(decodeFileList(text(result.output))).to.deep.equal({
        stream: named(large),
        files: [["x/1:2", named(small)]],
        folders: ["y"],
      });
    });

    it("returns a file whose name has a colon, a backslash, a line break and Latin-1, in both forms", async () => {
      const script = String.raw`: > "/out/$(printf 'a:\\\n\351')"`;
      const name = "a:\\\n\udce9";
      expect((await run(script, open, withFiles)).files).to.deep.equal({ [name]: "" });
      const storeFiles = (paths) => Promise.all(paths.map((path) => hashFile(path)));
      const large = shellTask(`${script}; head -c ${11 * MIB} /dev/zero`, { ...open, storeFiles });
      const { files } = decodeFileList(text((await withFiles.run(large)).output), isOutputPath);
      expect(files.map(([path]) => path)).to.deep.equal([name]);
    });

    it("limits standard output and files together by the disk, and keeps a failed task's exit code", async () => {
      const zeros = (mib) => `head -c ${mib * MIB} /dev/zero`;
      expect((await run("cat /dev/zero", open, withFiles)).ending).to.equal("diskLimit");
      expect((await run(`${zeros(13)}; ${zeros(13)} > /tmp/a`, open, withFiles)).ending).to.equal("diskLimit");
      expect((await run(`${zeros(11)}; exit 3`, open, withFiles)).ending).to.equal(3);
      using limited = await bench.load(runtime, { diskBytes: 24 * MIB });
      expect((await run(zeros(11), open, limited)).ending).to.equal("outputLimit");
    });

    /** The result as a requester gets it. */
    async function delivered(script, limits = {}) {
      const result = await withFiles.run(shellTask(script, { storeFiles, limits: { ...open.limits, ...limits } }));
      return withDetails(result, withFiles.traits, { storage: bench.storage });
    }
    const sizesOf = (folder) => Object.fromEntries([...folder.files].map(([name, { size }]) => [name, size]));
    const SAVE = `echo begun; head -c ${12 * MIB} /dev/zero > /out/weights; echo 100 > /out/log; echo best > /checkpoint/best`;

    for (const [how, ending, expected, limits] of [
      ["an error", "echo typo >&2; exit 3", { kind: "halted", code: 3 }],
      ["its time limit", "sleep 600", { kind: "trapped", code: ContainerTrap.timeLimit }, { steps: 2_000_000n }],
      ["its memory limit", "dd if=/dev/zero of=/dev/null bs=200M count=1", { code: TrapReason.memoryLimit }],
      ["its disk limit", `head -c ${25 * MIB} /dev/zero > /out/huge`, { code: ContainerTrap.diskLimit }],
    ]) {
      it(`returns the large files and the checkpoint of a task that ends with ${how}`, async () => {
        const result = await delivered(`${SAVE}; ${ending}`, limits);
        expect(result, text(result.log)).to.include(expected);
        expect(sizesOf(result.stored)).to.deep.equal({ log: 4, weights: 12 * MIB });
        expect(sizesOf(result.checkpoint)).to.deep.equal({ best: 5 });
        const loaded = readResult(await loadOutput(result));
        expect([loaded.stdout, loaded.files.log]).to.deep.equal(["begun\n", "100\n"]);
        expect(result.reason?.includes('"/out/huge" did not fit within --disk') ?? false).to.equal(
          how.includes("disk"),
        );
      });
    }

    it("returns the final state of /checkpoint beside an unchanged output, and stores nothing if that is empty", async () => {
      const script = "cd /checkpoint; echo first > best; sleep 0.2; echo weights > best; ln -s best last; echo done";
      const result = await delivered(script);
      expect([result.kind, result.code, result.text(), result.stored]).to.eql(["halted", 0, "done\n", undefined]);
      expect(sizesOf(result.checkpoint)).to.deep.equal({ best: 8, last: 8 });
      const large = await delivered(SAVE);
      expect([large.code, sizesOf(large.stored).weights, sizesOf(large.checkpoint)]).to.eql([0, 12 * MIB, { best: 5 }]);
      const empty = await withFiles.run(
        shellTask("mkdir /checkpoint/a; echo done", { ...open, storeFiles: expect.fail }),
      );
      expect([empty.kind, empty.code, text(empty.output)]).to.eql(["halted", 0, "done\n"]);
    });

    it("says why it fails a task whose script has succeeded, and returns the other files", async () => {
      const result = await delivered("echo kept > /out/a; ln -s /tmp /out/folder");
      expect(result.reason).to.match(/^"\/out\/folder" cannot be returned: .*Make a copy/);
      expect(readResult(result)).to.deep.include({ ending: "unreturnable", files: { a: "kept\n" } });
    });

    it("starts no task whose file would leave /in, and gives no result if a file is missing", async () => {
      const file = await stored("small");
      const outside = filesArgument({ files: [["../out/a", file]], folders: [] });
      expect((await run("true", { name: outside }, withFiles)).ending).to.equal(126);
      const name = filesArgument({ files: [["a", { ...file, size: 6 }]], folders: [] });
      await rejects(run("true", { name }, withFiles), /An input file cannot be downloaded/);
    });
  });

  describe("a task", () => {
    it("gets its input, arguments and seed, and returns its output and files", async () => {
      const script = `cat /dev/stdin; printf '%s\\n' "$0|$1|$CONUN_SEED" >/dev/stdout; echo noise >&2
        mkdir -p /out/a/b /out/empty; echo deep >/out/a/b/é.txt; chmod 000 /out/a; ln -s /data/x /out/x`;
      const stdin = randomBytes(300_000).toString("hex");
      const result = await shell.run(
        shellTask("", { stdin, args: [script, "--privileged", "a '$b' `é`\\\n"], seed: taskSeed(255) }),
      );
      expect(readResult(result)).to.deep.equal({
        ending: 0,
        stdout: `${stdin}--privileged|a '$b' \`é\`\\\n|0x${"ff".padStart(64, "0")}\n`,
        log: "",
        files: { "a/b/é.txt": "deep\n" },
        folders: ["empty"],
      });
      expect(text(unzipSync(result.output)["a/b/é.txt"])).to.equal("deep\n");
      expect(text(result.log)).to.equal("noise\n");
      expect(Number(result.steps)).to.equal(Math.max(1, Math.round(result.seconds * 1e6)));
    });

    it("stays isolated whatever its image and variables say", async () => {
      const config = {
        User: "1234",
        Volumes: { "/volume": {} },
        Env: ["CONTAINERS_CONF", "XDG*", "KEPT=yes"],
        WorkingDir: "/tmp",
      };
      const environment = { RAW: ' "a" #$b ', ODD: "a,b\n--network=host", CONUN_SEED: "mine", MKL_NUM_THREADS: "7" };
      using program = await bench.load(runtime, { config, environment, threads: 2 });
      const script = `env >/out/env; cat /proc/self/status >/out/status; cat /proc/net/route >/out/routes
        cat /sys/fs/cgroup/cpu.max /sys/fs/cgroup/cpu/cpu.cfs_quota_us >/out/cpu
        for folder in / /bin /etc /dev /sys/fs/cgroup /volume /tmp /dev/shm /checkpoint; do (: >$folder/x) && echo $folder; done; id -u`;
      const { stdout, files } = await run(script, {}, program);
      expect(stdout).to.equal(`/tmp\n/dev/shm\n/checkpoint\n${process.getuid() === 0 ? 65534 : 0}\n`);
      expect(files.status)
        .to.match(/CapBnd:\t0+\n/)
        .and.match(/NoNewPrivs:\t1/)
        .and.match(/Seccomp:\t2/);
      expect(files.routes.trim().split("\n").slice(1)).to.deep.equal([]);
      expect(files.cpu).to.match(/^200000\b/);
      const threads = ["OMP_NUM_THREADS=2", "OPENBLAS_NUM_THREADS=2", "MKL_NUM_THREADS=7"];
      const lines = [...threads, "KEPT=yes", "HOME=/tmp", "PWD=/tmp", 'RAW= "a" #$b ', "ODD=a,b", "--network=host"];
      expect(files.env.split("\n")).to.include.members(lines);
      expect(files.env).to.not.match(/CONTAINERS_CONF|XDG|mine/);
    });

    it("starts without Podman after the self-test, and sees what it would with Podman", async () => {
      const config = { WorkingDir: "/new/folder" };
      using direct = await bench.load(runtime, { config });
      using usual = await bench.load(await bench.open("main"), { config });
      const script = `env; id; umask; ls -A / /etc /run /proc/self/fd; cat /etc/passwd /proc/self/limits /proc/keys
        cat /proc/mounts >/out/mounts`;
      const runs = [await run(script, {}, direct), await run(script, {}, usual)];
      expect(runs.map(({ files }) => files.mounts.includes("upperdir=bundle/"))).to.deep.equal([true, false]);
      // Of several mounts on one path, the last is in effect.
      const access = new Map([...runs[0].files.mounts.matchAll(/ (\/sys\S*) \S+ (r[ow])/g)].map((one) => one.slice(1)));
      expect([...new Set(access.values())]).to.deep.equal(["ro"]);
      expect(runs[0].stdout.split("\n")).to.have.members(runs[1].stdout.split("\n"));
    });

    it("has process ids that differ between seeds and repeat with a seed", async () => {
      for (const [name, program] of Object.entries({ shell, withPodman })) {
        const idWith = async (digit) =>
          (await run("sh -c 'echo $$'; :", { seed: `0x${digit.repeat(64)}` }, program)).stdout;
        const ids = [await idWith("1"), await idWith("2"), await idWith("1")];
        expect(Math.abs(ids[0] - ids[1]), name).to.be.above(100);
        expect(ids[2], name).to.equal(ids[0]);
      }
    });

    it("gives its variables to no program of the host", async () => {
      const traces = join(bench.folder, "traces");
      mkdirSync(traces);
      const environment = { LD_DEBUG: "libs", LD_DEBUG_OUTPUT: join(traces, "trace") };
      for (const one of [runtime, await bench.open("main", { cdiDirectories })]) {
        using program = await bench.load(one, { environment });
        expect((await run(":", {}, program)).ending).to.equal(0);
      }
      expect(readdirSync(traces)).to.deep.equal([]);
    });

    it("shares no files, processes or namespaces with another task of its program", async () => {
      const look = "echo /proc/[0-9]* /tmp/* /out/* /dev/shm/*; cd /proc/self/ns; ls -iL ipc mnt net pid uts";
      const running = run(`${look}; for d in out dev/shm tmp; do : >/$d/neighbour; done; ${WAIT}`);
      const tmp = await reached("neighbour");
      const second = (await run(look)).stdout.trim().split("\n");
      proceed(tmp);
      const first = (await running).stdout.split("\n");
      expect(second).to.have.length(6);
      expect(second.filter((line) => first.includes(line))).to.deep.equal(["/proc/1 /tmp/* /out/* /dev/shm/*"]);
    });

    it("runs the image's own command, without a shell", async () => {
      const config = { Entrypoint: ["/bin/tr"], Cmd: ["a-z"] };
      using program = await bench.load(runtime, { config, command: [], layers: [await layerOf("bin/.wh.sh", "")] });
      expect(await run("", { stdin: "abc", args: ["A-Z"] }, program)).to.include({ ending: 0, stdout: "ABC" });
      await rejects(bench.load(runtime, { command: [] }), { code: "PROGRAM_REFUSED" });
    });

    it("returns its standard error when it fails, even with an exit code that Podman also uses", async () => {
      for (const program of [shell, withPodman]) {
        const failed = await run("echo out; echo part >/out/f; echo why >&2; exit 125", {}, program);
        expect(failed).to.deep.include({ ending: 125, stdout: "out\n", log: "why\n", files: { f: "part\n" } });
      }
    });

    it("fails if its command is missing or too long", async () => {
      using program = await bench.load(runtime, { command: ["--rm"] });
      const missing = await run("", {}, program);
      expect(missing.ending).to.equal(127);
      expect(missing.log).to.match(/--rm.*not found/);
      const long = await run("x".repeat(200_000));
      expect(long.ending).to.equal(126);
      expect(long.log).to.include("Pass large data on standard input");
    });

    it("fails if it leaves links or special files, which are never read", async () => {
      const secret = join(bench.folder, "secret");
      writeFileSync(secret, "key");
      const result = await run(
        `ln -s ${secret} /out/file; ln -s ${bench.folder} /out/folder; mkfifo /out/pipe; echo 1 >/out/real`,
      );
      expect(result).to.deep.include({ ending: "unreturnable", files: { real: "1\n" }, folders: [] });
      expect(result.log).to.match(/"\/out\/\w+" cannot be returned/);
    });

    it("may have more than 4 GiB of memory", async () => {
      const script = "cat /sys/fs/cgroup/memory.max || cat /sys/fs/cgroup/memory/memory.limit_in_bytes";
      expect((await run(script, { limits: { pages: 6 * 16_384 } })).stdout).to.equal(`${6 * 2 ** 30}\n`);
    });
  });

  describe("limits", () => {
    const GROW = "x=x; while :; do x=$x$x; done";
    const FILL = "head -c 3000000 /dev/zero";
    const cases = [
      ["time", "exec sleep 600", "timeLimit", /time limit of 0.3 s.*--seconds/, { steps: 300_000n }],
      ["memory", GROW, "memoryLimit", /memory limit of 64 MiB.*--memory/],
      ["memory, in a child process", `(${GROW}); exec sleep 600`, "memoryLimit", /memory limit/],
      ["memory, at the start of a pipe", `sh -c '${GROW}' | cat`, "memoryLimit", /memory limit/],
      [
        "processes",
        "(while :; do sleep 600 & done); exec sleep 600",
        "processLimit",
        /limit of 32 processes.*--processes/,
      ],
      ["output", "cat /dev/zero", "outputLimit", /output limit of 1 MiB.*--max-output/],
      ["output, with a sparse file", "dd of=/out/f bs=1 seek=2M count=0", "outputLimit", /output limit/],
      [
        "disk, just before the end",
        `for d in tmp out checkpoint; do ${FILL} >/$d/f; done`,
        "diskLimit",
        /disk limit of 8 MiB.*--disk/,
      ],
      [
        "disk, with a deleted file",
        `exec 3>/tmp/f; rm /tmp/f; for i in 1 2 3; do ${FILL} >&3; done; exec sleep 600`,
        "diskLimit",
        /disk/,
      ],
    ];
    for (const [name, script, ending, message, limits] of cases) {
      it(`names the exceeded limit: ${name}`, async () => {
        const task = shellTask(script, { limits });
        const result = await shell.run(task);
        expect(readResult(result).ending).to.equal(ending);
        expect(readResult(result).log).to.match(message);
        expect(result.output.length).to.be.at.most(task.limits.outputBytes);
        if (ending === "timeLimit") expect(result.steps).to.equal(task.limits.steps);
      });
    }

    it("notices a killed child although the task exits with 0 while this process is blocked", async () => {
      for (const [name, program] of Object.entries({ shell, withPodman })) {
        const running = run(`: >/tmp/${name}; ${WAIT}; (${GROW}); exit 0`, {}, program);
        const tmp = await reached(name);
        const sentinel = sentinelOf(tmp);
        proceed(tmp);
        while (existsSync(`/proc/${sentinel}/cwd`)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
        expect((await running).ending, name).to.equal("memoryLimit");
      }
    });

    it("shares the allowed threads among more tasks, and slows their clocks equally", async () => {
      const deleted = join(bench.folder, "deleted-by-crun");
      const podman = podmanBesideCrun(`[ "$3" != delete ] || : >${deleted}`);
      const limited = await bench.openTested("main", { podman, maxThreads: 1 });
      rmSync(deleted, { force: true });
      using program = await bench.load(limited);
      const quota = "cat /sys/fs/cgroup/cpu.max /sys/fs/cgroup/cpu/cpu.cfs_quota_us 2>/dev/null | head -c 5";
      const untilQuota = (digits) => `until [ "$(${quota})" = ${digits} ]; do sleep 0.05; done`;
      const first = run(`: >/tmp/alone; ${untilQuota(50000)}; : >/tmp/halved; ${untilQuota(10000)}`, {}, program);
      await reached("alone");
      const began = performance.now();
      const second = program.run(shellTask(`${untilQuota(50000)}; : >/tmp/beside; sleep 0.5; ${WAIT}`));
      await reached("halved");
      proceed(await reached("beside"));
      expect(Number((await second).steps) / 1000).to.be.below(0.6 * (performance.now() - began));
      expect((await first).ending).to.equal(0);
      await until("both are removed", () => listed("work").length === 0);
      expect(existsSync(deleted), "a container that has exited needs no `crun delete`").to.equal(false);
    });

    it("allows an output of exactly the limit, and an input above the disk limit", async () => {
      const options = { stdin: Buffer.alloc(9 * MIB, "x"), limits: { outputBytes: 5 } };
      expect(await run("sleep 0.7; head -c 5", options)).to.include({ ending: 0, stdout: "xxxxx" });
    });
  });

  describe("failures of the machine are no results", () => {
    it("a container that is killed from outside runs again", async () => {
      const time = longTime();
      const script = `[ -e /checkpoint/ran ] && echo again && exit; echo >/checkpoint/ran; exec sleep ${time}`;
      const running = run(script, { key: "killed" });
      process.kill(Number(await sleeper(time)), "SIGKILL");
      expect(await running).to.include({ ending: 0, stdout: "again\n" });
    });

    for (const code of [137, 143]) {
      it(`but a second exit code ${code} is the task's own, though its checkpoint stays`, async () => {
        const script = `echo run >>/checkpoint/runs; cat /checkpoint/runs >&2; exit ${code}`;
        expect(await run(script, { key: "twice" })).to.include({ ending: code, log: "run\nrun\n" });
        expect(runtime.hasCheckpoint("twice")).to.equal(true);
        rmSync(listed("checkpoints")[0], { recursive: true });
      });
    }

    for (const isReused of [false, true]) {
      it(`a task that survives a signal to all processes runs again${isReused ? ", in a container that stays" : ""}`, async () => {
        const time = longTime();
        const reply = isReused ? "head -c 1 /dev/zero >/run/conun/replies; : >/tmp/ended; sleep 600" : ": >/tmp/ended";
        const script = `[ ! -e /checkpoint/row ] || echo 1; cat /checkpoint/row || { echo 2 >/checkpoint/row; sleep ${time}; }; ${reply}`;
        const config = { Entrypoint: ["sh", "-c"], Env: ["CONUN_REUSE=imports"] };
        using program = await bench.load(runtime, isReused ? { config, command: [] } : {});
        const running = run(`: >/tmp/${time}; ${script}`, { key: "all" }, program);
        const tmp = await reached(time);
        const child = Number(await sleeper(time));
        // In the worst order, the task has ended before this process sees any of it.
        process.kill(sentinelOf(tmp), "SIGTERM");
        process.kill(child, "SIGTERM");
        while (!existsSync(join(tmp, "ended"))) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50);
        expect(await running).to.include({ ending: 0, stdout: "1\n2\n" });
      });
    }

    it("a signal to Podman does not reach the task, and Podman's arguments show no variables", async () => {
      const script = `trap exit TERM; cat /checkpoint/row && exit; echo 2 >/checkpoint/row; : >/tmp/proxy; ${WAIT}`;
      const untested = await bench.open("main");
      using program = await bench.load(untested);
      const running = run(script, { key: "proxy" }, program);
      const [podman] = childrenOf(sentinelOf(await reached("proxy")));
      expect(readFileSync(`/proc/${podman}/cmdline`, "utf8"))
        .to.include("--env-file")
        .and.not.include("CONUN_SEED");
      // A task can run before Podman has recorded its start, but it cannot be paused before.
      await untested.pause();
      await untested.resume();
      process.kill(podman, "SIGTERM");
      expect(await running).to.include({ ending: 0, stdout: "2\n" });
    });

    it("a task whose crun is killed runs again", async () => {
      const time = longTime();
      const script = `cat /checkpoint/row && exit; echo 2 >/checkpoint/row; : >/tmp/${time}; sleep ${time}`;
      const running = run(script, { key: "crun" });
      const [_guard, crun] = childrenOf(sentinelOf(await reached(time)));
      process.kill(crun, "SIGKILL");
      expect(await running).to.include({ ending: 0, stdout: "2\n" });
      expect(processesOf("sleep", time)).to.deep.equal([]);
    });

    it("tasks go on when the shell that starts them is killed", async () => {
      const running = run(`: >/tmp/starter; ${WAIT}; echo first`);
      const tmp = await reached("starter");
      const starter = childrenOf(process.pid).find((pid) => processesOf("/bin/sh", "-s").includes(`${pid}`));
      process.kill(starter, "SIGKILL");
      await until("the shell is gone", () => !existsSync(`/proc/${starter}`));
      proceed(tmp);
      expect([(await running).stdout, (await run("echo next")).stdout]).to.deep.equal(["first\n", "next\n"]);
    });

    it("a container that crun refuses is left to Podman", async () => {
      const refused = join(bench.folder, "refused-by-crun");
      const podman = podmanBesideCrun(`grep -q unlucky bundle/config.json && : >${refused} && exit 1`);
      using program = await bench.load(await bench.openTested("main", { podman }));
      expect(await run("echo unlucky", {}, program)).to.include({ ending: 0, stdout: "unlucky\n" });
      expect(existsSync(refused)).to.equal(true);
    });

    it("a device that Podman does not know", async () => {
      const gpu = { ...GPUS[0], device: "example.org/gpu=9" };
      const other = await bench.open("main", { gpus: [gpu], cdiDirectories });
      using program = await bench.load(other, { gpus: 1 });
      await rejects(run("echo", {}, program), { code: "host-broken", message: /example.org\/gpu=9/ });
      expect(await other.tryGpu(gpu))
        .to.include({ ok: false })
        .and.have.property("fix")
        .that.includes("/etc/cdi");
    });

    it("a removal that fails is repeated, and until then the GPU is not given away", async () => {
      const [podman, refused] = ["podman", "refused"].map((name) => join(bench.folder, name));
      const script = `case "$*" in *" rm "*) [ -e ${refused} ] || { : >${refused}; exit 125; } ;; esac`;
      writeFileSync(podman, `#!/bin/sh\n${script}\nexec ${findPodman()} "$@"\n`, { mode: 0o755 });
      const other = await bench.open("main", { podman, gpus: [GPUS[0]], cdiDirectories });
      using program = await bench.load(other, { gpus: 1 });
      const first = run(`: >/tmp/first; ${WAIT}`, {}, program);
      const tmp = await reached("first");
      proceed(tmp);
      await first;
      expect((await run("echo next", {}, program)).stdout).to.equal("next\n");
      expect([existsSync(refused), existsSync(tmp)]).to.deep.equal([true, false]);
    });

    it("another platform, or too few GPUs", async () => {
      const platform = process.arch === "x64" ? "linux/arm64" : "linux/amd64";
      await rejects(bench.load(runtime, { platform }), { code: "host-broken", message: new RegExp(platform) });
      await rejects(bench.load(runtime, { gpus: 2, gpuMemoryBytes: 9 * 2 ** 30 }), {
        message: /2 GPU\(s\) of at least 9216 MiB/,
      });
    });
  });

  describe("pauses and restarts", () => {
    it("freezes a task, holds a new one back, and does not bill the pause", async () => {
      const began = performance.now();
      const first = shell.run(shellTask(`: >/tmp/frozen; ${WAIT}; : >/tmp/thawed`));
      const tmp = await reached("frozen");
      await runtime.pause();
      const pausedAt = performance.now();
      proceed(tmp);
      let hasSecondEnded = false;
      const second = run("echo 2").finally(() => {
        hasSecondEnded = true;
      });
      await sleep(1500);
      expect([existsSync(join(tmp, "thawed")), hasSecondEnded]).to.deep.equal([false, false]);
      const pausedMs = performance.now() - pausedAt;
      await runtime.resume();
      const { code, steps } = await first;
      expect(code).to.equal(0);
      expect(Number(steps) / 1000).to.be.below(performance.now() - began - pausedMs);
      expect((await second).stdout).to.equal("2\n");
      expect(runtime.cpuSeconds).to.be.above(0);
    });

    it("keeps a checkpoint until the task has a result, also if it is cancelled while paused", async () => {
      const time = longTime();
      const script = `cat /checkpoint/state && exit; echo saved >/checkpoint/state; exec sleep ${time}`;
      const abort = new AbortController();
      const running = run(script, { key: "../job-1", signal: abort.signal });
      await sleeper(time);
      await runtime.pause();
      abort.abort("enough");
      await rejects(running, (reason) => reason === "enough");
      expect(processesOf("sleep", time)).to.deep.equal([]);

      expect(["../job-1", "job-2"].map((key) => runtime.hasCheckpoint(key))).to.deep.equal([true, false]);
      using restarted = await bench.load(await bench.open("main"));
      expect((await run("ls /checkpoint", { key: "job-2" }, restarted)).stdout).to.equal("");
      expect((await run(script, { key: "../job-1" }, restarted)).stdout).to.equal("saved\n");
      expect(listed("checkpoints")).to.deep.equal([]);
    });

    it("ends its tasks when it is closed, and lets their checkpoints expire", async () => {
      const [other, time] = [await bench.open("main"), longTime()];
      const running = run(`exec sleep ${time}`, { key: "old" }, await bench.load(other));
      await sleeper(time);
      await Promise.all([rejects(running, { code: "host-killed" }), other.close()]);
      expect(processesOf("sleep", time)).to.deep.equal([]);
      for (const [days, left] of [
        [6, 1],
        [8, 0],
      ]) {
        const then = new Date(Date.now() - days * 86_400_000);
        utimesSync(listed("checkpoints")[0], then, then);
        await bench.open("main");
        expect(listed("checkpoints")).to.have.length(left);
      }
    });

    const deaths = ["Podman", "crun"].flatMap((starter) =>
      [false, true].map((killsGuard) => ({ starter, killsGuard })),
    );
    for (const { starter, killsGuard } of deaths) {
      it(`${killsGuard ? "removes a leftover container at the next start" : "ends the container of a killed process"}, with ${starter}`, async () => {
        const time = longTime();
        const code = `
          import { ContainerRuntime } from ${JSON.stringify(import.meta.resolve("../src/node/containers/runtime.ts"))};
          const [directory, program, region] = process.argv.slice(1);
          const runtime = await ContainerRuntime.open({ directory });
          if (${starter === "crun"}) await runtime.selfTest();
          const loaded = await runtime.load(Buffer.from(program), {});
          await loaded.run({ region: Buffer.from(region, "hex"), limits: { steps: 10n ** 9n, pages: 1024, outputBytes: 99 } });`;
        const program = text(encodeContainerProgram(await bench.program()));
        const region = Buffer.from(shellTask(`exec sleep ${time}`).region).toString("hex");
        const args = [
          "--conditions=conun-source",
          "--input-type=module",
          "-e",
          code,
          join(bench.folder, "main"),
          program,
          region,
        ];
        const worker = spawn(process.execPath, args, { stdio: ["ignore", "ignore", "inherit"] });
        try {
          await sleeper(time);
          await bench.open("main");
          expect(processesOf("sleep", time), "a live process keeps its container").to.have.length(1);
          // Stopped, it cannot react to the death of its children.
          worker.kill("SIGSTOP");
          const sentinels = sentinelsIn(join(bench.folder, "main", "work", `${worker.pid}-`));
          for (const pid of killsGuard ? new Set([...childrenOf(worker.pid), ...sentinels]) : [])
            process.kill(-pid, "SIGKILL");
        } finally {
          worker.kill("SIGKILL");
          await once(worker, "exit");
        }
        if (killsGuard) expect(processesOf("sleep", time)).to.have.length(1);
        else await until("the guard removes the container", () => processesOf("sleep", time).length === 0);
        await bench.open("main");
        expect(processesOf("sleep", time)).to.deep.equal([]);
        expect(
          [...listed("work"), ...listed("leases")].filter((path) => path.includes(`/${worker.pid}-`)),
        ).to.deep.equal([]);
      });
    }
  });

  describe("GPUs", () => {
    it("gives a device to one task at a time, the smallest that fits", async () => {
      using any = await bench.load(runtime, { gpus: 1 });
      using large = await bench.load(runtime, { gpus: 1, gpuMemoryBytes: 16 * 2 ** 30 });
      const holding = (name) => `echo /dev/gpu*; : >/tmp/${name}; ${WAIT}`;
      const tasks = [run(holding("a"), {}, any), run(holding("b"), {}, large), run("echo /dev/gpu*", {}, any)];
      const [a, b] = [await reached("a"), await reached("b")];
      proceed(b);
      await tasks[2];
      proceed(a);
      expect((await Promise.all(tasks)).map(({ stdout }) => stdout)).to.deep.equal([
        "/dev/gpu0\n",
        "/dev/gpu1\n",
        "/dev/gpu1\n",
      ]);
      expect((await run("echo /dev/gpu*")).stdout).to.equal("/dev/gpu*\n");
    });

    it("ends a GPU task for a pause, and runs it again from its checkpoint", async () => {
      using both = await bench.load(runtime, { gpus: 2 });
      const time = longTime();
      const script = `[ -e /checkpoint/state ] && echo /dev/gpu* && cat /checkpoint/state && exit; echo saved >/checkpoint/state; exec sleep ${time}`;
      const running = run(script, { key: "gpu" }, both);
      await sleeper(time);
      await runtime.pause();
      expect(processesOf("sleep", time)).to.deep.equal([]);
      await runtime.resume();
      expect(await running).to.include({ ending: 0, stdout: "/dev/gpu0 /dev/gpu1\nsaved\n" });
    });

    it("tries a device", async () => {
      expect(await runtime.tryGpu(GPUS[1])).to.deep.equal({
        ok: true,
        detail: "A container starts with example.org/gpu=1.",
      });
    });

    it("finds a device that tasks cannot open", async () => {
      // A container has no terminal, so not even root can open this one.
      const devices = [{ name: "0", containerEdits: { deviceNodes: [{ path: "/dev/kfd", hostPath: "/dev/tty" }] } }];
      const description = { cdiVersion: "0.5.0", kind: "amd.com/gpu", devices };
      writeFileSync(join(cdiDirectories[0], "amd.json"), JSON.stringify(description));
      const { ok, cause, fix } = await runtime.tryGpu({ ...GPUS[0], device: "amd.com/gpu=0" });
      expect(ok).to.equal(false);
      expect(fix, cause).to.include("udev");
    });
  });

  describe("images", () => {
    /** Loads a program, and returns it with the number of bytes that were fetched. */
    async function counted(target, program) {
      let bytes = 0;
      const get = async (...args) => {
        const block = await bench.storage.get(...args);
        bytes += block.length;
        return block;
      };
      const loaded = await target.load(encodeContainerProgram(program), { storage: { get } });
      return { loaded, bytes };
    }

    it("fetches only the layers that it lacks", async () => {
      const edited = await bench.program({ layers: [await layerOf("data/version", "2")] });
      const { loaded, bytes } = await counted(runtime, edited);
      expect(bytes).to.equal(edited.config.size + edited.layers[1].size);
      expect((await run("cat /data/version", {}, loaded)).stdout).to.equal("2");
      expect((await counted(runtime, edited)).bytes).to.equal(0);
    });

    it("does not give a cached layer to a program with another key", async () => {
      const program = await bench.program();
      const [layer] = program.layers;
      const stored = { ...layer.stored, size: encryptedBlobSize(layer.size) };
      await rejects(counted(runtime, { ...program, layers: [{ ...layer, stored, key: `0x${"1".repeat(64)}` }] }), {
        code: "STORAGE_CORRUPT",
      });
    });

    it("refuses a damaged image", async () => {
      const program = await bench.program({ layers: [await layerOf("a", "1")] });
      const [base, top] = program.layers;
      const forged = { ...top, digest: (await layerOf("a", "2")).digest };
      await rejects(counted(runtime, { ...program, layers: [base, forged] }), {
        code: "IMAGE_INVALID",
        message: /digest/,
      });
      await rejects(counted(runtime, { ...program, layers: [base] }), {
        code: "IMAGE_INVALID",
        message: /number of layers/,
      });
      await rejects(counted(runtime, { ...program, config: top }), { code: "IMAGE_INVALID", message: /not JSON/ });
    });

    it("evicts the least recently used image that is not in use", async () => {
      const [a, b, c, d] = await Promise.all(
        [..."abcd"].map(async (name) => bench.program({ layers: [await layerOf(name, randomBytes(MIB))] })),
      );
      const small = await bench.open("small", { maxImageBytes: a.layers[0].size + 3.5 * MIB });
      const use = async (program) => {
        const { loaded, bytes } = await counted(small, program);
        const leases = () => readdirSync(join(bench.folder, "small", "leases")).length;
        const before = leases();
        loaded[Symbol.dispose]();
        await until("the image is released", () => leases() < before);
        return bytes;
      };
      const held = await counted(small, a);
      for (const program of [b, c, b, d]) await use(program);
      expect(await use(b)).to.equal(0);
      expect(await use(c)).to.be.within(MIB, 1.1 * MIB);
      expect((await run("wc -c </a", {}, held.loaded)).stdout).to.equal(`${MIB}\n`);
      await rejects(bench.load(small, { layers: [await layerOf("e", randomBytes(3 * MIB))] }), {
        message: /does not fit/,
      });
      await rejects(bench.load(small, { layers: [await layerOf("e", randomBytes(4 * MIB))] }), {
        message: /does not fit/,
      });
    });
  });

  describe("the self-test", () => {
    it("passes here, also during a pause", async () => {
      await runtime.pause();
      const check = await runtime.selfTest();
      expect(check.ok, check.cause).to.equal(true);
    });

    it("leaves tasks to Podman if crun alone does not enforce a limit", async () => {
      const podman = podmanBesideCrun(`sed -i 's/"memory":{[^}]*}/"memory":{}/' bundle/config.json`);
      const other = await bench.open("main", { podman });
      expect((await other.selfTest()).detail).to.match(/start slowly.*memory limit is not enforced/);
      using program = await bench.load(other);
      expect((await run("dd if=/dev/zero of=/dev/null bs=99M count=1", {}, program)).ending).to.equal("memoryLimit");
    });

    it("passes and leaves no files if crun alone does not work", async () => {
      const podman = podmanBesideCrun("echo too old >&2; exit 1");
      const directory = join(bench.folder, "old-crun");
      expect((await checkContainers({ directory, podman })).detail).to.match(/start slowly.*too old/);
      expect(readdirSync(join(directory, "work"))).to.deep.equal([]);
    });

    it("says what to do without Podman", async () => {
      const check = await checkContainers({ directory: join(bench.folder, "none"), podman: "/missing/podman" });
      expect(check).to.deep.include({ ok: false, cause: "Podman is not at /missing/podman." });
      expect(check.fix).to.include("Install Podman");
    });

    it("says where to get a newer Podman", async () => {
      const podman = join(bench.folder, "podman");
      writeFileSync(podman, "#!/bin/sh\necho podman version 3.4.4", { mode: 0o755 });
      const check = await checkContainers({ directory: join(bench.folder, "none"), podman });
      expect(check.cause).to.equal("Containers need Podman 4.3 or newer, and this is 3.4.4.");
      expect(check.fix).to.include("conda-forge podman");
    });

    const faults = [
      ["--interactive) exec </dev/null;;", /standard input/],
      ["--memory*) ;;", /memory limit is not enforced/],
      ["--pids-limit*) ;;", /process limit is not enforced/],
      ["pause|unpause) exit 0;;", /could not be paused/],
      ['--network=none) set -- "$@" --network=host;;', /can reach a network/],
    ];
    for (const [pattern, cause] of faults) {
      it(`notices a Podman that ignores ${pattern.split(/[*|)]/)[0]}`, async () => {
        const podman = join(bench.folder, "podman");
        const script = `#!/bin/sh\nfor word; do shift; case $word in ${pattern} *) set -- "$@" "$word";; esac; done\nexec ${findPodman()} "$@"`;
        writeFileSync(podman, script, { mode: 0o755 });
        const check = await checkContainers({ directory: join(bench.folder, "main"), podman });
        expect(check.cause).to.match(cause);
      });
    }
  });
});

const childrenOf = (pid) => readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").trim().split(" ").map(Number);

/** The shells that wait for the containers whose folders begin with this path. Unlike their guards, they lead a process group. */
const sentinelsIn = (path) =>
  processesOf("/bin/sh", "conun-task.sh")
    .map(Number)
    .filter((pid) => {
      try {
        const group = Number(readFileSync(`/proc/${pid}/stat`, "utf8").split(" ")[4]);
        return group === pid && readlinkSync(`/proc/${pid}/cwd`).startsWith(path);
      } catch {
        return false;
      }
    });

/** That of the container with this /tmp. */
const sentinelOf = (tmp) => sentinelsIn(join(tmp, ".."))[0];
