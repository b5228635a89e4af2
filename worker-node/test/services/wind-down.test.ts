import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { steadyNow } from "@conun/sdk/internal";
import { expect } from "chai";
import { parseConfig } from "../../src/config/load.ts";
import { announceIntent } from "../../src/idle/intent.ts";
import { createLog } from "../../src/log.ts";
import { batchesDespiteLoss, claimsBeforeComputing } from "../../src/services/work/claim-risk.ts";
import { Drafts } from "../../src/services/work/drafts.ts";
import { WindDown } from "../../src/services/work/wind-down.ts";
import { jobOf } from "../lib/samples.ts";

describe("the batches of a machine that is switched off", () => {
  let dataDir: string;
  beforeEach(() => {
    dataDir = mkdtempSync(join(tmpdir(), "conun-wind-down-"));
  });
  afterEach(() => rmSync(dataDir, { recursive: true, force: true }));

  /** A worker with one batch of one task, which began `spent` seconds ago. */
  function inHand({
    taskSeconds = 180,
    spent = 0,
    isHeld = true,
    slots = 1,
    config = {},
    hold = undefined,
    startedAt = 1,
    hasCheckpoint = false,
  }) {
    const job = jobOf();
    job.batches.set(0n, { committed: 0, slots });
    const drafts = new Drafts();
    const draft = drafts.add({ job, batch: 0n, tasks: 1, mode: isHeld ? "claim-first" : "run-first" });
    if (isHeld) draft.hold({ slot: 0, turn: 0, deadline: 1, block: 1 });
    draft.run();
    Object.assign(draft, { started: 1, lastStartedAt: steadyNow() - spent * 1000 });
    const windDown = new WindDown({
      containers: { hasCheckpoint: () => hasCheckpoint },
      ...{ dataDir, drafts, startedAt, config: parseConfig(config), computer: { cores: 4 }, gate: { hold } },
      ...{
        log: createLog("silent"),
        preparer: { longSeconds: 2, known: () => ({ job, timing: "measured", taskSeconds }) },
      },
    });
    return { draft, windDown };
  }
  function stageAfterStop(batch: Parameters<typeof inHand>[0], seconds = 15) {
    const { draft, windDown } = inHand(batch);
    windDown.handBack(seconds, seconds + 15);
    return draft.stage;
  }

  it("are finished if they end in time, released at once if not, and forgotten if nothing was claimed", () => {
    expect(stageAfterStop({ spent: 170 })).to.equal("running");
    expect(stageAfterStop({ spent: 100 })).to.equal("failed");
    expect(stageAfterStop({ spent: 500 }, 0), "an overdue one, when the time is up").to.equal("failed");
    expect(stageAfterStop({ taskSeconds: 1, isHeld: false })).to.equal("ended");
  });

  it("are not committed to where the reveal would wait for other workers", () => {
    expect([1, 2].map((slots) => stageAfterStop({ taskSeconds: 1, slots }))).to.deep.equal(["running", "failed"]);
  });

  it("stay claimed by a coordinator, and over an announced restart of this run", () => {
    expect(stageAfterStop({ config: { fleet: { enabled: true } } })).to.equal("running");
    announceIntent(dataDir, "restart");
    expect(stageAfterStop({})).to.equal("running");
    expect(stageAfterStop({ startedAt: Date.now() + 1000 })).to.equal("failed");
  });

  it("stay claimed if a task can resume from a checkpoint", () => {
    expect([true, false].map((hasCheckpoint) => stageAfterStop({ hasCheckpoint }, 0))).to.deep.equal([
      "running",
      "failed",
    ]);
  });

  it("are committed to if a task with a checkpoint ends during the stop, while there is time to reveal", () => {
    const stages = [10, 3].map((secondsToExit) => {
      const { draft, windDown } = inHand({ hasCheckpoint: true });
      windDown.handBack(15, 30);
      draft.finish({});
      windDown.handBack(secondsToExit - 15, secondsToExit);
      return draft.stage;
    });
    expect(stages).to.deep.equal(["computed", "failed"]);
  });

  it("go on during `finish`, except for unclaimed ones that are paused", () => {
    announceIntent(dataDir, "finish");
    const hold = { reason: "in-use" };
    const stages = [{ isHeld: false }, { hold }, { hold, isHeld: false }].map((batch) => {
      const { draft, windDown } = inHand(batch);
      windDown.round();
      return draft.stage;
    });
    expect(stages).to.deep.equal(["running", "running", "ended"]);
  });
});

describe("claiming a batch before it is computed", () => {
  it("is left out on a PC that computes only when idle, unless it is configured", () => {
    const pc = { run: { mode: "auto" } };
    const configs = [
      {},
      pc,
      { ...pc, fleet: { enabled: true } },
      { ...pc, work: { claim: "before" } },
      { work: { claim: "after" } },
    ];
    expect(configs.map((one) => claimsBeforeComputing(parseConfig(one)))).to.deep.equal([
      true,
      false,
      true,
      true,
      false,
    ]);
  });

  it("is limited in a fleet to what the remaining cores can compute again in time", () => {
    const segment = (commitTimeout: number) => ({
      job: jobOf({ batchSize: 1, commitTimeout }),
      timing: "measured",
      taskSeconds: 180,
    });
    expect(batchesDespiteLoss(segment(720), 0, 4)).to.equal(8);
    expect(batchesDespiteLoss(segment(720), 7 * 180, 4)).to.equal(1);
    expect(batchesDespiteLoss(segment(400), 0, 100), "no time for a second run").to.equal(0);
  });
});
