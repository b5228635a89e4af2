// The main uses of reused containers, and what keeps tasks apart. container-reuse-cases.heavy.test.ts has the special cases.
import { decodeContainerProgram, encodeContainerProgram } from "@conun/sdk/runtimes";
import { taskSeed } from "@conun/vm/internal";
import { expect } from "chai";
import { blocksOf } from "../../test/lib/documents.ts";
import { filesArgument } from "../src/files/file-list.ts";
import { buildContainerProgram } from "../src/node/images/program.ts";
import { buildPythonImage } from "../src/node/images/python.ts";
import { missingNetwork } from "../src/runtimes/missing-network.ts";
import { MIB } from "./support/containers.ts";
import { header, refusal } from "./support/images.ts";
import { countTasks, MAIN, PAGES, reusedContainers, SETUP } from "./support/reused-containers.ts";

describe("a container that runs several tasks", function () {
  this.timeout(600_000);
  const { folderOf, scriptOf, build, load, containers } = reusedContainers();
  const outcome = ({ ending, stdout, files, folders }) => ({ ending, stdout, files, folders });

  it("gives each task its own input files, also if the setup reads them", async () => {
    const stored = (content) => containers().storage.put(Buffer.from(content));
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
    });
  }

  it("notices files in folders that it has long known as empty, and takes small and large inputs in turn", async () => {
    const run = await load(await build("setup"));
    // A folder's listing is kept once its last change is two seconds old.
    const results = [await run("time.sleep(2.1)"), await run(`pass # ${"x".repeat(100_000)}`)];
    results.push(await run('os.system("touch /out/a /tmp/b /dev/shm/c /checkpoint/d")'));
    results.push(await run('print(*map(os.listdir, ["/out", "/tmp", "/dev/shm", "/checkpoint"]))'));
    expect(results[2].files).to.deep.equal({ a: "" });
    expect(results[3].stdout).to.equal("[] [] [] []\n");
    expect(new Set(results.map(({ container }) => container)).size).to.equal(1);
  });

  it("serves one requester's jobs with a kept process and no other's, within the worker's memory", async () => {
    const program = await build("process", "seen = []");
    const counts = [];
    for (const requester of "ababcba") counts.push(await countTasks(await load(program, requester)));
    expect(counts).to.deep.equal([1, 1, 2, 2, 1, 3, 1]);
    expect(await countTasks(await load(program, "a"), { limits: { pages: PAGES / 2 } })).to.equal(1);
  });

  it("runs the guide's example of a model by name", async () => {
    const { code } = blocksOf("docs/guides/containers.md").find(({ info }) => info === "python models");
    // The example does not need the 90 MB of weights.
    const program = await buildContainerProgram(scriptOf(code.replace('v2"]', 'v2:tokenizer.json"]')));
    await program.publish(containers().storage);
    const { stdout, log } = await (await load(program.bytes))("Hello labs");
    expect(stdout, log).to.equal("[CLS] hello labs [SEP]\n");
  });

  it("lets a task fail in words that show that it needed a network", async () => {
    const { log } = await (await load(await build()))("import socket; socket.getaddrinfo('example.invalid', 80)");
    expect(missingNetwork(Buffer.from(log)), log).to.include("tasks have none");
  });

  it("ends a task whose packages cannot use its GPU", async () => {
    const program = decodeContainerProgram(await build());
    const runWith = async (gpus, gpuToolkit) =>
      (await load(encodeContainerProgram({ ...program, gpus, gpuToolkit })))("print('ran')");
    for (const [gpuToolkit, words] of [
      [{ name: "cuda", version: "13.0" }, "need CUDA 13, and NVIDIA's driver cannot be loaded"],
      [{ name: "rocm", version: "6.4" }, "need ROCm, and this task has no AMD GPU"],
    ]) {
      expect(await runWith(1, gpuToolkit))
        .to.include({ ending: 1, stdout: "" })
        .and.property("log")
        .includes(words);
    }
    expect(await runWith(0, { name: "cuda", version: "13.0" })).to.include({ ending: 0, stdout: "ran\n" });
  });

  it("runs the guide's example", async () => {
    const { code } = blocksOf("docs/guides/containers.md").find(({ info }) => info === "python reuse");
    const program = await buildContainerProgram(scriptOf(code));
    await program.publish(containers().storage);
    const run = await load(program.bytes);
    expect([(await run("3\nunread")).stdout, (await run("12")).stdout]).to.deep.equal(["9\n", "144\n"]);
  });

  it("is refused for an unknown mode, and for a setup without an end", async () => {
    const refused = (reuse) => refusal(buildPythonImage(scriptOf(header(`tool.conun.reuse = ${reuse}`)), {}));
    expect(await refused("true")).to.match(/^IMAGE_BUILD_FAILED.*one of "imports"/);
    expect(await refused('"setup"')).to.include(MAIN);
  });
});
