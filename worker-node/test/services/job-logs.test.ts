import { rejects } from "node:assert/strict";
import { mock } from "node:test";
import { LOG_MESSAGE, logUploadSchema } from "@conun/sdk/internal/pools";
import { expect } from "chai";
import { decodePiece } from "../../../sdk/src/logs/chunk.ts";
import { JobLogs } from "../../src/services/logs/job-logs.ts";
import { KEPT_BYTES } from "../../src/services/logs/run-log.ts";

const CLAIM = { chainId: 1, market: `0x${"1".repeat(40)}`, batch: 0, slot: 0 };

describe("the logs that a worker uploads", () => {
  let logs: JobLogs;
  beforeEach(() => {
    logs = new JobLogs(undefined);
  });
  function finish(task, texts, claimOf = () => CLAIM) {
    const run = logs.begin(task, claimOf);
    for (const text of texts) run.write(Buffer.from(text));
    run.end({ exitCode: 0, seconds: 0.01 });
  }
  async function uploads() {
    const sent = [];
    logs.trim();
    while (await logs.upload(async (upload) => void sent.push(logUploadSchema.parse(upload))));
    for (const upload of sent) expect(JSON.stringify(upload).length).to.be.below(LOG_MESSAGE.bytes);
    return sent.map(({ chunks }) => chunks);
  }

  it("needs a few requests for thousands of tasks", async () => {
    for (let task = 0; task < 3000; task++) finish(task, ["a line\n"]);
    const sent = await uploads();
    expect([sent.length, sent.flat().length, logs.isEmpty]).to.eql([5, 6000, true]);
  });

  it("lets only the reports of silent tasks wait, and only while another task runs", async () => {
    finish(0, []);
    expect(logs.canWait).to.equal(false);
    const running = logs.begin(1, () => CLAIM);
    expect(logs.canWait).to.equal(true);
    running.write(Buffer.from("a line\n"));
    expect(logs.canWait).to.equal(false);
    await rejects(logs.upload(() => Promise.reject(new Error("down"))));
    expect(logs.canWait).to.equal(false);
  });

  it("tells once when a run began that stays silent", async () => {
    const start = Date.now();
    logs.begin(0, () => CLAIM);
    const clock = mock.method(Date, "now", () => start + 60_000);
    const [first, second] = [(await uploads()).flat(), await uploads()];
    clock.mock.restore();
    expect([first.length, second.length]).to.eql([1, 0]);
    expect((await decodePiece(first[0])).startedAt).to.be.within(start / 1000, Date.now() / 1000);
  });

  it("keeps the start and the end of a flood, at their offsets", async () => {
    finish(0, ["first", ...Array(100).fill("x".repeat(50_000)), "last"]);
    const [head, tail, end] = await Promise.all((await uploads()).flat().map((chunk) => decodePiece(chunk)));
    expect(`${Buffer.concat([head.bytes, tail.bytes])}`).to.equal(`first${"x".repeat(2 * KEPT_BYTES - 9)}last`);
    expect([head.offset, tail.offset, end.offset]).to.eql([0, 5_000_009 - KEPT_BYTES, 5_000_009]);
  });

  it("reports a warning from the dropped middle of a log with the run's end", async () => {
    const flood = Array(10).fill(`${"x".repeat(50_000)}\n`);
    finish(0, ["fine\n"]);
    expect(logs.hasWarnings).to.equal(false);
    finish(1, [...flood, "a: Permission", " denied\n", ...flood]);
    expect(logs.hasWarnings).to.equal(true);
    const ends = (await uploads()).flat().filter(({ isEnd }) => isEnd);
    const warnings = await Promise.all(ends.map(async (chunk) => (await decodePiece(chunk)).end.warnings));
    expect(warnings).to.eql([undefined, { permissionDenied: "a: Permission denied" }]);
  });

  it("bounds a backlog, and still reports each task after an outage", async () => {
    for (let task = 0; task < 100; task++) finish(task, ["x".repeat(100_000)]);
    await rejects(logs.upload(() => Promise.reject(new Error("down"))));
    const chunks = (await uploads()).flat();
    expect(chunks.filter(({ isEnd }) => isEnd)).to.have.length(100);
    expect(chunks.reduce((sum, { data }) => sum + data.length, 0)).to.be.below(4 * 2 ** 20);
  });

  it("waits for a batch's claim, and forgets the runs of one that is lost", async () => {
    const claims = [];
    for (const task of [0, 1]) finish(task, [], () => claims[task]);
    expect(await uploads()).to.eql([]);
    claims.push("lost", CLAIM);
    expect([(await uploads()).flat().map(({ task }) => task), logs.isEmpty]).to.eql([[1], true]);
  });
});
