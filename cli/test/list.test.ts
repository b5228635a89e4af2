import { type Address, con, type JobId } from "@conun/sdk";
import { expect } from "chai";
import { describeJobs, type ListedJob } from "../src/commands/job/list.ts";
import { programName } from "../src/commands/job/record/program-name.ts";
import { type Left, standingBy } from "../src/commands/job/track/standing.ts";

const JOB: ListedJob = {
  id: `0x${"ab".repeat(32)}` as JobId,
  requester: `0x${"12".repeat(20)}` as Address,
  program: "count.py",
  name: undefined,
  state: "running",
  ...{ tasks: 12n, batches: 3n, settledBatches: 2n, refundedBatches: 0n, closed: false, block: 7, postedAt: 86_400 },
  ...{ funded: con("1.5"), spent: 1_234_567_890_123_456n, refunded: 0n },
};

/** Columns that a line takes in a terminal, where a syllable of Hangul takes two. */
const widthOf = (line: string): number => line.replace(/[가-힣]/g, "  ").length;

describe("the list of jobs", () => {
  it("names the program, rounds amounts, and has the beginning of the id", () => {
    expect(describeJobs([JOB], { requesters: false }).split("\n")).to.deep.equal([
      "job         name      state    posted                tasks  batches  budget   spent",
      "0xabababab  count.py  running  1970-01-02T00:00:00Z  12     2/3      1.5 CON  0.001235 CON",
    ]);
  });

  it("names a job in an environment after its command or script", () => {
    const env = "environment.yml";
    expect(programName(env, { env, command: ["/opt/bin/samtools", "flagstat", "-"] })).to.equal("samtools");
    expect(programName(env, { env, command: ["sh", "-c", "bwa mem {}"] })).to.equal("bwa");
    expect(programName(import.meta.filename, { env })).to.equal("list.test.ts");
    expect(programName("docker.io/lab/tools:1", { command: ["sh"] })).to.equal("docker.io/lab/tools:1");
  });

  it("shows a job's name in place of its program, and repeats only a name that was cut", () => {
    const lines = (name) => describeJobs([{ ...JOB, name }], { requesters: false }).split("\n");
    expect(lines("tuning").slice(1).join()).to.match(/^0xabababab {2}tuning .* CON$/);
    expect(lines("x".repeat(60))[2]).to.equal(`  ${"x".repeat(60)}`);
  });

  it("calls a job neither done if tasks failed, nor waiting while a machine computes it", () => {
    const stateOf = (job) =>
      describeJobs([{ ...JOB, ...job }], { requesters: false })
        .split("\n")[1]
        .split(/ {2,}/)[2];
    const jobs = [
      { state: "done", failed: 0 },
      { state: "done", failed: 2 },
      { state: "incomplete", failed: 1 },
      { state: "waiting", isComputed: true },
    ];
    expect(jobs.map(stateOf)).to.eql(["done", "2 failed", "incomplete, 1 failed", "running"]);
  });

  it("tells jobs apart that are closed or open alike", () => {
    const state = (closedAt: number | undefined, counts: Partial<Left["progress"]> | undefined, now = 50) => {
      const progress = counts && { waiting: 0, claimed: 0, committed: 0, revealed: 0, ...counts };
      return standingBy({ ...JOB, closed: closedAt !== undefined, closedAt }, { postingDeadline: 100, progress }, now);
    };
    expect(state(undefined, { waiting: 4 })).to.equal("waiting");
    expect(state(undefined, { waiting: 2, revealed: 2 })).to.equal("running");
    expect([state(undefined, { revealed: 4 }), state(40, { revealed: 4 })]).to.deep.equal(["not final", "not final"]);
    expect([state(40, undefined, 200), state(40, { waiting: 2, claimed: 2 })]).to.deep.equal([
      "cancelled",
      "cancelled",
    ]);
    expect([state(undefined, undefined, 200), state(100, undefined, 200)]).to.deep.equal(["expired", "expired"]);
  });

  it("does not call a job cancelled that a run may have closed", () => {
    const text = describeJobs([{ ...JOB, state: "cancelled" }], { requesters: false });
    expect(text).to.match(/count\.py +closed .*\n\nclosed: cancelled, or finished by computing/);
  });

  it("fits 100 columns with long names, large jobs and everybody's requesters", () => {
    const large = { tasks: 1_000_000n, batches: 10_000n, settledBatches: 10_000n, closed: true, spent: 1n };
    const jobs = [
      { ...JOB, ...large, program: `${"단어세기".repeat(20)}.py`, funded: con("250000") },
      { ...JOB, name: "겨울 ".repeat(40) },
      { ...JOB, program: "x".repeat(200), name: "y".repeat(200) },
    ];
    const text = describeJobs(jobs, { requesters: true });
    expect(Math.max(...text.split("\n").map(widthOf))).to.be.at.most(100);
    expect(text).to.include("단어").and.include("겨울").and.include(`by ${JOB.requester}`).and.include("<0.000001 CON");
  });

  it("lets no name command the terminal, or begin a line", () => {
    const text = describeJobs([{ ...JOB, program: "a\nb.py", name: "\u001b[2Jgone\r\n" }], { requesters: false });
    expect(text.split("\n")).to.have.length(2);
    expect(text.replaceAll("\n", "")).not.to.match(/\p{C}/u);
  });
});
