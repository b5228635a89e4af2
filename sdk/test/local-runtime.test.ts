import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { compileProgram, inputRegion, pin, Runner } from "@conun/vm";
import { expect } from "chai";
import { mixer, mixerInput } from "../../test/lib/programs.ts";
import { program as assemble } from "../../vm/test/lib/programs.ts";
import { LocalRuntime } from "../src/node/local-runtime.ts";
import { nodePreparer } from "../src/node/scripts/preparer.ts";

const limits = { steps: 10n ** 12n, pages: 64, outputBytes: 100 };
const task = (turns: number) => ({ program: pin(mixer), region: inputRegion({ stdin: mixerInput(turns, 1) }), limits });
const expected = ({ program, region }) => new Runner().run(compileProgram(program.module), region, limits);
const essence = ({ kind, code, steps, output }) => [kind, code, steps, [...output]];

describe("the default runtime in Node", function () {
  this.timeout(60_000);

  it("gives the same results in this thread and in processes, also for a fault, which is billed at the limit", async () => {
    const faulty = pin(assemble(`(func (export "_start") (drop (i32.load (i32.const -4))))`));
    const tasks = [task(1000), task(0), { ...task(1), program: faulty }];
    expect(expected(tasks[2]).steps).to.equal(limits.steps);
    for (const runtime of [new LocalRuntime(), new LocalRuntime(0)]) {
      const results = await Promise.all(tasks.map((one) => runtime.run(one))).finally(() => runtime.stop());
      expect(results.map(essence)).to.deep.equal(tasks.map(expected).map(essence));
    }
  });

  it("frees the process of an aborted task, and rejects running tasks when it stops", async () => {
    const runtime = new LocalRuntime(0);
    const abort = new AbortController();
    const endless = runtime.run({ ...task(-1), signal: abort.signal }).catch((error) => error);
    const other = runtime.run(task(-1)).catch((error) => error);
    setImmediate(() => abort.abort("enough"));
    expect(await endless).to.equal("enough");
    if (runtime.threads > 1) expect(await runtime.run(task(10))).to.include({ kind: "halted" });
    await runtime.stop();
    expect(await other).to.include({ name: "AbortError" });
  });

  it("runs a snapshot's preparation in this thread where no sandboxed process starts", async () => {
    const { execPath } = process;
    const { region } = task(1000);
    process.execPath = "/bin/false";
    try {
      expect(essence(await nodePreparer().run(mixer, region, limits))).to.deep.equal(essence(expected(task(1000))));
    } finally {
      process.execPath = execPath;
    }
  });

  it("lets Node exit without being stopped", async () => {
    const at = (path: string) => JSON.stringify(import.meta.resolve(path));
    const script = `const { LocalRuntime } = await import(${at("../src/node/local-runtime.ts")});
      const { inputRegion, pin } = await import(${at("@conun/vm")});
      const program = pin(Buffer.from("${Buffer.from(mixer).toString("hex")}", "hex"));
      const task = { program, region: inputRegion({ stdin: new Uint8Array(0) }), limits: { steps: 9999n, pages: 64, outputBytes: 9 } };
      const runtime = new LocalRuntime(0);
      console.log((await runtime.run(task)).kind, (await runtime.run(task)).kind);
      setTimeout(() => console.log("kept alive"), 25_000).unref();`;
    const args = ["--conditions=conun-source", "--input-type=module", "--eval", script];
    expect((await promisify(execFile)(process.execPath, args)).stdout).to.equal("trapped trapped\n");
  });
});
