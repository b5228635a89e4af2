// Runs the commands of saved images in real containers.
import { readFileSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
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
import { containerBench, readResult, shellTask } from "./support/containers.ts";

describe("the command of a saved image", function () {
  this.timeout(120_000);
  const bench = new Bench();
  const FILES = { "bin/orphaned": "#!/bin/absent\n", "bin/notes": "text", "bin/foreign": "\x7fELF" };
  let containers: Awaited<ReturnType<typeof containerBench>>;
  let runtimes: Record<string, Awaited<ReturnType<typeof containers.open>>>;
  let withShell: string;

  async function saved(programs, settings = {}) {
    const files = await memoryLayer(new Map(Object.entries(FILES).map(([name, text]) => [name, textEntry(text)])));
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
    expect(await shell("kill -ABRT $$; echo survived")).to.include({ ending: 134, stdout: "" });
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

  it("is started by the current build of init.c: else run `node sdk/init/build.ts`", () => {
    expect(readFileSync(INIT_BINARIES_FILE, "utf8").split("\n")[1]).to.equal(`// Source: ${sourceDigest()}`);
  });
});
