import { appendFileSync, closeSync, mkdtempSync, openSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { DatabaseSync } from "node:sqlite";
import { LOCAL_CHAIN_ID } from "@conun/sdk";
import { expect } from "chai";
import { useFakeClock } from "../../../test/lib/fake-clock.ts";
import { SeatBooks } from "../../src/fleet/books.ts";
import { MAX_LOG_BYTES, rotateLog } from "../../src/installation/service/log-rotation.ts";
import { createLog } from "../../src/log.ts";
import { Pruner } from "../../src/services/pruner.ts";
import { beginChain } from "../../src/store/chain-mark.ts";
import { openDatabase } from "../../src/store/database.ts";
import { Journal } from "../../src/store/journal.ts";
import { Ledger } from "../../src/store/ledger.ts";
import { pruneJournal } from "../../src/store/prune.ts";
import { word } from "../lib/samples.ts";

const DAY = 86_400;
const NOW = 20_000 * DAY;

describe("what a worker prunes", () => {
  let folder: string;
  let database: DatabaseSync;
  const rows = (table) => database.prepare(`SELECT count(*) AS n FROM ${table}`).get().n;
  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), "conun-prune-"));
    database = await openDatabase(join(folder, "worker.db"));
  });
  afterEach(() => {
    database.close();
    rmSync(folder, { recursive: true });
  });

  it("old disputes and their gas, without changing any total", () => {
    const ledger = new Ledger(database);
    const game = { job: word(1), batch: 0n, slot: 0, turn: 0, position: 0n, state: "over", bond: 10n ** 20n };
    const ends = [
      { side: "challenger", ending: "step", won: true, amount: 3n * 10n ** 20n + 1n, reward: 7n },
      { side: "challenger", ending: "cancelled", won: undefined, amount: 10n ** 20n, reward: 0n },
      { side: "defender", ending: "timeout", won: false, amount: 0n, reward: 0n },
      { side: "challenger", ending: undefined, won: undefined, amount: 0n, reward: 0n },
    ];
    let id = 0;
    for (const age of [200, 100, 1]) {
      for (const end of ends) ledger.put({ ...game, ...end, id: word(++id) }, NOW - age * DAY);
      ledger.spent(word(id), "pick", 10n ** 20n + 1n, NOW - age * DAY);
    }
    const totals = () => [ledger.balance("challenger"), ledger.balance("defender"), ledger.gas(), ledger.running()];
    const before = totals();
    for (const [now, left] of [
      [NOW - 50 * DAY, [9, 2]],
      [NOW, [6, 1]],
      [NOW, [6, 1]],
    ]) {
      pruneJournal(database, () => false, now);
      expect(totals()).to.deep.equal(before);
      expect([rows("game"), rows("cost")]).to.deep.equal(left);
    }
  });

  it("shares of jobs that are over, but not of open or committed ones", () => {
    const seats = new SeatBooks(database);
    const [open, committed, over] = [word(1), word(2), word(3)];
    for (const job of [open, committed, over]) {
      seats.share(job, 0n, [{ job, batch: 0n, seat: "s", steps: 1n, unchecked: true, checked: 0n, pay: 1n }]);
    }
    new Journal(database).commit({
      ...{ assignment: word(4), job: committed, batch: 0n, slot: 0, turn: 0, allotment: 1, commitment: word(5) },
      ...{ resultRoot: word(6), totalSteps: 1n, salt: word(7), bundle: "b", stored: false, createdAt: 0 },
    });
    pruneJournal(database, (job) => job === open, NOW);
    expect([open, committed, over].map((job) => seats.sharesOf(job, 0n).length)).to.deep.equal([1, 1, 0]);
  });

  it("long-gone phones that earned nothing, and days that no report reaches", () => {
    const seats = new SeatBooks(database);
    const phone = { name: "", groupName: "", isPhone: true, joinedAt: 0, tasks: 0, agreed: 0, earned: 0n, credit: 0n };
    const changes = { gone: {}, recent: { seenAt: NOW * 1000 }, paid: { earned: 1n }, liar: { outAt: 1 }, owed: {} };
    for (const [seat, change] of Object.entries(changes))
      seats.put({ ...phone, seenAt: (NOW - 91 * DAY) * 1000, ...change, seat });
    seats.share(word(1), 0n, [
      { job: word(1), batch: 0n, seat: "owed", steps: 1n, unchecked: true, checked: 0n, pay: 1n },
    ]);
    for (const day of ["2014-01-01", "2015-01-01"])
      seats.add({ seat: "s", name: "", tasks: 1, seconds: 1, earned: 1n }, day);
    pruneJournal(database, () => true, NOW);
    expect(seats.seats().map(({ seat }) => seat)).to.deep.equal(["recent", "paid", "liar", "owed"]);
    expect(seats.days("").map(({ day }) => day)).to.deep.equal(["2015-01-01"]);
  });

  it("all but the last five journals of local networks that are gone", async () => {
    appendFileSync(join(folder, "worker.db.v1.backup"), "");
    for (let run = 1; run <= 8; run++) {
      await beginChain(database, join(folder, "worker.db"), {
        chainId: LOCAL_CHAIN_ID,
        genesis: `0x${`${run}`.repeat(64)}`,
      });
    }
    const copies = readdirSync(folder).filter((name) => name.endsWith(".backup"));
    expect(copies).to.have.length(6).and.include.members(["worker.db.v1.backup", "worker.db.77777777.backup"]);
  });

  describe("while it runs", () => {
    const clock = useFakeClock();

    it("the journal, from an hour after the start", async () => {
      new Ledger(database).spent(word(1), "pick", 1n, 0);
      const pruner = new Pruner({ database, log: createLog("silent"), market: { job: () => undefined } });
      pruner.round();
      expect(rows("cost")).to.equal(1);
      await clock.advance(3_600_001);
      pruner.round();
      expect(rows("cost")).to.equal(0);
    });

    it("a log that is held open", async () => {
      const log = join(folder, "log");
      const writer = openSync(log, "a");
      using _rotation = rotateLog(log);
      appendFileSync(writer, Buffer.alloc(MAX_LOG_BYTES + 1));
      await clock.advance(60_000);
      appendFileSync(writer, "next");
      await clock.advance(60_000);
      closeSync(writer);
      expect([readFileSync(log, "utf8"), statSync(`${log}.1`).size]).to.deep.equal(["next", MAX_LOG_BYTES + 1]);
    });
  });
});
