// The scheduler's HTTP routes on a simulated lab. A URL's path stands in for the invitation that a validator would check.
import { once } from "node:events";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { readRetryPage, readTaskReport } from "@conun/sdk/internal/scheduler";
import {
  freeScheduledJobs,
  listScheduledJobs,
  ownScheduledJobs,
  shareScheduledJob,
  stopScheduledJob,
} from "@conun/sdk/internal/status";
import { expect } from "chai";
import { answerQuery } from "../src/scheduler/queries.ts";
import { TaskTable } from "../src/scheduler/table.ts";
import { outputOf, SimulatedLab } from "./lib/scheduler-lab.ts";

const DAY_MS = 86_400_000;
const { signal } = new AbortController();

describe("the scheduler's routes for jobs and tasks", () => {
  let lab: SimulatedLab;
  let server: Server;

  const as = (user) => `http://127.0.0.1:${(server.address() as AddressInfo).port}/${user}`;
  const keyOf = ({ identity, name }) => ({ user: identity.name, name });
  const textOf = (base64) => Buffer.from(base64, "base64").toString();
  const refusalOf = (request) => request.then(JSON.stringify, (error) => error.message);
  const stored = () => listScheduledJobs(as("ada"), { of: "stored", limit: 1_000 }, signal);
  const bytesOnDisk = () =>
    ["inputs", "outputs"]
      .map((table) => lab.database.get(`SELECT total(length(bytes)) AS size FROM ${table}`).size)
      .reduce((sum, size) => sum + size);

  async function keptInputs(job) {
    const all = [];
    for (let index = 0; ; index = all.at(-1).index + 1) {
      const { tasks } = await readRetryPage(as("ada"), keyOf(job), index, signal);
      if (tasks.length === 0) return all.map(({ input, resources }) => ({ input: textOf(input), resources }));
      all.push(...tasks);
    }
  }

  /** Runs a job whose client has left before the first result. */
  function unfetched(tasks) {
    const job = lab.addJob("ada").submit(tasks, 1_000).finish();
    lab.run(300);
    job.isOffline = true;
    lab.run(2_000 * tasks);
    return job;
  }

  beforeEach(async () => {
    lab = new SimulatedLab();
    lab.addMachine(1).alter = (outcome) =>
      /task \d*[13579]\b/.test(outcome.output) ? { ...outcome, code: 3, isFailure: true } : outcome;
    server = createServer((request, response) => {
      const [, name, path] = /^\/(\w+)(.*)$/.exec(request.url);
      const caller = { role: "client", name, isAdministrator: name === "admin" } as const;
      const carryOut = (order) => lab.process([order]);
      const parts = { carryOut, waitReasonOf: (id) => lab.scheduler.waitReasonOf(id) };
      const place = new URL(path, as(name));
      answerQuery(request, response, { place, caller, table: new TaskTable(lab.database), server: parts });
    });
    await once(server.listen(0, "127.0.0.1"), "listening");
  });
  afterEach(() => {
    server.close();
    lab.database[Symbol.dispose]();
  });

  it("lets others read the results of a job that its user has shared, but not its inputs", async () => {
    const [job, other] = [unfetched(1), unfetched(1)];
    expect(await refusalOf(shareScheduledJob(as("bob"), keyOf(job), signal))).to.contain("administrator can share");
    await shareScheduledJob(as("ada"), keyOf(job), signal);
    const readers = [job, other].map((one) => lab.addReader(one, { name: "bob" }));
    lab.run(1_000);
    expect(readers.map(({ results }) => results.length)).to.deep.equal([1, 0]);
    expect(await refusalOf(readRetryPage(as("bob"), keyOf(job), 0, signal))).to.contain("only its user");
  });

  it("keeps the inputs of failed and dropped tasks through a restart, in pages, for two weeks", async () => {
    const job = lab.addJob("ada").submit(4, 1_000, { seconds: 70 }).submit(60, 50_000, { padding: 60_000 }).finish();
    lab.runUntil(() => job.results.length === 4);
    expect(await keptInputs(job)).to.deep.equal([job.tasks[1], job.tasks[3]]);
    await stopScheduledJob(as("ada"), keyOf(job), { now: true, signal });
    lab.restart();
    lab.run(29 * DAY_MS, DAY_MS);
    expect(await keptInputs(job)).to.deep.equal([job.tasks[1], ...job.tasks.slice(3)]);
    expect((await readRetryPage(as("ada"), keyOf(job), 0, signal)).tasks.length).to.be.below(40);
    expect((await stored())[0].stored.bytes).to.equal(bytesOnDisk());
    lab.run(6 * DAY_MS, DAY_MS);
    expect([await keptInputs(job), await stored(), bytesOnDisk()]).to.deep.equal([[], [], 0]);
  });

  it("deletes kept inputs beyond the storage quota, but not those of tasks that still wait", async () => {
    const job = lab.addJob("ada").submit(2, 1_000, { padding: 500 }).submit(2, 60_000).finish();
    lab.runUntil(() => job.results.length === 2);
    lab.quota = { ...lab.quota, bytes: 400 };
    lab.run(3_000);
    expect(await keptInputs(job)).to.deep.equal([]);
    lab.runUntil(() => job.outcome !== undefined, 1_000);
    expect(job.results.map(({ index }) => index)).to.deep.equal([0, 1, 2, 3]);
  });

  it("frees unfetched results, which lets the user's next job start", async () => {
    const old = unfetched(2);
    lab.quota = { ...lab.quota, bytes: 30 };
    const next = lab.addJob("ada").submit(1, 1_000).finish();
    lab.run(30 * DAY_MS, DAY_MS);
    expect(next.obstacle).to.equal("storage");
    expect((await stored())[0]).to.deep.include({ name: old.name, stored: { bytes: 44, unfetched: 2 } });
    const [freed] = await freeScheduledJobs(as("ada"), "ada", [old.name], signal);
    expect(freed.stored).to.deep.equal({ bytes: 0, unfetched: 0 });
    const reader = lab.addReader(old);
    lab.runUntil(() => next.outcome !== undefined && reader.outcome !== undefined);
    expect(reader.outcome.refusal).to.contain("no longer keeps 2 of the job's results");
  });

  it("finds and frees more jobs than one request names", async () => {
    const names = Array.from({ length: 120 }, () => lab.addJob("ada").submit(1, 1).finish().name);
    lab.runUntil(() => lab.clients.every(({ outcome }) => outcome !== undefined));
    expect(await ownScheduledJobs(as("ada"), ["unknown", ...names], signal)).to.have.length(120);
    await freeScheduledJobs(as("admin"), "ada", names, signal);
    expect(bytesOnDisk()).to.equal(0);
  });

  it("frees nothing if one of the jobs runs or is unknown", async () => {
    const ended = unfetched(1);
    const running = lab.addJob("ada").submit(1, 60_000).finish();
    lab.run(1_000);
    const free = (other) => refusalOf(freeScheduledJobs(as("ada"), "ada", [ended.name, other], signal));
    expect(await free(running.name)).to.contain("only a job that has ended");
    expect(await free("unknown")).to.contain("there is no such job");
    expect(await free("a b")).to.contain("the query is invalid");
    expect((await stored())[0].stored.unfetched).to.equal(1);
  });

  it("tells a task's state and output, without counting that as fetched", async () => {
    const ended = unfetched(2);
    const running = lab.addJob("ada").submit(2, 60_000).finish();
    lab.run(1_000);
    const report = (job, index) => readTaskReport(as("ada"), keyOf(job), index, signal);
    const { result, output } = await report(ended, 1);
    expect(result).to.include({ code: 3, machine: "pc-0" });
    expect(textOf(output)).to.equal(outputOf(ended.name, ended.tasks[1].input));
    expect((await stored())[0].stored.unfetched).to.equal(2);
    expect(await report(running, 0)).to.deep.include({ machines: ["pc-0"] });
    expect(await report(running, 1)).to.deep.include({ machines: [] });
    expect(await refusalOf(report(running, 2))).to.contain("the job has no task 2");
    await freeScheduledJobs(as("ada"), "ada", [ended.name], signal);
    expect(await report(ended, 1)).to.deep.equal({ result });
  });

  it("lets no other user read or free a job's data", async () => {
    const job = unfetched(2);
    const requests = [
      readTaskReport(as("bob"), keyOf(job), 0, signal),
      readRetryPage(as("bob"), keyOf(job), 0, signal),
      freeScheduledJobs(as("bob"), "ada", [job.name], signal),
    ];
    for (const refusal of await Promise.all(requests.map(refusalOf)))
      expect(refusal).to.contain("only its user and the administrator");
    expect((await listScheduledJobs(as("bob"), { of: "all", limit: 9 }, signal))[0]).not.to.have.property("stored");
    expect(await listScheduledJobs(as("bob"), { of: "stored", user: "ada", limit: 9 }, signal)).to.deep.equal([]);
    expect(await keptInputs(job)).to.have.length(1);
  });
});
