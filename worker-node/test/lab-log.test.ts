import { expect } from "chai";
import { labLines } from "../src/lab-log.ts";

const JOB = `0x${"ab".repeat(32)}`;
const shown = (level, msg, fields = {}, lines = labLines()) =>
  lines(JSON.stringify({ level, time: new Date().toISOString(), msg, ...fields })).replace(/^[\d:]{8} {2}/, "");

describe("the log of a lab's machine in a terminal", () => {
  it("says what the machine does, and leaves out the market", () => {
    expect(shown(30, "revealed", { job: JOB, gas: "74793" })).to.equal("job 0xabababab: delivered results\n");
    expect(shown(30, "tasks paused: somebody uses it")).to.equal("tasks paused: somebody uses it\n");
    expect(shown(30, "a missed answer still costs its bond, but rewards nobody for merely asking")).to.equal("");
  });

  it("keeps every warning with its cause, which cannot command the terminal", () => {
    expect(shown(40, "a task failed", { error: { message: "no\u001b[2Jdisk" }, hint: "free some" })).to.equal(
      "warning: a task failed: no [2Jdisk; free some\n",
    );
  });

  it("reports an outage once, whichever services meet it", () => {
    const [lines, error] = [labLines(), { code: "CHAIN_UNAVAILABLE", message: "No RPC address answered" }];
    const texts = ["a dispute is delayed", "worker: a round failed"].map((msg) => shown(40, msg, { error }, lines));
    expect(texts).to.eql(["warning: the lab's server does not answer; trying again\n", ""]);
  });
});
