import { expect } from "chai";
import { causesOf, isInstant, rangesText, standingOf, tasksToRetry, timelineOfRuns } from "../src/core/lab-job.ts";
import { RunLogs, replayCommand } from "../src/core/logs.ts";

const run = (task, state, more = {}) => ({ task, state, counts: true, operator: "0xA", ...more });

describe("a job on a closed network", () => {
  it("has succeeded only if all its tasks are known to have, and no more can come", () => {
    const none = { succeeded: 1, failed: 0, finished: 0, running: 0, waiting: 0, unrun: 0 };
    const of = (tally, more = {}, isQueued = true) => standingOf({ tally: { ...none, ...tally }, ...more }, isQueued);
    expect([of({}), of({ finished: 1 }), of({ failed: 1, finished: 1 }), of({ failed: 1, unrun: 1 })]).to.eql([
      "succeeded",
      "finished",
      "failed",
      "stopped",
    ]);
    expect([of({ running: 1 }), of({ running: 1 }, { isStopped: true })]).to.eql(["running", "stopping"]);
    expect([of({}, { isStream: true }), of({}, { isStream: true }, false)]).to.eql(["open", "succeeded"]);
  });

  it("retries what failed or has no result, whatever its other runs did", () => {
    const runs = [
      run(0, "failed", { cause: 9, counts: false }),
      run(0, "succeeded"),
      run(1, "failed", { cause: 3 }),
      run(2, "succeeded", { counts: false }),
      run(3, "finished"),
      ...[4, 5].map((task) => run(task, "failed", { cause: "memoryLimit" })),
    ];
    const tasks = tasksToRetry({ runs, total: 7 });
    expect([rangesText(tasks, 2), rangesText(tasks, 1)]).to.eql(["1–2, 4–6", "1–2, …"]);
    expect(causesOf({ runs }).join(" ")).to.equal("memoryLimit,2 3,1");
  });

  it("draws each run on its machine, also one that began before its stream's first job", () => {
    const runs = [
      run(0, "failed", { startedAt: 99, endedAt: 99, seconds: 4 }),
      run(1, "failed", { startedAt: 101, endedAt: 103, counts: false }),
      run(1, "running", { startedAt: 104, operator: "0xB" }),
      run(2, "finished"),
    ];
    const { rows } = timelineOfRuns(runs, 100, 110);
    const drawn = rows.map(({ owner, bars }) => [owner, ...bars.map(({ kind, from, to }) => `${kind} ${from}-${to}`)]);
    expect(drawn).to.eql([
      ["0xa", "failed 0-4", "released 6-8"],
      ["0xb", "running 9-15"],
    ]);
  });

  it("knows only the moment of a task that was computed before it was claimed", () => {
    const times = [
      { startedAt: 5, endedAt: 5 },
      { startedAt: 5, endedAt: 5, seconds: 0.1 },
      { startedAt: 4, endedAt: 5 },
      {},
    ];
    expect(times.map(isInstant)).to.eql([true, false, false, false]);
  });

  it("names the chosen task in the command that replays it", () => {
    const commands = [7, undefined].map((task) => replayCommand(`0x${"ab".repeat(32)}`, task));
    expect(commands).to.eql(["conun job explain 0xabababab 7 --replay", "conun job explain 0xabababab TASK --replay"]);
  });

  it("takes a run without an end as interrupted once a later one has finished its task", () => {
    const logs = new RunLogs();
    for (const task of [0, 1]) logs.add({ task, run: 1, purpose: "task", kind: "line", text: "epoch 1" });
    logs.add({ task: 0, run: 2, purpose: "task", kind: "end", exitCode: 0, seconds: 1 });
    expect(logs.runs.map(({ task, run, isSuperseded }) => `${task}.${run} ${isSuperseded}`)).to.eql([
      "1.1 false",
      "0.1 true",
      "0.2 false",
    ]);
  });
});
