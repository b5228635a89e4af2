import { expect } from "chai";
import * as fc from "fast-check";
import { afterFailure, COLLECTING, decide, hasEnded } from "../src/requester/loop/states.ts";
import { progressOf } from "../src/requester/track/progress.ts";

const WINDOW = 30;
const STAYS = { stays: true, mayLeave: true, isOurs: true };
/** For each stage of a batch: its status, and the statuses of its attempts. */
const STAGES = {
  claimed: ["open", "claimed"],
  committed: ["open", "committed"],
  refuted: ["open", "refuted"],
  reclaimed: ["open", "refuted", "claimed"],
  revealed: ["revealed", "revealed"],
  settled: ["settled", "paid"],
};

function factsOf({ stages, backups = [], goal = STAYS, collected = {}, ...rest }) {
  const batches = stages.map((stage, at) => {
    const [status, ...attempts] = STAGES[stage];
    const assignments = attempts.map((own, turn) => ({ status: own, slot: 0, turn, deadline: Infinity }));
    return [BigInt(at), { batch: BigInt(at), count: 1, status, assignments }];
  });
  const spec = { taskCount: BigInt(stages.length), challengeWindow: WINDOW, postingDeadline: Infinity };
  const state = { spec, batches: new Map(batches), closed: false };
  return {
    goal,
    chain: { state, progress: progressOf(state, 0) },
    collected: {
      isComplete: true,
      isIdle: true,
      isComputedElsewhere: ({ batch }) => backups.includes(Number(batch)),
      isAccepted: ({ status }) => status === "settled",
      ...collected,
    },
    now: 0,
    ...rest,
  };
}

/** Takes all the steps that unchanged facts allow. */
function advance(given, from = COLLECTING) {
  const facts = factsOf(given);
  const actions = [];
  let state = from;
  for (let steps = 0; !hasEnded(state); steps++) {
    expect(steps, "steps without new facts").to.be.below(10);
    const next = decide(state, facts);
    if (next === undefined) break;
    state = next.to;
    if (next.action !== undefined) actions.push(next.action);
  }
  return { state, actions };
}

describe("the decisions of a run", () => {
  it("close a checked job, and release it or wait for finality", () => {
    const facts = { stages: ["revealed"], windowEnd: 99 };
    const leaving = advance({ ...facts, goal: { ...STAYS, stays: false } });
    expect(leaving.actions).to.deep.equal([
      "reportComplete",
      "poll",
      "close",
      "poll",
      "findWindowEnd",
      "reportRelease",
    ]);
    expect(leaving.state).to.deep.equal({ name: "released", windowEnd: 99 });
    expect(advance(facts).state.name).to.equal("finalising");
  });

  it("offer a refuted batch for one window, and wait for the worker that takes it", () => {
    const facts = { stages: ["refuted"], backups: [0] };
    const { state } = advance(facts);
    expect(advance({ ...facts, now: WINDOW - 1 }, state).actions).to.deep.equal([]);
    expect(advance({ ...facts, now: WINDOW }, state).actions).to.include("close");
    expect(advance({ ...facts, stages: ["reclaimed"] }, state).state.name).to.equal("revealing");
  });

  it("try again to close a job after a failure", () => {
    const actionsAt = (now) => advance({ stages: ["revealed"], now }, afterFailure(0)).actions;
    expect(actionsAt(1)).to.deep.equal([]);
    expect(actionsAt(30)).to.include("close");
  });

  it("abandon a dead claim once its backup, repost or long run has delivered", () => {
    const stages = ["settled", "committed"];
    const abandoned = { name: "abandoned", unfinished: 1 };
    expect(advance({ stages, backups: [1] }).state).to.deep.equal(abandoned);
    const long = { stages, collected: { segments: { state: { jobs: [0, 1] }, isRelayed: true } } };
    for (const facts of [long, { stages, backups: [1], collected: { hasReposts: true } }]) {
      expect(advance(facts).state.name).to.equal("finalising");
      expect(advance({ ...facts, collected: { ...facts.collected, isRead: true } }).state).to.deep.equal(abandoned);
    }
  });

  it("never leave a dispute, a check or a needed worker behind, in any order of events", async () => {
    const usually = fc.integer({ min: 0, max: 4 }).map((number) => number > 0);
    const goals = fc.record({ stays: fc.boolean(), mayLeave: usually, isOurs: usually });
    const moments = fc.record({
      stages: fc.array(fc.constantFrom(...Object.keys(STAGES)), { minLength: 2, maxLength: 2 }),
      backups: fc.subarray([0, 1]),
      collected: fc.record({ isComplete: usually, isIdle: usually, isRead: fc.boolean() }),
      isDisputing: fc.boolean(),
      windowEnd: fc.constantFrom(undefined, 99),
    });
    const ends = new Set();
    const holds = (goal, history) => {
      let state = COLLECTING;
      const all = [];
      for (const [at, moment] of history.entries()) {
        const step = advance({ ...moment, goal, now: 20 * at }, state);
        ({ state } = step);
        all.push(...step.actions.filter((action) => action !== "poll"));
        if (hasEnded(state) || step.actions.includes("close")) {
          expect([moment.isDisputing, moment.collected.isIdle, all[0]]).to.deep.equal([false, true, "reportComplete"]);
        }
        if (state.name === "abandoned") {
          const needed = moment.stages.filter(
            (stage, batch) => /claimed|committed/.test(stage) && !moment.backups.includes(batch),
          );
          expect([needed, moment.stages.includes("revealed")]).to.deep.equal([[], false]);
        }
        if (hasEnded(state)) break;
      }
      ends.add(state.name);
      expect(all).to.deep.equal([...new Set(all)]);
      if (!goal.isOurs || !goal.mayLeave) expect(all).to.not.include("close");
      if (goal.stays) expect(state.name).to.not.equal("released");
    };
    await fc.assert(fc.property(goals, fc.array(moments), holds), { numRuns: 1_000 });
    expect([...ends]).to.include.members(["abandoned", "released", "reopened", "revealing"]);
  });
});
