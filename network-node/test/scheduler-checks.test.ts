// A user's job with its spot checks, on real connections to the scheduler. The machines' program doubles a number.
import { setTimeout as sleep } from "node:timers/promises";
import { MachineSession, Payloads } from "@conun/sdk/internal/scheduler";
import { ScheduledJob, watchScheduledJob } from "@conun/sdk/internal/streams";
import { expect } from "chai";
import { Wallet } from "ethers";
import { until } from "../../test/lib/until.ts";
import { Database } from "../src/scheduler/database.ts";
import { TaskTable } from "../src/scheduler/table.ts";
import { keepConnected, serveScheduler } from "./lib/scheduler-sockets.ts";

const TASKS = 200;
const signer = Wallet.createRandom();
const client = { address: signer.address, signer, tx: {} };
const resources = { threads: 1, gpus: 0, gpuMemoryBytes: 0 };
const program = { name: "double", bytes: Uint8Array.of(1), traits: { isDeterministic: false, resources } };
const RIGHT = Array.from({ length: TASKS }, (_, number) => String(2 * number));
const right = (number) => 2 * number;
const wrong = (number) => 2 * number + 1_000;

describe("the spot checks of a scheduler's job", () => {
  let stack: AsyncDisposableStack;
  let database: Database;
  let url: string;

  beforeEach(async () => {
    stack = new AsyncDisposableStack();
    database = stack.use(new Database(":memory:"));
    ({ url } = stack.use(await serveScheduler(database, (error) => expect.fail(String(error)))));
  });
  afterEach(() => stack.disposeAsync());

  function addMachine(compute, at) {
    const payloads = new Payloads(undefined);
    const outcomeOf = async ({ input }) => {
      const { bytes } = await payloads.decode("input", input);
      const number = Number(/<(\d+)>/.exec(Buffer.from(bytes).toString("latin1"))[1]);
      await sleep(3);
      const head = { type: "result", kind: "halted", code: 0, steps: 3_000 };
      return { code: 0, micros: 600_000, output: await payloads.encode(head, Buffer.from(`${compute(number)}`)) };
    };
    const run = (task, done) => {
      outcomeOf(task).then(done);
      return { stop() {}, progress() {} };
    };
    const offer = { threads: compute.threads ?? 1, memoryMib: 4_096, gpus: 0 };
    const session = new MachineSession({ offer, run, now: () => performance.now() });
    return stack.use(keepConnected(`${url}/machine/pc${at}`, session)).connected;
  }

  /** The job stays open until it has so many checks. */
  async function runOn(machines, checks = 0) {
    await Promise.all(machines.map(addMachine));
    const [outputs, warnings] = [[], []];
    const onResult = async (result) => {
      expect(result.index in outputs, "only a correction comes again").to.equal(result.check === "corrected");
      outputs[result.index] = result.text();
    };
    const options = { seed: 1n, onWarning: (text) => warnings.push(text) };
    const job = new ScheduledJob({ client, validator: `${url}/client/ada`, program, options, onResult });
    job.addAll(
      RIGHT.keys().map((number) => `<${number}>`),
      TASKS,
    );
    await until("the checks", () => job.checks.checked >= checks);
    job.end();
    const error = await job.done.catch((cause) => cause);
    return { job, outputs, warnings, error };
  }

  async function fetchAgain({ id }) {
    const outputs = [];
    const onResult = async (result) => outputs.push([result.index, result.text()]);
    const parts = { client, validator: `${url}/client/ada`, options: {}, onResult };
    await watchScheduledJob({ user: "ada", name: id, isPrivate: false }, parts);
    return outputs.sort(([a], [b]) => a - b).map(([, text]) => text);
  }

  it("repeats one task in 50 on another machine, in a job that lists leave out", async () => {
    const { job, outputs, warnings, error } = await runOn([right, right], 4);
    expect([outputs, warnings, error]).to.deep.equal([RIGHT, [], undefined]);
    expect(job.checks).to.deep.equal({ checked: 4, corrected: 0, micros: 4 * 600_000 });
    expect(database.get("SELECT total(micros) AS micros FROM jobs").micros).to.equal(job.micros);
    expect(new TaskTable(database).newestJobs("ada", 9).map(({ name }) => name)).to.deep.equal([job.id]);
  });

  it("opens no further job in a lab with one machine", async () => {
    const { outputs } = await runOn([right]);
    expect([outputs, database.all("SELECT id FROM jobs").length]).to.deep.equal([RIGHT, 1]);
  });

  it("replaces all results of an outvoted machine, also on the server", async () => {
    // The faulty machine has most threads, so that the sample cannot miss it.
    const { job, outputs, warnings, error } = await runOn([right, Object.assign(wrong.bind(), { threads: 4 }), right]);
    expect([outputs, error]).to.deep.equal([RIGHT, undefined]);
    expect(warnings).to.have.length(1);
    expect(warnings[0]).to.contain("Machine pc1 gave a wrong result").and.contain("differ in standard output");
    expect(await fetchAgain(job)).to.deep.equal(RIGHT);
  });

  it("blames the one of two machines that cannot repeat its result", async function () {
    this.timeout(20_000);
    const { job, outputs, warnings, error } = await runOn([right, Math.random]);
    expect([outputs, error]).to.deep.equal([RIGHT, undefined]);
    expect(warnings[0]).to.contain("Machine pc1 gave a wrong result");
    expect(await fetchAgain(job)).to.deep.equal(RIGHT);
    const { kept_bytes: kept, id } = database.get("SELECT * FROM jobs WHERE name = ?", job.id);
    expect(kept).to.equal(new TaskTable(database).outputBytes(id, 0, TASKS));
  });

  it("fails if two machines disagree and there is no third", async function () {
    this.timeout(20_000);
    const { job, error } = await runOn([right, wrong]);
    expect(error).to.include({ code: "RESULTS_UNVERIFIED" });
    expect(error.details.suspects).to.have.members(["pc0", "pc1"]);
    expect(await fetchAgain(job).catch(({ message }) => message)).to.contain("no longer keeps");
  });

  it("blames no machine for a program whose results change", async () => {
    const { outputs, warnings, error } = await runOn([Math.random, Math.random, Math.random]);
    expect([outputs.length, warnings.length, error]).to.deep.equal([TASKS, 1, undefined]);
    expect(warnings[0]).to.contain("change from run to run");
  });
});
