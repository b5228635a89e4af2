// A results folder of a scheduler's job whose spot checks find a faulty machine.
import { readdirSync, readFileSync } from "node:fs";
import { expect } from "chai";
import { CheckedLab, right, rightOutputs, wrong } from "../../network-node/test/lib/checked-lab.ts";
import { ResultsFolder } from "../src/commands/job/results/folder.ts";
import { writeScheduled } from "../src/commands/job/scheduler/collect.ts";
import { watched } from "../src/commands/job/scheduler/source.ts";
import { temporaryFolder } from "./lib/cli.ts";

const TASKS = 8;

describe("the results folder of a scheduler's job with a faulty machine", function () {
  this.timeout(30_000);
  const folder = temporaryFolder();
  const before = process.env.CONUN_DATA_DIR;
  let lab: CheckedLab;
  let id: string;
  let out: string;

  beforeEach(async () => {
    process.env.CONUN_DATA_DIR = folder.path("data");
    lab = await new CheckedLab().start();
    await lab.addMachines(right, wrong);
    const job = lab.submit(TASKS, { onResult: async () => undefined });
    job.end();
    await job.done;
    id = job.id;
    out = folder.path(id);
  });
  afterEach(async () => {
    if (before === undefined) delete process.env.CONUN_DATA_DIR;
    else process.env.CONUN_DATA_DIR = before;
    await lab[Symbol.asyncDispose]();
  });

  /** As `job get`. */
  function get(flags = {}, signal = new AbortController().signal) {
    const context = { config: {}, out: { format: "text", live: false, note() {} }, signal };
    const names = { pool: () => "lab" };
    const job = { ...lab.as("ada"), id, name: id, user: "ada", isOwn: true, isPrivate: false, tasks: TASKS, names };
    return writeScheduled(context, watched(job, flags), out, {});
  }

  const files = () =>
    readdirSync(out)
      .filter((name) => name.endsWith(".out"))
      .map((name) => readFileSync(`${out}/${name}`, "utf8"));
  const reusable = async () =>
    (await new ResultsFolder(out).read(new AbortController().signal)).entries.filter(({ result }) => result?.status);

  it("gets the corrected results in place of the wrong ones", async () => {
    await get();
    expect(files()).not.to.deep.equal(rightOutputs(TASKS));
    await lab.addMachines(right);
    const { value, text, failure } = await get({ check: 1 });
    expect([files(), failure]).to.deep.equal([rightOutputs(TASKS), undefined]);
    expect(value).to.include({ ok: true, written: TASKS });
    expect(text).to.match(/checked +corrected; \d results? computed again/);
  });

  it("gets the results that another reader has corrected", async () => {
    await get();
    await lab.addMachines(right);
    const first = out;
    out = folder.path(`other-${id}`);
    await get({ check: 1 });
    out = first;
    expect([(await get()).value.written, files()]).to.deep.equal([TASKS, rightOutputs(TASKS)]);
  });

  it("loses the disputed results until a third machine decides", async () => {
    await get();
    const { value, failure } = await get({ check: 0.1 });
    expect([failure.code, value.ok, files(), await reusable()]).to.deep.equal(["RESULTS_UNVERIFIED", false, [], []]);
    await lab.addMachines(right);
    expect([(await get()).failure, files()]).to.deep.equal([undefined, rightOutputs(TASKS)]);
  });

  it("keeps no suspect result if the command is interrupted while a difference is decided", async () => {
    await lab.addMachines(right);
    const interrupting = new AbortController();
    lab.holds = (_, run) => {
      if (run > 2) interrupting.abort();
      return run > 2;
    };
    const error = await get({ check: 0.1 }, interrupting.signal).catch((thrown) => thrown);
    expect(error.code).to.equal("DETACHED");
    expect(files().filter((text) => Number(text) >= wrong(0))).to.deep.equal([]);
    lab.holds = () => false;
    expect([(await get()).failure, files()]).to.deep.equal([undefined, rightOutputs(TASKS)]);
  });
});
