import { once } from "node:events";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { encodeMessage } from "@conun/sdk/internal";
import { JobSession, MachineSession, SCHEDULER_LIMITS } from "@conun/sdk/internal/scheduler";
import { expect } from "chai";
import { until } from "../../test/lib/until.ts";
import { Database } from "../src/scheduler/database.ts";
import { TaskTable } from "../src/scheduler/table.ts";
import { dial, keepConnected, serveScheduler } from "./lib/scheduler-sockets.ts";

const RESOURCES = { threads: 1, memoryMib: 1, gpus: 0, seconds: 60 };

describe("a lab's scheduler on WebSockets", function () {
  this.timeout(60_000);
  let stack: AsyncDisposableStack;
  let database: Database;
  let path: string;
  let url: string;
  let errors: string[];

  beforeEach(async () => {
    stack = new AsyncDisposableStack();
    path = join(stack.use(mkdtempDisposableSync(join(tmpdir(), "conun-scheduler-"))).path, "scheduler.db");
    database = stack.use(new Database(path));
    errors = [];
    ({ url } = stack.use(await serveScheduler(database, (error) => errors.push(error.message))));
  });
  afterEach(() => stack.disposeAsync());

  it("gives no task the id of one that a restored table has lost", async () => {
    const ids = [];
    for (const lost of [new Database(":memory:"), new Database(":memory:")]) {
      const table = new TaskTable(stack.use(lost));
      for (const index of [0, 1]) table.addTask(1, index, { ...RESOURCES, avoid: [], replaces: null }, Uint8Array.of());
      ids.push(...lost.all("SELECT id FROM tasks").map(({ id }) => id));
      await sleep(5);
    }
    expect(new Set(ids).size).to.equal(4);
  });

  it("returns each result once, although its disk is full for a while", async () => {
    const run = ({ input }, done) => {
      setImmediate(done, { code: 0, micros: 1, output: input.toReversed() });
      return { stop() {}, progress() {} };
    };
    for (const name of ["a", "b"]) {
      const machine = new MachineSession({
        offer: { threads: 2, memoryMib: 2, gpus: 0 },
        run,
        now: () => performance.now(),
      });
      stack.use(keepConnected(`${url}/machine/${name}`, machine));
    }
    const inputs = Array.from({ length: 200 }, (_, index) => Uint8Array.from({ length: 3_000 }, (_, at) => index * at));
    const results = [];
    const ended = Promise.withResolvers();
    const job = new JobSession({
      name: "reverse",
      description: Uint8Array.of(1),
      onResult: ({ index }, output) => results.push({ index, output: Uint8Array.from(output) }),
      onBlocked: () => undefined,
      onEnd: ended.resolve,
    });
    stack.use(keepConnected(`${url}/client/ada`, job));
    for (const input of inputs.slice(0, 5)) job.submit(input, RESOURCES);
    await until("a result", () => results.length > 0);

    database.get("PRAGMA max_page_count = 1");
    for (const input of inputs.slice(5)) job.submit(input, RESOURCES);
    job.end();
    await until("a failed commit", () => errors.length > 0);
    database.get("PRAGMA max_page_count = 1000000");

    expect(await ended.promise).to.deep.equal({ isCancelled: false });
    results.sort((a, b) => a.index - b.index);
    expect(results).to.deep.equal(inputs.map((input, index) => ({ index, output: input.toReversed() })));
    expect([...new Set(errors)]).to.deep.equal(["database or disk is full"]);
  });

  it("closes the connection of a message that is invalid, too large or of the other role", async () => {
    const open = { type: "open", job: "a", accepted: 0, fetched: 0 };
    for (const bytes of [
      Uint8Array.of(1),
      encodeMessage({ ...open, job: "../a" }),
      encodeMessage(open, new Uint8Array(SCHEDULER_LIMITS.payloadBytes + 1)),
      encodeMessage({ type: "hello", threads: 1, memoryMib: 1, gpus: 0, tasks: [] }),
    ]) {
      const socket = dial(`${url}/client/ada`);
      await once(socket, "open");
      socket.send(bytes);
      expect((await once(socket, "close"))[0]).to.equal(1008);
    }
    expect([errors, database.all("SELECT * FROM jobs")]).to.deep.equal([[], []]);
  });

  it("ends a machine's connection when the machine connects again", async () => {
    const first = dial(`${url}/machine/a`);
    await once(first, "open");
    await Promise.all([once(dial(`${url}/machine/a`), "open"), once(first, "close")]);
    expect(first.readyState).to.equal(first.CLOSED);
  });

  it("does not share its database with a second scheduler", () => {
    expect(() => new Database(path)).to.throw("is in use by another process");
  });
});
