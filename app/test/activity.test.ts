import type { Happening } from "@conun/sdk/history";
import { expect } from "chai";
import { csv } from "../src/core/csv.ts";
import { filterOf } from "../src/core/events/filter.ts";
import { grouped } from "../src/core/events/group.ts";
import { withNewest } from "../src/core/events/merge.ts";
import { plainSentence, rowOf } from "../src/core/events/rows.ts";
import { decimal } from "../src/core/format.ts";
import { events as words } from "../src/text/events.ts";

const OWNER = "0xabababababababababababababababababababab";
const JOB = `0x${"12".repeat(32)}`;

/** An event of the market in a transaction of its own, unless another one is named. */
const event = (
  name: string,
  block: number,
  values: object = {},
  transaction = `0x${block}`,
  logIndex = 0,
): Happening => ({
  contract: "market",
  address: `0x${"11".repeat(20)}`,
  name,
  values: { jobId: JOB, batch: "0", owner: OWNER, ...values },
  block,
  time: block,
  transaction,
  logIndex,
});

describe("tables for spreadsheets", () => {
  it("text that looks like a formula stays text", () => {
    const cells = ["=1+1", "+82 10", "-x", "@cmd", "\t=1", "＝1+1", -1.5, "a,b", 'say "hi"', undefined];
    expect(csv([cells])).to.equal('\uFEFF\'=1+1,\'+82 10,\'-x,\'@cmd,"\'\t=1",\'＝1+1,-1.5,"a,b","say ""hi""",\r\n');
  });

  it("amounts keep all of their digits", () => {
    expect(decimal(1_234_500_000_000_000_000n)).to.equal("1.2345");
    expect(decimal(1n)).to.equal("0.000000000000000001");
    expect(decimal(0n)).to.equal("0");
    expect(decimal(1_005n * 10n ** 15n)).to.equal("1.005");
    expect([decimal(1_500_000n, 6), decimal(30n, 0)]).to.deep.equal(["1.5", "30"]);
    expect(decimal(100n * 10n ** 18n)).to.equal("100");
  });

  it("an event is a row with its sentence and amount", () => {
    const wording = { sentences: words as never, language: "en", deployment: {}, coin: "ETH" };
    const paid = event("AssignmentPaid", 60, { earned: "1500000000000000000" });
    expect(plainSentence(paid, wording)).to.equal(`${OWNER} earned 1.5 CON for batch 0 of job 0x1212…1212.`);
    const row = rowOf(paid, wording);
    expect(row.slice(0, 1)).to.deep.equal(["1970-01-01 00:01:00"]);
    expect(row.slice(2)).to.deep.equal([1.5, JOB, "0x60", 60, "market", "AssignmentPaid"]);
  });
});

describe("what is told together", () => {
  const canJoin = (): boolean => true;

  it("a transaction is one entry, told by what matters most", () => {
    const all = ["Transfer", "BatchSettled", "AssignmentPaid"].map((name, at) => event(name, 5, {}, "0x5", 2 - at));
    const entries = grouped(all, canJoin);
    expect(entries.map(({ told, events }) => [told.map(({ name }) => name), events.length])).to.deep.equal([
      [["AssignmentPaid"], 3],
    ]);
  });

  it("the same again, soon after, joins it; of another owner, or much later, it does not", () => {
    const paid = [5000, 4990, 4980].map((block) => event("AssignmentPaid", block));
    const other = event("AssignmentPaid", 4985, { owner: `0x${"cd".repeat(20)}` });
    const old = event("AssignmentPaid", 100);
    const entries = grouped([paid[0], paid[1], other, paid[2], old] as Happening[], canJoin);
    expect(entries.map(({ told }) => told.length)).to.deep.equal([3, 1, 1]);
  });

  it("newer events that join an entry leave it what it was", () => {
    const before = grouped([event("AssignmentPaid", 10)], canJoin);
    const after = grouped([event("AssignmentPaid", 12), event("AssignmentPaid", 10)], canJoin);
    expect(after.map(({ key }) => key)).to.deep.equal(before.map(({ key }) => key));
  });
});

describe("a list that follows the chain", () => {
  const list = (...blocks: number[]): Happening[] => blocks.map((block) => event("AssignmentPaid", block));

  it("new events come on top, and older ones stay", () => {
    const joined = withNewest(list(5, 4, 3, 2, 1), list(7, 6, 5));
    expect(joined.map(({ block }) => block)).to.deep.equal([7, 6, 5, 4, 3, 2, 1]);
  });

  it("is the same list where nothing is new", () => {
    const known = list(5, 4, 3, 2);
    expect(withNewest(known, list(5, 4))).to.equal(known);
  });

  it("forgets what was undone, and begins anew after a gap", () => {
    expect(withNewest(list(5, 4, 3), list(6, 3)).map(({ block }) => block)).to.deep.equal([6, 3]);
    expect(withNewest(list(5, 4, 3), list(9, 8)).map(({ block }) => block)).to.deep.equal([9, 8]);
  });
});

describe("filters", () => {
  it("nonsense in an address asks for nothing", () => {
    const filter = filterOf(new URLSearchParams("kind=evil&about=me&from=soon&until=2026-99-99"));
    expect(Object.values(filter).filter((value) => value !== undefined)).to.deep.equal([]);
  });

  it("days are whole", () => {
    const { from = 0, until = 0 } = filterOf(new URLSearchParams("from=2026-05-05&until=2026-05-05"));
    expect(until - from).to.equal(86_400);
  });
});
