import { spawnSync } from "node:child_process";
import { appendFile, mkdir, readdir, readFile, rename, rm, symlink, writeFile } from "node:fs/promises";
import { basename, dirname } from "node:path";
import { readTask, toTask } from "@conun/sdk/internal/request";
import { encodeContainerProgram } from "@conun/sdk/runtimes";
import { contentCid, deriveSeed } from "@conun/sdk/storage";
import { expect } from "chai";
import * as fc from "fast-check";
import { changedFileFunction, systemError } from "../../test/lib/file-faults.ts";
import { listInputs } from "../src/commands/job/inputs/listing.ts";
import { applyChange } from "../src/commands/job/record/folder-state.ts";
import { ResultsFolder } from "../src/commands/job/results/folder.ts";
import { inspect, removeResults } from "../src/commands/job/results/own-files.ts";
import { Recorder } from "../src/commands/job/results/recorder.ts";
import { programIdentity, taskKey } from "../src/commands/job/reuse/identity.ts";
import { postedInputs } from "../src/commands/job/reuse/posted-inputs.ts";
import { postedOf, selectTasks } from "../src/commands/job/reuse/select.ts";
import { temporaryFolder } from "./lib/cli.ts";

const { signal } = new AbortController();
const codeOf = (promise) => promise.catch(({ code }) => code);
/** The first argument stands for staged files, on which the seed does not depend. */
const taskOf = (text) => ({ stdin: Buffer.from(text[0]), args: [text] });
const rows = (texts) => [...texts].map((text, index) => ({ name: `${index}.out`, key: taskKey(taskOf(text)) }));

describe("a container program", () => {
  it("stays the same work if only the GPU toolkit that follows from its image changes", () => {
    const config = { mediaType: "any", digest: `sha256:${"0".repeat(64)}`, size: 1, stored: { cid: "any", size: 1 } };
    const program = {
      ...{ platform: "linux/amd64", config, layers: [], command: ["true"], environment: {} },
      ...{ threads: 1, processes: 1, diskBytes: 1, gpus: 0, gpuMemoryBytes: 0 },
    };
    const identityOf = (changes) =>
      programIdentity({ bytes: encodeContainerProgram({ ...program, ...changes }), traits: {} }, {});
    expect(identityOf({ gpuToolkit: { name: "cuda", version: "12.4" } })).to.equal(identityOf({}));
    expect(identityOf({ environment: { MODE: "fast" } })).not.to.equal(identityOf({}));
    expect(identityOf({ hasPartialCommand: true }), "as results folders have it").to.equal(
      "WAEMx2yFD4bSxgpAfspVnF 1 0",
    );
  });
});

describe("the tasks that a repeated map runs", () => {
  const posted = (before, after, isExact = false) =>
    postedOf(selectTasks(rows(after), selectTasks(rows(before), [], isExact), isExact));

  it("are the new rows, and with exact seeds also those that moved", () => {
    expect(posted("abc", "xabc")).to.eql([0]);
    expect(posted("abc", "ca")).to.eql([]);
    expect(posted("aa", "aaa")).to.eql([2]);
    expect(posted("abc", "axbc", true)).to.eql([1, 2, 3]);
    expect(posted("abc", "axc", true)).to.eql([1]);
  });

  it("never share a seed or a result, whatever the history", async () => {
    const inputs = fc.array(fc.constantFrom("a1", "a2", "b1"), { maxLength: 6 });
    const property = fc.property(fc.array(fc.tuple(inputs, fc.boolean())), (history) => {
      let tasks = [];
      for (const [texts, isExact] of history) {
        tasks = selectTasks(rows(texts), tasks, isExact);
        const seeds = tasks.map(({ seedIndex }, index) => deriveSeed(taskOf(texts[index]), seedIndex));
        expect(new Set(seeds).size).to.equal(texts.length);
        for (const { key, reused } of tasks) expect(reused?.key ?? key).to.equal(key);
        if (isExact) expect(tasks.map(({ seedIndex }) => seedIndex)).to.eql([...texts.keys()]);
      }
    });
    await fc.assert(property);
  });

  it("are not uploaded if a file has changed since it was hashed", async () => {
    const tasks = [{ key: taskKey(await readTask(toTask("old"))), seedIndex: 0 }];
    const inputs = await postedInputs({ read: () => [new Blob(["new"])] }, tasks, "program", undefined);
    const [input] = await Array.fromAsync(inputs.read());
    expect(await codeOf(readTask(toTask(input)))).to.equal("INPUTS_UNREADABLE");
  });
});

