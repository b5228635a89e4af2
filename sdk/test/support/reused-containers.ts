// Python scripts in real containers that stay for further tasks.
import { mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "chai";
import { buildContainerProgram } from "../../src/node/images/program.ts";
import { Bench } from "../storage/helpers.ts";
import { containerBench, MIB, readResult, shellTask, text } from "./containers.ts";
import { fixturesOf, header } from "./images.ts";

export const MAIN = 'if __name__ == "__main__":';
/** Logs when the container's first process started, and runs the task's input as code. */
const TASK = `${MAIN}
    print("container", open("/proc/1/stat").read().split()[21], file=sys.stderr, flush=True)
    exec(sys.stdin.read())`;
export const PAGES = 2048;
export const SETUP = 'import this\nfrom sys import argv, stdin\nos.mkdir("plots")\nseen = []';

/** Runs a task in a container whose setup defines `seen`, and returns how many such tasks its process has run. */
export const countTasks = async (run, task) => Number((await run("seen.append(1); print(len(seen))", task)).stdout);

/** A container runtime with one GPU and room for two idle containers, for the enclosing suite. */
export function reusedContainers() {
  const bench = new Bench();
  const { folderOf, scriptOf } = fixturesOf(bench);
  let containers: Awaited<ReturnType<typeof containerBench>>;
  let runtime: Awaited<ReturnType<typeof containers.open>>;

  before(async () => {
    containers = await containerBench();
    const cdi = join(containers.folder, "cdi");
    const deviceNodes = ["/dev/gpu0", "/dev/dri/renderD128"].map((path) => ({ path, hostPath: "/dev/zero" }));
    const devices = [{ name: "0", containerEdits: { deviceNodes } }];
    mkdirSync(cdi);
    writeFileSync(join(cdi, "dummy.json"), JSON.stringify({ cdiVersion: "0.5.0", kind: "example.org/gpu", devices }));
    runtime = await containers.openTested("main", {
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

  return { folderOf, scriptOf, sourceOf, build, load, containers: () => containers, runtime: () => runtime };
}
