import { Names } from "@conun/sdk/internal/status";
import { expect } from "chai";
import { RunNotes } from "../src/commands/job/logs/run-notes.ts";

const line = (run) => ({ jobId: "0x1", task: 0, run, operator: `pc${run}`, kind: "line" });
const end = (run, exitCode = undefined) => ({ ...line(run), kind: "end", exitCode });

function notesOf(...entries) {
  const runs = new RunNotes(new Names(undefined));
  return entries.flatMap((entry) => runs.notesOf(entry, `0.${entry.run}`));
}

describe("the notes about a task's runs", () => {
  it("name an interrupted run once, whether its end comes early, late or never", () => {
    expect(notesOf(line(1), end(1), line(2))).to.eql(["task 0.1 was interrupted, on pc1"]);
    expect(notesOf(line(1), line(2), line(1), line(2), end(1))).to.eql(["task 0.1 ran on pc1"]);
    expect(notesOf(line(1), line(2), end(2), line(1), line(3))).to.eql([
      "task 0.1 ran on pc1",
      "task 0.2 was interrupted, on pc2",
    ]);
  });

  it("still tell the outcome of a run that a second one has overlapped", () => {
    expect(notesOf(line(1), line(2), end(1, 0)).at(-1)).to.equal("task 0.1 succeeded, on pc1");
  });
});