describe("the record of a results folder", () => {
  const { path } = temporaryFolder();
  const hidden = (name) => path(".conun-results", name);
  const stateOf = (...names) => ({
    runs: [{ id: "0x1" }],
    entries: names.map((name, task) => ({ name, seedIndex: task, run: 0, task })),
    leftovers: [],
    tables: [],
  });
  const folder = () => new ResultsFolder(path());
  const save = async (state) => {
    await mkdir(hidden(""), { recursive: true });
    await writeFile(hidden("record.jsonl"), JSON.stringify({ version: 1, ...state }));
  };
  const read = () => folder().read(signal);
  const result = (index, text) => ({ index, kind: "halted", code: 0, steps: 1n, output: Buffer.from(text) });
  const open = (state) => folder().openWriter(0, undefined, new Recorder(path(), state, "0x1", { signal }));

  it("survives a cut line and an interrupted renumbering", async () => {
    await save(stateOf("0.out"));
    await writeFile(hidden("moving.0-0"), "result");
    await appendFile(hidden("record.jsonl"), '\n{"type":"ta');
    await using recorder = await folder().openRecorder("0x1", 1, { signal });
    await recorder.tables.add("later");
    expect((await read()).tables).to.eql(["later"]);
    expect(await readFile(path("0.out"), "utf8")).to.equal("result");
  });

  it("is refused if it is newer, damaged, or leads out of the folder", async () => {
    await save(stateOf("../other"));
    expect(await codeOf(read())).to.equal("JOB_RECORD_UNREADABLE");
    for (const text of ["", "null", JSON.stringify({ ...stateOf(), version: 2 })]) {
      await writeFile(hidden("record.jsonl"), text);
      expect(await codeOf(read())).to.equal("JOB_RECORD_UNREADABLE");
    }
  });

  it("is changed by one command at a time, and a dead one holds nothing up", async () => {
    await save(stateOf());
    const plan = { tasks: [], state: await read() };
    const assign = (id) => folder().assign({ id }, plan, signal);
    const ends = await Promise.all(["0x2", "0x3", "0x4"].map((id) => codeOf(assign(id))));
    await using _ = ends.find((end) => end !== "OUTPUT_EXISTS");
    expect(ends.filter((end) => end === "OUTPUT_EXISTS")).to.have.length(2);
    plan.state = await read();
    expect(plan.state.runs).to.have.length(2);
    expect(await codeOf(assign("0x5"))).to.equal("OUTPUT_EXISTS");
    const own = hidden((await readdir(hidden(""))).find((name) => name.startsWith("writer.")));
    await rename(own, own.replace(`.${process.pid}.`, `.${spawnSync(process.execPath, ["-v"]).pid}.`));
    await using _next = await assign("0x5");
    expect((await read()).runs).to.have.length(3);
  });

  it("keeps an edit of a refuted result, and no longer counts it or a missing one as checked", async () => {
    const state = stateOf("0.out", "1.out", "2.out");
    const first = await open(state);
    for (const index of [0, 1, 2]) await first.write(result(index, "a lie"));
    await first.recorder.end("checked");
    await writeFile(path("0.out"), "mine");
    const second = await open(state);
    expect(await codeOf(second.write(result(0, "right"), true))).to.equal("OUTPUT_EXISTS");
    expect(await readFile(path("0.out"), "utf8")).to.equal("mine");
    expect(state.entries[0].result.status).to.equal(undefined);
    await second.write(result(1, "right"), true);
    await second.recorder.end("checked");
    applyChange(state, { type: "accepted", run: 0 });
    expect(state.entries.map((entry) => entry.result.status)).to.eql([undefined, "final", undefined]);
  });

  describe("with a failed task that is named after its input", () => {
    const name = "day1/a.txt";
    const failure = (text) => ({ ...result(0, text), code: 2 });
    const textOf = (folder) => codeOf(readFile(path(folder, name), "utf8"));
    let state: ReturnType<typeof stateOf>;
    const write = async (computed) => (await open(state)).write(computed, true);
    beforeEach(async () => {
      state = stateOf(name);
      state.entries[0].input = name;
      await write(failure("first"));
    });

    it("has the latest output in a hidden folder until the task succeeds", async () => {
      expect([await textOf("."), await textOf(".failed")]).to.eql(["ENOENT", "first"]);
      await write(failure("second"));
      expect(await textOf(".failed")).to.equal("second");
      await write(result(0, "right"));
      expect(await readdir(path())).to.eql(["day1", "earlier-1", "earlier-2"]);
      expect([await textOf("earlier-1/.failed"), await textOf("earlier-2/.failed")]).to.eql(["first", "second"]);
    });

    it("keeps an edited output, and saves another one beside it", async () => {
      await writeFile(path(".failed", name), "mine");
      await write(failure("first"));
      expect(await textOf(".failed-2")).to.equal("ENOENT");
      await write(failure("second"));
      expect(await textOf(".failed-2")).to.equal("second");
      await write(result(0, "right"));
      expect([await textOf(".failed"), await textOf(".failed-2")]).to.eql(["mine", "ENOENT"]);
    });

    it("adds the output to an earlier release's folder, and moves it aside before a new run", async () => {
      delete state.entries[0].result.failedOutput;
      await rm(path(".failed"), { recursive: true });
      await (await open(state)).write(failure("first"));
      expect(await textOf(".failed")).to.equal("first");
      await save(state);
      const plan = { tasks: [{ name, input: name, seedIndex: 0 }], state };
      await using _ = await folder().assign({ id: "0x2" }, plan, signal);
      expect([await textOf(".failed"), await textOf("earlier-1/.failed")]).to.eql(["ENOENT", "first"]);
    });
  });

  const text = (...parts) => readFile(path(...parts), "utf8");

  it("keeps the files and the log of a failed task that a retry replaces, but not a refuted result", async () => {
    const writer = await open(stateOf("0.out", "1.out"));
    await writer.write({ ...result(0, "weights"), code: 1, log: Buffer.from("typo") });
    await writer.write(result(1, "a lie"));
    await writer.remove(0);
    for (const index of [0, 1]) await writer.write(result(index, "right"), true);
    expect(await readdir(path("earlier-1"))).to.have.members([".stderr", "0.out", "index.csv"]);
    expect([await text("earlier-1/0.out"), await text("earlier-1/.stderr/0.txt")]).to.eql(["weights", "typo"]);
    expect(await text("earlier-1/index.csv")).to.include("0.out,,replaced: exit code 1,0x1");
  });

  it("quotes an earlier input in which a spreadsheet that splits at semicolons would find a formula", async () => {
    const writer = await open(stateOf("0.out"));
    writer.rowOf = async () => "a;=1+1";
    await writer.write(result(0, "first"));
    await writer.remove(0);
    expect(await text("earlier-1/index.csv")).to.include('\n0.out,"a;=1+1",');
  });

  it("is not needed to keep edited results, logs and indexes", async () => {
    const write = async (log) => {
      const writer = await folder().openWriter(2, ["a", "b"]);
      for (const index of [0, 1]) await writer.write({ ...result(index, "right"), log: Buffer.from(log) }, true);
      await folder().writeIndex([log], writer);
      return writer;
    };
    await write("first");
    expect((await write("first")).earlier.path).to.equal(undefined);
    for (const name of ["a", "index.csv", ".stderr/1.txt"]) await writeFile(path(name), "mine");
    const writer = await write("first");
    for (const name of ["a", "previous-index.csv", ".stderr/1.txt"])
      expect(await text("earlier-1", name)).to.equal("mine");
    expect([await text("a"), await text("index.csv")]).to.eql(["right", "first"]);
    await writeFile(path("b"), "mine too");
    await writer.remove(1);
    expect(await text("earlier-1/b")).to.equal("mine too");
  });

  it("loses no outdated result, whichever rename fails, and brings those of an earlier release to light", async () => {
    for (let failing = 0, isDone = false; !isDone; failing++) {
      for (const name of await readdir(path())) await rm(path(name), { recursive: true });
      const state = stateOf("0.out", "1.out", "2.out", "3.out");
      const writer = await open(state);
      for (const [index, output] of [..."abcd"].entries()) await writer.write(result(index, output));
      state.leftovers.push({ ...state.entries.pop(), name: ".conun-results/outdated.0-3" });
      await save(state);
      await rename(path("3.out"), hidden("outdated.0-3"));
      const plan = { tasks: [{ name: "0.out", seedIndex: 2, reused: state.entries[2] }], state };
      const assign = async () => (await folder().assign({ id: "0x2" }, plan, signal))[Symbol.asyncDispose]();
      {
        let calls = 0;
        using _ = changedFileFunction(
          "rename",
          (real) => (from, to) => (calls++ >= failing ? Promise.reject(systemError("EIO", "rename")) : real(from, to)),
        );
        isDone = (await codeOf(assign())) === undefined;
      }
      await assign();
      const moved = (await readdir(path(), { recursive: true })).filter((name) => /^earlier-.*\.out$/.test(name));
      expect(await Promise.all(moved.map((name) => text(name)))).to.have.members([..."abd"]);
      for (const name of moved) expect(await text(dirname(name), "index.csv")).to.include(`\n${basename(name)},`);
      expect(await text("0.out")).to.equal("c");
      expect((await listInputs(path(), { recursive: true })).names).to.eql(["0.out"]);
    }
  });

  it("has the seed 0 if an earlier release wrote it, and none once its results are gone", async () => {
    const state = stateOf("0.out");
    state.runs[0].command = { program: "", sources: [], work: "", options: "" };
    await (await open(state)).write(result(0, "a"));
    await save(state);
    expect(await folder().seed(signal)).to.equal(0n);
    await rm(path("0.out"));
    expect(await folder().seed(signal)).to.equal(undefined);
  });

  it("tells edited, added and lost files in a task's folder", async () => {
    const cid = await contentCid(Buffer.from("ours"));
    const files = ["same", "edited", "emptied", "linked"].map((name) => [name, cid]);
    await mkdir(path("task"));
    for (const [name, text] of Object.entries({ same: "ours", edited: "mine", emptied: "", added: "" }))
      await writeFile(path("task", name), text);
    await symlink("same", path("task", "linked"));
    const found = await inspect(path("task"), files);
    expect(found.edited).to.have.members(["edited", "added", "linked"].map((name) => path("task", name)));
    expect(found.isComplete).to.equal(false);
    expect(await codeOf(removeResults([found]))).to.equal("OUTPUT_EXISTS");
    expect(await readdir(path("task"))).to.have.length(5);
    for (const one of found.edited) await rm(one);
    await removeResults([await inspect(path("task"), files)]);
    expect(await readdir(path())).to.eql([]);
  });
});
