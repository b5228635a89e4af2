import { deepEqual, equal } from "node:assert/strict";
import type { ConunError } from "../../src/index.ts";
import { audited, type PurseHead } from "../../src/pay/purse/book.ts";
import { type Books, roomOf, whyUnpaid } from "../../src/pay/till/rule.ts";

const DAY = 86_400;
const THEN = 1_800_000_000;
const seen = { covered: 120n, safeCovered: 100n, paid: 60n, safePaid: 55n, endsAt: 0, at: THEN };
const totalOf = (total: bigint) => ({ total, payment: "0x", signature: "0x" }) as const;
const books: Books = { shown: 50n, best: totalOf(110n), seen, stopped: false };

const verdict = (net: bigint, changes: Partial<Books> = {}, now = THEN): string =>
  (whyUnpaid({ ...books, ...changes }, net, now) as ConunError | undefined)?.code ?? "paid";

describe("a till says paid", () => {
  it("within the hub's total and the cover at a safe depth", () => {
    deepEqual([verdict(50n), verdict(51n)], ["paid", "PAY_COVER_SHORT"]);
    deepEqual(
      [10n, 11n].map((net) => verdict(net, { best: totalOf(60n) })),
      ["paid", "PAY_GUARANTEE_INVALID"],
    );
    equal(roomOf({ ...books, best: totalOf(60n) }, THEN), 40n);
  });

  it("for 30 days after a look at the chain, unless its clock went back", () => {
    const times = [THEN + 30 * DAY, THEN + 30 * DAY + 1, THEN - 2 * DAY];
    deepEqual(
      times.map((now) => verdict(10n, {}, now)),
      ["paid", "PAY_TILL_STALE", "PAY_TILL_STALE"],
    );
  });

  it("after a notice or its consent to close only for what has arrived", () => {
    for (const ending of [{ seen: { ...seen, endsAt: THEN + 90 * DAY } }, { last: 110n }]) {
      deepEqual([verdict(5n, ending), verdict(6n, ending)], ["paid", "PAY_CLOSED"]);
    }
  });
});

describe("a purse finds its hub out", () => {
  it("where it charges more than is guaranteed or open, or for a payment that it denies", () => {
    const head = { spent: 10n, open: [{ id: "0x01", amount: 5n, lapses: 0 }] } as unknown as PurseHead;
    const found = [audited(head, 15n, []), audited(head, 16n, []), audited(head, 15n, ["0x01"])];
    deepEqual(
      found.map(({ overcharged }) => overcharged),
      [undefined, 1n, 5n],
    );
  });
});
