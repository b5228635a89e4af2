import { con, failure } from "@conun/sdk";
import { AWAITS_ADMISSION, threadHoursText } from "@conun/sdk/internal";
import { expect } from "chai";
import { compute } from "../src/commands/job/options.ts";
import { describeFailures } from "../src/commands/job/plan/warnings.ts";
import { withInputNumbers, withInputsNamed } from "../src/commands/job/record/task-numbers.ts";
import { describeRepost } from "../src/commands/job/reposts.ts";
import { left } from "../src/commands/job/results/collect.ts";
import { tasksFailed } from "../src/commands/job/results/results.ts";
import { runNotes } from "../src/commands/job/track/run-notes.ts";
import { segmentsText } from "../src/commands/job/track/segments.ts";
import { StepsProgress } from "../src/commands/pipeline/progress.ts";
import { withUnclaimedRunning } from "../src/commands/status.ts";
import { rewordForLab } from "../src/lab/errors.ts";
import { LAB_WORDS, MARKET_WORDS, noteLab, wordsFor } from "../src/lab/words.ts";

function inLab(error) {
  rewordForLab(error);
  return `${error.message} ${error.hint}`;
}

describe("a lab's words", () => {
  it("are used only for a command that has found a lab, and not with --verbose", () => {
    const [lab, market] = [{ config: {} }, { config: {} }];
    noteLab(lab, true);
    noteLab(market, false);
    const chosen = [{ ...lab }, { ...lab, verbose: true }, market].map(wordsFor);
    expect(chosen).to.have.ordered.members([LAB_WORDS, MARKET_WORDS, MARKET_WORDS]);
  });

  it("take thread-hours with a unit, and show the same number again", () => {
    expect([compute("12.5"), compute("1000h")]).to.eql([con("12.5"), con("324")]);
    const shown = ["5000h", "1h", "0.25h", "0.001h", "0h"].map((text) => threadHoursText(compute(text)));
    expect(threadHoursText(compute("0.00123h"), "ceil")).to.equal("0.0013 thread-hours");
    expect(shown.join("; ")).to.equal(
      "5,000 thread-hours; 1 thread-hour; 0.25 thread-hours; less than 0.01 thread-hours; 0 thread-hours",
    );
    for (const text of ["h", "-1h", "5hh", "1e3h", "5,000h"]) expect(() => compute(text), text).to.throw(/50h/);
  });

  it("call an outage the server's, and keep the way back to the job", () => {
    const outage = failure("CHAIN_UNAVAILABLE", "No RPC address answered eth_call: https://server: ECONNREFUSED.");
    expect(inLab(left(outage, { id: "0x12" }, true))).to.match(
      /^The lab's server does not answer: https:.* Check that the server runs.*job get 0x12 --out FOLDER`\.$/,
    );
  });

  it("send the user of a restored lab to its administrator", () => {
    const waiting = failure("CHAIN_UNAVAILABLE", `No RPC address answered eth_call: ${AWAITS_ADMISSION}.`);
    expect(inLab(waiting)).to.match(/network admit.* Ask the lab's administrator to run that command\.$/);
  });

  it("do not say that a job which the network lacks is still running", () => {
    const unknown = failure("JOB_UNKNOWN", "No job 0x12 was posted on chain 7.");
    expect(inLab(left(unknown, { id: "0x12" }, true))).to.equal(
      "No job 0x12 was posted in this lab. Check the id and the network.",
    );
  });

  it("keep money out of fraud warnings, reposts and progress lines, unless --verbose is given", () => {
    function linesOf(verbose) {
      const lines = [];
      const context = { config: {}, verbose, out: { note: (line) => lines.push(line) } };
      noteLab(context, true);
      const note = runNotes(context, { deployment: { chainId: 1 } });
      const event = { results: [{ jobId: "0x1", owner: "0x2" }], cost: { bonds: 1n, gas: 1n }, refuted: 1 };
      for (const type of ["challenging", "unchallenged", "challenged"]) note({ ...event, type });
      const progress = new StepsProgress(["count"], wordsFor(context));
      progress.tell({ step: 0, progress: { tasks: 1, settled: 1, revealed: 0, refunded: 0, spent: con("1") } });
      const repost = { kind: "tooDear", tasks: [0], needed: con("2"), left: con("1") };
      const long = {
        tasks: [],
        segments: 1,
        steps: 1n,
        spent: 1n,
        left: 1n,
        reserved: 1n,
        shortage: { reason: "gas" },
      };
      return [
        ...lines,
        progress.text,
        segmentsText(long, wordsFor(context)),
        describeRepost(repost, wordsFor(context)),
      ];
    }
    const hasMoney = (line) => /CON|gas|bond|paid|reward/.test(line);
    expect(linesOf(false).map(hasMoney)).to.eql(Array(6).fill(false));
    expect(linesOf(true).map(hasMoney)).to.eql(Array(6).fill(true));
  });

  it("name the limit that a task has met, and leave the user's text as it is", () => {
    const first = { index: 1, origin: "line 2: 5 CON trap: x", kind: "trapped", code: 1, trap: "memoryLimit" };
    expect(inLab(tasksFailed(first, 2, 3, {}, true, LAB_WORDS))).to.contain(
      "2 of 3 tasks failed; task 1 (line 2: 5 CON trap: x): error: out of memory.",
    );
  });
});

describe("messages about a job", () => {
  it("number the tasks of a partial job as the user's inputs", () => {
    const measured = { tasks: 1, failures: [{ task: 0, kind: "halted", code: 1, log: new Uint8Array() }] };
    expect(describeFailures(withInputNumbers(measured, [7]))).to.match(/^task 7 ended with exit code 1/);
    const message = "Task 0 gives different outputs. The runs of task 0 differ.";
    expect(withInputsNamed(message, () => 7)).to.equal(`${message} Task 0 of this job is your task 7.`);
    expect(withInputsNamed(message, (task) => task)).to.equal(message);
  });

  it("count a task that a machine computes before its claim as running, and a check's task not twice", () => {
    const tasks = { total: 3, waiting: 2, running: 1, done: 0 };
    const job = { jobId: "0x1", tasks, machines: ["pc1"], waitingFor: [], children: [] };
    const machines = [{ running: [{ jobId: "0x1", tasks: 2 }] }, { running: [{ jobId: "0x2", tasks: 5 }] }];
    expect(withUnclaimedRunning(job, machines).tasks).to.include({ waiting: 1, running: 2 });
    expect(withUnclaimedRunning({ ...job, children: [{ tasks }] }, machines).tasks).to.eql(tasks);
  });
});
