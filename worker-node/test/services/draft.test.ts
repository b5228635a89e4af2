import { ContractError } from "@conun/sdk";
import { expect } from "chai";
import { createLog } from "../../src/log.ts";
import type { Draft, DraftChange, DraftStage } from "../../src/services/work/draft.ts";
import { Drafts } from "../../src/services/work/drafts.ts";
import { Retries } from "../../src/services/work/retries.ts";
import { jobOf } from "../lib/samples.ts";

const SLOT = { slot: 0, turn: 0, deadline: 100, block: 1 };
const RESULT = { resultRoot: "0x01", totalSteps: 1n, bundle: "one" } as const;

const CHANGES: Readonly<Record<DraftChange, (draft: Draft) => void>> = {
  hold: (draft) => draft.hold(SLOT),
  loseHold: (draft) => draft.loseHold(),
  run: (draft) => draft.run(),
  finish: (draft) => draft.finish(RESULT),
  send: (draft) => draft.send(),
  retry: (draft) => draft.retry(0),
  drop: (draft) => draft.drop("no time"),
  end: (draft) => draft.end(),
};
const ALL = Object.keys(CHANGES) as DraftChange[];

/** A batch that is claimed first, after some changes. */
function after(changes: readonly DraftChange[], drafts = new Drafts()): Draft {
  const draft = drafts.add({ job: jobOf(), batch: 0n, tasks: 1, mode: "claim-first" });
  for (const change of changes) CHANGES[change](draft);
  return draft;
}

const factsOf = ({ stage, held, result, failure }: Draft) => ({ stage, held, result, failure });

describe("a batch in the worker", () => {
  it("begins with its claim, with its tasks, or with the result that the journal has", () => {
    const starts = [{ mode: "claim-first" }, { mode: "run-first" }, { mode: "run-first", result: RESULT }] as const;
    const stages = starts.map((start) => new Drafts().add({ job: jobOf(), batch: 0n, tasks: 1, ...start }).stage);
    expect(stages).to.deep.equal(["claiming", "running", "computed"]);
  });

  const lives: Readonly<Record<string, readonly [readonly DraftChange[], DraftStage]>> = {
    "is claimed, computed and committed": [["hold", "run", "finish", "send", "end"], "ended"],
    "is committed again if the transaction is not mined": [["run", "finish", "send", "retry", "send"], "committing"],
    "is computed again if its result is doubted": [["run", "finish", "run"], "running"],
    "goes on without a claim that was undone": [["hold", "run", "loseHold", "finish"], "computed"],
    "is given back if it is dropped while it is held": [["hold", "run", "drop", "send"], "releasing"],
    "is given back again if the release is not mined": [["hold", "run", "drop", "send", "retry"], "failed"],
    "is forgotten if it is dropped while it is not held": [["run", "drop"], "ended"],
    "is not given back once its claim is gone": [["hold", "run", "drop", "loseHold"], "ended"],
  };
  for (const [life, [changes, stage]] of Object.entries(lives)) {
    it(life, () => expect(after(changes).stage).to.equal(stage));
  }

  it("refuses every other change, and stays as it is", () => {
    const illegal: readonly (readonly [readonly DraftChange[], readonly DraftChange[]])[] = [
      [[], ["loseHold", "finish", "send", "retry", "drop"]],
      [
        ["hold", "run"],
        ["send", "retry", "end"],
      ],
      [["hold", "run", "finish"], ["finish"]],
      [
        ["hold", "run", "finish", "send"],
        ["hold", "loseHold", "run", "finish", "send"],
      ],
      [
        ["hold", "run", "drop"],
        ["run", "finish", "drop"],
      ],
      [
        ["hold", "run", "drop", "send"],
        ["hold", "loseHold", "run", "finish", "send", "drop"],
      ],
    ];
    for (const [way, refused] of illegal) {
      const draft = after(way);
      const before = factsOf(draft);
      expect(ALL.filter((change) => !draft.can(change))).to.deep.equal(refused);
      for (const change of refused)
        expect(() => CHANGES[change](draft)).to.throw(`${draft.stage}: it cannot ${change}`);
      expect(factsOf(draft)).to.deep.equal(before);
    }
  });

  it("on every way has what its stage needs, can end, and is kept just until then", () => {
    const seen = new Set<string>();
    const ways: DraftChange[][] = [[]];
    for (const way of ways) {
      const drafts = new Drafts();
      const draft = after(way, drafts);
      const { stage, held, result } = draft;
      if (stage === "computed" || stage === "committing") expect(result, `${way}`).to.equal(RESULT);
      if (stage === "failed" || stage === "releasing") expect(held, `${way}`).to.equal(SLOT);
      const wasNeverClaimed = stage === "ended" && !way.includes("run");
      expect(draft.abort.signal.aborted, `${way}`).to.equal(way.includes("drop") || wasNeverClaimed);
      expect(draft.can("end") || draft.can("drop"), `${way}`).to.equal(stage !== "ended");
      expect(drafts.size, `${way}`).to.equal(stage === "ended" ? 0 : 1);
      const state = `${stage} ${held !== undefined} ${result !== undefined}`;
      if (!seen.has(state)) ways.push(...ALL.filter((change) => draft.can(change)).map((change) => [...way, change]));
      seen.add(state);
    }
    expect(new Set([...seen].map((state) => state.split(" ")[0])).size).to.equal(7);
  });

  it("ignores what is reported after its end, and leaves its successor alone", () => {
    const drafts = new Drafts();
    const ended = after(["run", "drop"], drafts);
    const [before, next] = [factsOf(ended), after([], drafts)];
    for (const change of ALL) CHANGES[change](ended);
    expect(factsOf(ended)).to.deep.equal(before);
    expect(drafts.all).to.have.ordered.members([next]);
  });

  it("is sent after its pause, or sooner if it waits for its job and something happens to that", () => {
    const due = [false, true].map((waitsForJob) => {
      const draft = after(["run", "finish", "send"]);
      draft.retry(10, waitsForJob);
      const before = [draft.isDue(9), draft.isDue(10)];
      Object.assign(draft.job, { changedAt: draft.job.changedAt + 1 });
      return [...before, draft.isDue(9)];
    });
    expect(due).to.deep.equal([
      [false, true, false],
      [false, true, true],
    ]);
  });

  it("ends if the chain refuses its release again and again", () => {
    const drafts = new Drafts();
    const draft = after(["hold", "run", "drop"], drafts);
    const retries = new Retries({ drafts, log: createLog("silent"), signal: new AbortController().signal } as never);
    const refusal = new ContractError("market", "ClaimExpired", {});
    for (let tries = 0; tries < 10 && draft.can("send"); tries++) {
      draft.send();
      retries.failed(draft.job, [draft], refusal);
    }
    expect(draft.stage).to.equal("ended");
  });
});
