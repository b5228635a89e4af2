import { expect } from "chai";
import { OpenCommitments } from "../../src/services/duties/open-commitments.ts";
import { obstaclesIn } from "../../src/services/status/obstacles.ts";
import type { Commitment } from "../../src/store/journal.ts";
import type { BatchView, JobView } from "../../src/strategy/view.ts";
import { account, assignmentOf, batchOf, commitmentOf, jobOf, SELF, word } from "../lib/samples.ts";
import { statusOf } from "../lib/status.ts";

/** What a worker with this journal takes for its own in a job; all its entries are about one assignment. */
function lookAt(entries: readonly Commitment[], jobs: readonly JobView[], lines: object[] = [], confirms = () => true) {
  const left = new Set(entries);
  const journal = {
    all: () => [...left],
    bundles: () => new Set(),
    forget: () => left.clear(),
  };
  const commitments = new OpenCommitments({
    ...{
      journal,
      market: { jobs, job: () => jobs[0], isDeep: () => true },
      stateCheck: { confirms },
      spares: { restore: () => undefined },
      results: { idOf: () => word(1) },
    },
    ...{ bundles: { remove: async () => {} }, log: { error: (facts: object) => void lines.push(facts) } },
  } as never);
  return { commitments, open: () => [...commitments.byJob()].flatMap(([, open]) => open) };
}

describe("a commitment that this worker did not make", () => {
  const own = { operator: SELF.operator, owner: SELF.owner, allotmentId: SELF.allotmentId };
  const jobWith = (batch: BatchView, isMine: boolean): JobView => ({
    ...jobOf({}, [batch]),
    mine: new Map(isMine ? [[batch.batch, 0]] : []),
  });
  const entry = {
    ...commitmentOf(1, 2),
    ...{ job: word(7), batch: 0n, slot: 0, allotment: SELF.allotmentId, hint: "cid http://here", stored: true },
    createdAt: Math.floor(Date.now() / 1000),
  };

  it("is told once, with another machine as its cause, and by why for as long as it is open", () => {
    const lines: { code: string; hint: string }[] = [];
    const jobs = [jobWith(batchOf([assignmentOf({ ...own, status: "committed" })]), true)];
    const { commitments, open } = lookAt([], jobs, lines);
    for (let i = 0; i < 2; i++) expect(open()).to.deep.equal([]);
    expect(lines).to.have.length(1);
    expect(lines[0]).to.include({ code: "OPENING_MISSING" });
    expect(lines[0]?.hint).to.match(/another machine uses this operator key/i);
    const [found] = obstaclesIn(statusOf({ unopened: commitments.unopened }), 0n);
    expect(found?.what).to.match(/^1 result .* cannot be revealed/);
    expect(found?.todo).to.match(/another machine/i);
    jobs.length = 0;
    open();
    expect(obstaclesIn(statusOf({ unopened: commitments.unopened }), 0n)).to.deep.equal([]);
  });

  it("is not opened with what was made for the same attempt here", () => {
    const lines: object[] = [];
    const committed = assignmentOf({ ...own, status: "committed", commitment: word(3) });
    expect(lookAt([entry], [jobWith(batchOf([committed]), true)], lines).open()).to.deep.equal([]);
    expect(lines).to.have.length(1);
    const revealed = { ...committed, status: "revealed" } as const;
    const [found] = lookAt([entry], [jobWith(batchOf([revealed]), true)]).open();
    expect(found).to.include({ mine: revealed, entry: undefined });
  });

  it("leaves nothing to do where another worker was faster, and is forgotten", async () => {
    const other = { owner: account(0x77), operator: account(0x78), hint: "cid http://elsewhere" };
    for (const status of ["committed", "paid"] as const) {
      const settled = status === "paid" ? "settled" : "open";
      const job = jobWith(batchOf([assignmentOf({ ...other, status })], { status: settled }), false);
      const { commitments, open } = lookAt([entry], [job]);
      expect(open(), status).to.deep.equal([]);
      expect(commitments.owes(job), status).to.equal(false);
      const unconfirmed = lookAt([entry], [job], [], () => false).commitments;
      expect(await unconfirmed.forgetEnded(), "not before the market says so too").to.deep.equal([]);
      expect(await commitments.forgetEnded(), status).to.deep.equal([entry]);
    }
  });

  it("is told from an own one, whose outputs are owed after it was paid", async () => {
    const paid = assignmentOf({ ...own, status: "paid", commitment: entry.commitment, hint: "cid http://gone" });
    const job = jobWith(batchOf([paid], { status: "settled" }), false);
    const { commitments, open } = lookAt([entry], [job]);
    expect(open()).to.have.length(1);
    expect(await commitments.forgetEnded()).to.deep.equal([]);
  });
});
