// Runs the commands of saved images in real containers.
import { readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { decodeContainerProgram, encodeContainerProgram } from "@conun/sdk/runtimes";
import { toHex } from "@conun/vm";
import { taskSeed } from "@conun/vm/internal";
import { expect } from "chai";
import { TEST_PROGRAMS } from "../../test/lib/podman.ts";
import { INIT_BINARIES_FILE, sourceDigest } from "../init/build.ts";
import { hostImage } from "../src/node/containers/host-image.ts";
import { writeLayout } from "../src/node/containers/layout.ts";
import { withLayers } from "../src/node/images/compose.ts";
import { blobPath } from "../src/node/images/image.ts";
import { memoryLayer, textEntry } from "../src/node/images/layers.ts";
import { buildContainerProgram } from "../src/node/images/program.ts";
import { Bench } from "./storage/helpers.ts";
import { containerBench, MIB, readResult, shellTask } from "./support/containers.ts";

describe("the command of a saved image", function () {
  this.timeout(120_000);
  const bench = new Bench();
  const FILES = { "bin/orphaned": "#!/bin/absent\n", "bin/notes": "text", "bin/foreign": "\x7fELF" };
  let containers: Awaited<ReturnType<typeof containerBench>>;
  let runtimes: Record<string, Awaited<ReturnType<typeof containers.open>>>;
  let withShell: string;

  async function saved(programs, settings = {}, texts: Record<string, string> = FILES) {
    const files = await memoryLayer(new Map(Object.entries(texts).map(([name, text]) => [name, textEntry(text)])));
    const { config, layers } = await withLayers(await hostImage(programs), [files], settings);
    const folder = bench.folder();
    await writeLayout(folder, "saved", config, layers);
    for (const layer of layers) await writeFile(join(folder, blobPath(layer.digest)), layer.open());
    return folder;
  }

  async function run(options, task = {}, runtime = runtimes.crun) {
    const { storage } = containers;
    const built = await buildContainerProgram(undefined, { image: withShell, ...options });
    await built.publish(storage);
    using program = await runtime.load(built.bytes, { storage });
    return readResult(await program.run(shellTask("", { args: [], ...task })));
  }
  const shell = (script) => run({ command: ["sh", "-c", script] });

  before(async () => {
    containers = await containerBench();
    runtimes = { crun: await containers.openTested("main"), podman: await containers.open("main") };
    withShell = await saved(TEST_PROGRAMS);
  });
  after(async () => {
    await containers.close();
    await bench.clean();
  });

  it("has a process id that differs between seeds and repeats with a seed", async () => {
    for (const [name, runtime] of Object.entries(runtimes)) {
      const idWith = async (digit) =>
        (await run({ command: ["sh", "-c", "echo $$"] }, { seed: `0x${digit.repeat(64)}` }, runtime)).stdout;
      const ids = [await idWith("1"), await idWith("2"), await idWith("1")];
      expect(Math.abs(ids[0] - ids[1]), name).to.be.above(100);
      expect(ids[2], name).to.equal(ids[0]);
    }
  });

  it("has such an id also if it is the image's own, and the image has no shell", async () => {
    for (const settings of [{ Entrypoint: ["readlink"], Cmd: ["-n"] }, { Cmd: ["/bin/readlink", "-n"] }]) {
      const { stdout } = await run({ image: await saved(["readlink"], settings) }, { args: ["/proc/self"] });
      expect(stdout).to.match(/^\d{3,}$/);
    }
  });

  it("replaces the image's own, and keeps its arguments, streams and exit code", async () => {
    const image = await saved(TEST_PROGRAMS, { Entrypoint: ["absent"], Cmd: ["word"] });
    const command = ["sh", "-c", 'printf "[%s]" "$0" "$@" "$HOME"; cat; echo why >&2; exit 255'];
    const result = await run({ image, command }, { args: ["a b", "", "-c"], stdin: "in" });
    expect(result).to.include({ ending: 255, stdout: "[a b][][-c][/tmp]in", log: "why\n" });
  });

  it("is ended by a signal that it does not handle", async () => {
    const log = "conun: signal 6 has ended the command\n";
    expect(await shell("kill -ABRT $$; echo survived")).to.include({ ending: 134, stdout: "", log });
    expect(await shell("kill -ALRM -$$; echo survived")).to.include({ ending: 142, stdout: "" });
    expect(await shell("trap 'echo handled' TERM; kill $$")).to.include({ ending: 0, stdout: "handled\n" });
  });

  it("leaves no zombies, and does not end with an orphan", async () => {
    const script = "id=$(sh -c 'exit 3' & echo $!); while [ -e /proc/$id ]; do sleep 0.01; done; echo done";
    expect(await shell(script)).to.include({ ending: 0, stdout: "done\n" });
  });

  it("has its background processes finished, and fails if one stays idle", async () => {
    const late = "(while [ -e /proc/$$ ]; do :; done; sleep 0.2; echo late) & echo first";
    expect(await shell(late)).to.include({ ending: 0, stdout: "first\nlate\n" });
    const { ending, log } = await shell("sleep 1000 &");
    expect(ending).to.equal(1);
    expect(log).to.include("the task left a process running");
  });

  for (const [name, code, reason] of [
    ["absent", 127, "or its interpreter was not found"],
    ["./sh", 127, "or its interpreter was not found"],
    ["orphaned", 127, "or its interpreter was not found"],
    ["notes", 126, "is not executable"],
    ["foreign", 126, "is neither a program for this processor nor a script"],
  ]) {
    it(`fails with exit code ${code} if it is ${name}`, async () => {
      const { ending, log } = await run({ command: [name] });
      expect(ending).to.equal(code);
      expect(log).to.include(`conun: error: the command "${name}" ${reason}`);
    });
  }

  describe("in a container that stays", () => {
    const PROGRAMS = [...TEST_PROGRAMS, "bash", "flock", "ipcmk", "prlimit", "renice", "sort"];
    /** Logs when process 1 started, which tells containers apart, and runs the task's script. */
    const COMMAND = ["sh", "-c", 'cat /proc/1/stat >&2; eval "$0"'];
    /** Prints all that an earlier task could have changed. */
    const LOOK = `echo $$ /proc/[0-9]*; env | sort; cat; ls -AR /out /tmp /checkpoint /dev/shm /dev/mqueue
ls -l --full-time /out; cat note sent/table /proc/sysvipc/* /proc/net/dev /proc/self/limits; renice -n 0 $$; ls /proc/self/fd
head -n 2 /proc/self/fdinfo/1; flock -n /dev/stdout echo unlocked; case $(tr -d '\\0' </proc/1/cmdline) in *le[f]t*) exit 9; esac`;
    const SENT = { "opt/conun/sent/note": "text", "opt/conun/sent/sent/table": "rows" };
    const outcome = ({ ending, stdout, files, folders }) => ({ ending, stdout, files, folders });
    let program: Uint8Array;

    async function build(texts: Record<string, string>) {
      const settings = { Env: ["PATH=/bin", "CONUN_FILES=optional"], WorkingDir: "/out" };
      const image = await saved(PROGRAMS, settings, texts);
      const built = await buildContainerProgram(undefined, { image, command: COMMAND, disk: 8 * MIB });
      await built.publish(containers.storage);
      return built.bytes;
    }

    /** Without a requester, the tasks share no container with any others. */
    async function load(bytes = program, requester?: string, runtime = runtimes.crun) {
      const loaded = await runtime.load(bytes, { storage: containers.storage, requester });
      async function run(script: string, task = {}) {
        let log = "";
        const onLog = (chunk) => (log += Buffer.from(chunk));
        const result = readResult(await loaded.run(shellTask(script, { ...task, onLog })));
        return { ...result, container: log.split(" ")[21], hasRestarted: log.includes("starts again") };
      }
      return Object.assign(run, { [Symbol.dispose]: () => loaded[Symbol.dispose]() });
    }

    before(async () => {
      program = await build(SENT);
    });

    it("gets its own arguments, input, seed and process ids, and has its own result", async () => {
      const script = 'printf "[%s]" "$@" $$ $CONUN_SEED; cat /dev/stdin; echo $1 >result; echo why >&2; exit $1';
      const words = ["", 'é "\\\n\t\x01', "seed", "x".repeat(100_000)];
      const task = (code) => ({ args: [script, `${code}`, ...words], stdin: `in ${code}`, seed: taskSeed(code) });
      for (const runtime of Object.values(runtimes)) {
        using run = await load(program, undefined, runtime);
        const first = await run("", task(3));
        const second = await run("", task(0));
        expect(first).to.deep.include({ ending: 3, files: { result: "3\n" } });
        expect(second).to.deep.include({ ending: 0, files: { result: "0\n" }, container: first.container });
        expect(second.stdout).to.include(`[${toHex(taskSeed(0))}]in 0`);
        expect(await run("", task(3))).to.deep.include({ ...outcome(first), container: first.container });
      }
    });

    it("sees nothing of an earlier task", async () => {
      using run = await load();
      const expected = outcome(await run(LOOK));
      const inEach = (script) => `for one in /out /out/sent /tmp /dev/shm; do cd $one; ${script}; done`;
      for (const [isReused, script] of [
        [true, inEach("mkdir -p a/b; echo >a/b/.c; ln a/b/.c d")],
        [true, "ln -s /out/sent /tmp/link; mkfifo /tmp/pipe; : >/dev/mqueue/queue; echo >/tmp/.conun-stderr"],
        [true, "dd oflag=nonblock count=0; flock 1; (sleep 0.05; echo >/tmp/late) &"],
        [false, "mkdir -p /tmp/a/b; chmod 0 /tmp/a"],
        [false, `mkdir -p /dev/shm/${"a/".repeat(100)}`],
        [false, "bash -c 'for name in {1..1001}; do : >/dev/shm/$name; done'"],
        [false, "echo >/checkpoint/state"],
        [false, "printf ROWS >sent/table"],
        [false, "rm note"],
        [false, "chmod 700 sent"],
        [false, "sleep 600 &"],
        [false, "ipcmk --shmem 4096"],
        [false, "ipcmk --queue"],
        [false, "ipcmk --semaphore 1"],
        [false, "bash -c ': </dev/tcp/127.0.0.1/1'"],
        [false, "prlimit --pid 1 --nofile=100"],
        [false, "renice -n 19 1"],
      ] as const) {
        const earlier = await run(`${script} # left`, { seed: taskSeed(1), stdin: "earlier" });
        const later = await run(LOOK);
        expect(outcome(later), script).to.deep.equal(expected);
        expect([later.container === earlier.container, later.hasRestarted], script).to.deep.equal([isReused, false]);
      }
    });

    it("does not find the words of the container's first task", async () => {
      using run = await load();
      const { container } = await run(": left");
      expect(await run(LOOK)).to.include({ ending: 0, container });
    });

    it("fails as it does in a new container", async () => {
      using run = await load();
      for (const [ending, script, limits] of [
        [134, "kill -ABRT $$"],
        [143, "kill $$"],
        ["diskLimit", "head -c 9000000 /dev/zero >/tmp/large"],
        ["memoryLimit", "head -c 67000000 /dev/zero >/dev/shm/large"],
        ["outputLimit", "head -c 2000 /dev/zero >large", { outputBytes: 1000 }],
        ["timeLimit", "sleep 600", { steps: 100_000n }],
      ] as const) {
        const { container } = await run("head -c 7000000 /dev/zero >/tmp/earlier");
        expect(await run(script, { limits }), script).to.include({ ending, container });
      }
    });

    it("shares it only with the same requester's tasks that begin with the same files", async () => {
      using own = await load(program, "own");
      using other = await load(program, "other");
      const { container } = await own("ls");
      expect(await own("ls")).to.include({ container, stdout: "note\nsent\n" });
      expect(await own("ls # /data")).to.include({ stdout: "" });
      const latest = await own("ls");
      expect(latest.stdout).to.equal("note\nsent\n");
      expect((await other("ls")).container).to.not.equal(latest.container);
    });

    it("gets a new one after a change to an overlay", async () => {
      const many = Array.from({ length: 1001 }, (_, at) => [`opt/conun/sent/many/${at}`, ""]);
      using run = await load(await build({ ...SENT, ...Object.fromEntries(many) }));
      const { container } = await run("cat note");
      expect(await run("echo changed >note")).to.include({ container });
      expect(await run("cat note")).to.include({ stdout: "text", hasRestarted: false });
    });

    it("gets a new one every time with CONUN_REUSE=nothing", async () => {
      const environment = { CONUN_REUSE: "nothing" };
      using run = await load(encodeContainerProgram({ ...decodeContainerProgram(program), environment }));
      expect((await run(":")).container).to.not.equal((await run(":")).container);
    });
  });

  it("is started by the current build of init.c: else run `node sdk/init/build.ts`", () => {
    expect(readFileSync(INIT_BINARIES_FILE, "utf8").split("\n")[1]).to.equal(`// Source: ${sourceDigest()}`);
  });
});
