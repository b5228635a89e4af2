import { existsSync } from "node:fs";
import { readdir, readFile, rm, writeFile } from "node:fs/promises";
import { expect } from "chai";
import { openInputs } from "../src/commands/job/inputs/inputs.ts";
import { inputNamed, numberWarning } from "../src/commands/job/record/task-numbers.ts";
import { ResultsFolder } from "../src/commands/job/results/folder.ts";
import { sampleNames, sampleText } from "../src/commands/job/results/samples.ts";
import { temporaryFolder } from "./lib/cli.ts";

describe("the samples of a table", () => {
  const folder = temporaryFolder();

  async function namesIn(text, kind = "csv") {
    await writeFile(folder.path("sheet"), text);
    const inputs = await openInputs({ [kind]: folder.path("sheet") }, { program: "p", isHeader: () => true });
    return sampleNames(inputs).finally(() => inputs.close());
  }

  async function write(jobId, samples) {
    const out = new ResultsFolder(folder.path("out"));
    await using recorder = await out.openRecorder(jobId, samples.length, { signal: new AbortController().signal });
    const results = await out.openWriter(samples.length, undefined, recorder);
    for (const index of samples.keys().drop(1))
      await results.write({ index, kind: "halted", code: index === 1 ? 3 : 0, steps: 1n, output: Buffer.from("x") });
    return await out.writeSamples(samples, results);
  }

  it("are named by the column with the best header, or else by a first column without numbers", async () => {
    expect(await namesIn("id,reads,Sample Name\n1,a.fq,liver\n2,b.fq,007\n")).to.eql(["liver", "007"]);
    expect(await namesIn("reads\tID\na.fq\t1\nb.fq\t2\n")).to.eql(["1", "2"]);
    expect(await namesIn("tissue,dose\nliver,1\nlung,2\n")).to.eql(["liver", "lung"]);
    expect(await namesIn("rate,model\n1e-3,small\n0.1,large\n")).to.equal(undefined);
    expect(await namesIn("liver\nlung\n", "lines")).to.equal(undefined);
  });

  it("are listed as text, whatever their names are, and add nothing beside the results", async () => {
    const { path, text } = await write("0xa1", ["../up", "a", "A", "a", "NUL", "=1+1", 'x,"y"\nz']);
    const rows = ["../up,,no result", "a,1.out,exit code 3", "A,2.out,ok", "a,3.out,ok", "NUL,4.out,ok"];
    expect(await readFile(path, "utf8")).to.equal(
      ["\uFEFFsample,output,status", ...rows, "'=1+1,5.out,ok", '"x,""y""\nz",6.out,ok', ""].join("\n"),
    );
    const results = [1, 2, 3, 4, 5, 6].map((index) => `${index}.out`);
    expect(await readdir(folder.path("out"))).to.have.members([".conun-results", ...results]);
    expect(text).to.equal(`sample A is 2.out; all samples are listed in ${path}`);
  });

  it("select a task, unless the name is unknown, ambiguous or a number", () => {
    const record = { samples: ["liver", "lung", "lung", "1"] };
    expect(inputNamed(record, "liver")).to.equal(0);
    expect(inputNamed({ names: ["b.fq"], part: { names: ["a.fq", "b.fq"] } }, "b.fq")).to.equal(1);
    expect(() => inputNamed(record, "lung")).to.throw("Tasks 1, 2 are all named lung");
    expect(() => inputNamed(record, "skin")).to.throw("The names are liver, lung");
    expect(() => inputNamed({}, "skin")).to.throw("the machine that posted the job");
    expect(numberWarning(record, 1)).to.contain("the input named 1 is task 3");
    expect(numberWarning(record, 3)).to.equal(undefined);
  });

  it("keep their list while the folder has their results, and no longer", async () => {
    const { path } = await write("0xa1", ["a", "b"]);
    expect(await write("0xb2", ["c", "d"])).to.eql({});
    expect(await readFile(path, "utf8")).to.contain("b,1.out");
    await rm(folder.path("out", "1.out"));
    const out = new ResultsFolder(folder.path("out"));
    await using _ = await out.openRecorder("0xc3", 2, { signal: new AbortController().signal });
    expect(existsSync(path)).to.equal(false);
  });

  it("cannot command a terminal in a message", () => {
    expect(sampleText(["\u001b[2Ja\nb"], 0)).to.match(/^sample [^\p{C}]*a b$/u);
  });
});
