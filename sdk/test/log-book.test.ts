import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { LOG_MESSAGE } from "@conun/sdk/internal/pools";
import { expect } from "chai";
import { openExclusiveDatabase } from "../src/node/database.ts";
import { LOG_LIMITS, LogBook } from "../src/node/log-book.ts";

/** With this text, a chunk counts 1,000 bytes. */
const DATA = "A".repeat(800);
const chunk = (task, index, more = {}) => ({ task, run: "0".repeat(16), index, isEnd: false, data: DATA, ...more });
const many = (length, make) => Array.from({ length }, (_, i) => make(i));

describe("a book of logs", () => {
  let now = 0;
  let book: LogBook;
  const open = (limits, folder = null) => {
    const openAt = (migrations) =>
      openExclusiveDatabase(folder === null ? ":memory:" : join(folder, "logs.sqlite"), {
        migrations,
        synchronous: "NORMAL",
        refuse: Error,
      });
    book = new LogBook(openAt, { ...LOG_LIMITS, ...limits }, () => now);
  };
  const page = (job, query) => book.page(job, { after: 0, onlyEnds: false, ...query });
  const kept = (job, query) =>
    page(job, query)
      .chunks.map(({ operator, task, index }) => `${operator}${task}.${index}`)
      .join(" ");
  afterEach(() => book.close());

  it("keeps the start and the end of a run, also if an upload is repeated", () => {
    open({ headBytes: 2000, tailBytes: 3000 });
    for (const length of [10, 6])
      book.add(
        "job",
        "a",
        many(length, (index) => chunk(0, index)),
      );
    expect(kept("job")).to.equal("a0.0 a0.1 a0.7 a0.8 a0.9");
  });

  it("drops an operator's oldest text in a job, but neither its figures nor another's log", () => {
    open({ jobBytes: 2000 });
    book.add("job", "b", [chunk(0, 0)]);
    book.add("job", "a", [chunk(0, 0), chunk(0, 1, { isEnd: true }), ...many(5, (index) => chunk(1, index))]);
    expect(kept("job")).to.equal("b0.0 a0.1 a1.3 a1.4");
    expect([kept("job", { task: 0 }), kept("job", { onlyEnds: true })]).to.eql(["b0.0 a0.1", "a0.1"]);
  });

  it("makes room at the cost of the operator that stores most", () => {
    open({ totalBytes: 3000 });
    book.add("first", "b", [chunk(0, 0)]);
    const jobs = ["first", "second", "third", "fourth"];
    for (const job of jobs) book.add(job, "a", [chunk(0, 0)]);
    expect(jobs.map((job) => kept(job))).to.eql(["b0.0", "", "a0.0", "a0.0"]);
  });

  it("answers in pages that a reader accepts", () => {
    open();
    const { MAX_SAFE_INTEGER } = Number;
    book.add(
      "job",
      `0x${"a".repeat(40)}`,
      many(2500, (i) => chunk(MAX_SAFE_INTEGER - i, MAX_SAFE_INTEGER)),
    );
    const first = page("job");
    const second = page("job", { after: first.cursor });
    expect(JSON.stringify(first).length).to.be.below(LOG_MESSAGE.bytes);
    expect([first.hasMore, second.hasMore, first.chunks.length + second.chunks.length]).to.eql([true, false, 2500]);
  });

  it("keeps logs and cursors across a restart, until a job's last upload is too old", () => {
    using cleanup = new DisposableStack();
    const folder = cleanup.adopt(mkdtempSync(join(tmpdir(), "conun-logs-")), (path) =>
      rmSync(path, { recursive: true }),
    );
    open({}, folder);
    for (const job of ["old", "long"]) book.add(job, "a", [chunk(0, 0)]);
    const { cursor } = page("long");
    book.close();
    open({}, folder);
    now += 600 * LOG_LIMITS.seconds;
    book.add("long", "a", [chunk(0, 1)]);
    expect([kept("old"), kept("long", { after: cursor })]).to.eql(["a0.0", "a0.1"]);
    now += 600 * LOG_LIMITS.seconds;
    expect([kept("old"), kept("long")]).to.eql(["", "a0.0 a0.1"]);
  });
});
