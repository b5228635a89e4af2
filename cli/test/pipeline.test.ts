import { mkdir, writeFile } from "node:fs/promises";
import { exitCode } from "@conun/sdk";
import { expect } from "chai";
import { StepsProgress } from "../src/commands/pipeline/progress.ts";
import { savedResults } from "../src/commands/pipeline/saved.ts";
import { sourcesOf } from "../src/commands/pipeline/sources.ts";
import { settingsOf } from "../src/commands/pipeline/step-keys.ts";
import { conun, temporaryFolder } from "./lib/cli.ts";

const PRIMES = new URL("../../examples/primes/primes.wasm", import.meta.url).pathname;

describe("a pipeline's file", () => {
  const folder = temporaryFolder();
  const named = (...names: string[]) => names.map((name) => ({ name, program: "p.wasm" }));

  it("each step reads the one above it, or those that it names", () => {
    const [first, second, third, last] = named("a", "b", "c", "d");
    const steps = [first, second, { ...third, from: [] }, { ...last, from: ["b", "c"] }] as const;
    expect(sourcesOf(steps as never, Error)).to.deep.equal([[], [0], [], [1, 2]]);
    const byProgram = [{ program: "x.py" }, { program: "y.py" }, { program: "z.py", from: "x.py" }];
    expect(sourcesOf(byProgram, Error)).to.deep.equal([[], [0], [0]]);
  });

  for (const [what, steps, message] of [
    ["itself", ['name = "a"\nfrom = "a"'], /Step 1 reads outputs from "a". There is no earlier step/],
    [
      "one below it",
      ['name = "a"', 'from = "c"', 'name = "c"'],
      /Step 2 reads outputs from "c". The earlier steps are a\./,
    ],
    [
      "one of several with its name",
      ["", "", `from = "${PRIMES}"`],
      /Several earlier steps have that name: give them unique names/,
    ],
    ["one of two that share a name", ['name = "a"', 'name = "A"'], /Two steps have the name "a"/],
  ] as const) {
    it(`a step that reads ${what} is refused before anything is posted`, async () => {
      const text = steps.map((step) => `[[step]]\nprogram = "${PRIMES}"\n${step}`).join("\n");
      await writeFile(folder.path("numbers"), "10\n");
      await writeFile(folder.path("p.toml"), `lines = "numbers"\nbudget = 1\n${text}\n`);
      const { code, stderr } = await conun(["pipeline", "run", folder.path("p.toml"), "--yes"], folder.env());
      expect(code, stderr).to.equal(exitCode.usage);
      expect(stderr).to.match(message);
    });
  }

  it("a row that could be the header or a total is refused, with the keys that say which", async () => {
    await writeFile(folder.path("p.toml"), `csv = "t.csv"\nbudget = 1\n[[step]]\nprogram = "${PRIMES}"\n`);
    for (const [table, keys] of [
      ["liver,treated\nlung,control", /header_line = 0.*header_line = 1/s],
      ["fraction,lane\nnuclear,1\ncytoplasmic,2\ntotal,3", /all_rows = true.*all_rows = false/s],
    ]) {
      await writeFile(folder.path("t.csv"), table);
      expect((await conun(["pipeline", "run", folder.path("p.toml"), "--yes"], folder.env())).stderr).to.match(keys);
    }
  });

  it("a folder that cannot take the results is refused before anything is posted", async () => {
    await writeFile(folder.path("numbers"), "10\n");
    await writeFile(folder.path("p.toml"), `lines = "numbers"\nbudget = 1\n[[step]]\nprogram = "${PRIMES}"\n`);
    await mkdir(folder.path("mine"));
    await writeFile(folder.path("mine", "index.csv"), "my own\n");
    for (const [out, message] of [
      ["numbers", /Results cannot be written/],
      ["mine", /is not an index of results/],
    ] as const) {
      const argv = ["pipeline", "run", folder.path("p.toml"), "--out", folder.path(out), "--yes"];
      expect((await conun(argv, folder.env())).stderr).to.match(message);
    }
  });

  it("what is wrong in a step is told by the step's number, and what would be right", async () => {
    const file = folder.path("typo.toml");
    const steps = '[[step]]\nprogram = "a.py"\n\n[[step]]\nprogram = "b.py"\ngroup = "al"\nlnag = "python"\n';
    await writeFile(file, `lines = "inputs.txt"\n${steps}`);
    const { code, stderr } = await conun(["pipeline", "run", file], folder.env());
    expect([code, stderr]).to.deep.equal([exitCode.usage, stderr.match(/CONFIG_INVALID[\s\S]*/) && stderr]);
    expect(stderr).to.contain('step 2\'s group: must be a positive whole number, or "all"');
    expect(stderr).to.contain("step 2's lnag");
  });

  it("the options of a step are checked as those of a job", async () => {
    for (const [top, step, message] of [
      ["", 'program = "a.py"\nprivate = true', "step 1's private needs a pool"],
      ["", 'program = "a.py"\ngpu_memory = 8', "step 1's gpu_memory applies only to containers"],
      ["", 'program = "a.py"\nprivate = "yes"', "step 1's private: must be true or false"],
      ["", 'program = "a.py"\nbudget = 1', "step 1's budget: belongs to the whole pipeline"],
      ["", 'program = "a.py"\ncommand = ["ls"]', "step 1's command: needs an image"],
      ["", 'program = "a.py"\nimage = "a"', "step 1's program: cannot be used with image"],
      ["", 'pool = "lab"', "step 1's program: is required"],
      ["private = true", 'program = "a.py"', "private: belongs to a step"],
    ]) {
      await writeFile(folder.path("p.toml"), `lines = "numbers"\n${top}\n[[step]]\n${step}\n`);
      expect((await conun(["pipeline", "run", folder.path("p.toml")], folder.env())).stderr).to.contain(message);
    }
  });

  it("a step has checkpoints only if it asks for them", () => {
    const requests = [{}, { relay: false }, { sampleSegments: false }, { checkpoints: true }, { segmentSeconds: 9 }];
    expect(requests.map((one) => settingsOf({}, one).checkpoints !== false)).to.deep.equal([
      false,
      false,
      false,
      true,
      true,
    ]);
  });

  it("results that an earlier run has written are found by the table beside them", async () => {
    await mkdir(folder.path("old"));
    const rows = [
      "input,output,exit code,steps,cost",
      "0.out,0.out,0,12,0.1",
      "1.out,,3,7,0.1",
      "2.out,,trap: unreachable,7,0.1",
    ];
    await writeFile(folder.path("old/index.csv"), `\uFEFF${rows.join("\n")}\n`);
    await writeFile(folder.path("old/0.out"), "four\n");
    const saved = savedResults((_, step) => [folder.path("none"), ...(step === 1 ? [folder.path("old")] : [])]);
    const find = (step: number, task: number) => saved({} as never, step, task);
    const output = new Uint8Array(Buffer.from("four\n"));
    const found = await find(1, 0);
    expect({ ...found, output: new Uint8Array(found?.output ?? []) }).to.deep.equal({
      kind: "halted",
      code: 0,
      steps: 12n,
      output,
    });
    expect(await find(1, 1)).to.deep.equal({ kind: "halted", code: 3, steps: 7n, output: new Uint8Array(0) });
    for (const [step, task] of [
      [1, 2],
      [1, 3],
      [0, 0],
    ] as const)
      expect(await find(step, task)).to.equal(undefined);
  });

  it("steps that run at the same time are told as one", () => {
    const counts = { settled: 1, tasks: 4, revealed: 1, committed: 0, claimed: 2, refunded: 0, spent: 10n ** 18n };
    const progress = { ...counts, waiting: 0, funded: 0n, closed: false, done: false, block: 1 };
    const steps = new StepsProgress(["a", "b", "c"]);
    steps.tell({ step: 0, progress });
    expect(steps.text).to.match(/^step 1 of 3, a: 2\/4 results in, 1 final, .* spent 1 CON$/);
    steps.end(0);
    steps.tell({ step: 2, progress });
    steps.tell({ step: 1, progress });
    expect(steps.text).to.match(/^steps 2 and 3 of 3, b and c: 4\/8 results in, 2 final, .* spent 2 CON$/);
    expect(steps.share).to.equal(0.5);
  });

  it("the end of the wait counts as named while no other step is computed", () => {
    const steps = new StepsProgress(["a", "b"]);
    const tell = (step: number, done = false) => steps.tell({ step, progress: { done } } as never);
    tell(0);
    expect(steps.isEndNamed).to.equal(false);
    steps.waitsUntil(0, Date.now() / 1000 + 3600);
    expect(steps.isEndNamed).to.equal(true);
    tell(1);
    expect(steps.isEndNamed, "another step is computed").to.equal(false);
    tell(1, true);
    expect(steps.isEndNamed).to.equal(true);
    steps.waitsUntil(0, Date.now() / 1000 - 1);
    expect(steps.isEndNamed, "the time has passed").to.equal(false);
  });
});
