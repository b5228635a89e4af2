import { randomUUID } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { hostname, tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "chai";
import type { Wire } from "../../../test/lib/proxy.ts";
import { parseConfig } from "../../src/config/load.ts";
import { SeatBooks } from "../../src/fleet/books.ts";
import { untilItWorks } from "../../src/installation/service/proof.ts";
import type { Service } from "../../src/installation/service/service.ts";
import { createLog } from "../../src/log.ts";
import { openDatabase } from "../../src/store/database.ts";
import { Journal } from "../../src/store/journal.ts";
import type { Keeper } from "../../src/store/keeper.ts";
import { MIGRATIONS } from "../../src/store/migrations.ts";
import { Notes } from "../../src/store/notes.ts";
import { openKeeper } from "../../src/store/open-keeper.ts";
import { readMembership } from "../../src/store/shared/membership.ts";
import { openPostgres } from "../../src/store/shared/postgres.ts";
import { Shelf } from "../../src/store/shared/shelf.ts";
import { Tenure } from "../../src/store/shared/tenure.ts";
import { TAKEOVER_SECONDS } from "../lib/journal-place.ts";
import { testPostgres, wireToPostgres, withPostgres } from "../lib/postgres.ts";
import { account, commitmentOf } from "../lib/samples.ts";

const operator = (n: number) => account(0xbeef00 + n);

withPostgres("a journal that hubs share", () => {
  const folders: string[] = [];
  const open = new Set<Keeper>();
  let wire: Wire;
  let url: string;
  let number = 0;
  before(async () => {
    url = await testPostgres();
    wire = await wireToPostgres();
  });
  beforeEach(() => {
    number++;
  });
  afterEach(async () => {
    wire.mend();
    await Promise.all([...open].map(close));
    for (const folder of folders.splice(0)) rmSync(folder, { recursive: true, force: true });
  });
  after(() => wire?.stop());

  const newFolder = () => {
    const folder = mkdtempSync(join(tmpdir(), "conun-shared-"));
    folders.push(folder);
    return folder;
  };
  /** A hub with a folder; without an address it is alone. */
  async function hub(folder: string, postgres?: string): Promise<Keeper> {
    const config = parseConfig({ store: { postgres, takeover_seconds: TAKEOVER_SECONDS } });
    const path = join(folder, "worker.db");
    const keeper = await openKeeper({ path, operator: operator(number), config, log: createLog("silent") });
    open.add(keeper);
    return keeper;
  }
  async function close(keeper: Keeper): Promise<void> {
    if (open.delete(keeper)) await keeper.close();
  }
  const soon = () => AbortSignal.timeout(15_000);
  const codeOf = (work: Promise<unknown>) =>
    work.then(
      () => "none",
      (error: { code?: string }) => error.code,
    );

  it("a hub that has lost PostgreSQL confirms nothing more, though it comes back", async function () {
    this.timeout(30_000);
    const first = await hub(newFolder(), wire.url);
    const notes = new Notes(await first.open(soon()));
    notes.set("known", 1);
    await first.confirmed();
    wire.cut();
    notes.set("late", 1);
    const late = codeOf(first.confirmed());
    const second = await hub(newFolder(), url);
    const taken = new Notes(await second.open(soon()));
    wire.mend();
    expect(await late).to.equal("HUB_REPLACED");
    expect(first.lost.aborted).to.equal(true);
    expect(await codeOf(first.confirmed())).to.equal("HUB_REPLACED");
    expect([taken.get("known")?.value, taken.get("late")]).to.deep.equal([1, undefined]);
  });

  it("a hub that ends lets the next one in at once; one that was killed is let in again at once", async () => {
    const folder = newFolder();
    const first = await hub(folder, url);
    await first.open(soon());
    const again = await hub(folder, url); // the first was not closed
    const began = performance.now();
    new Notes(await again.open(soon())).set("x", 2);
    await close(again);
    const other = await hub(newFolder(), url);
    expect(new Notes(await other.open(soon())).get("x")?.value).to.equal(2);
    expect(performance.now() - began).to.be.lessThan(TAKEOVER_SECONDS * 1000);
  });

  it("a journal from before seats were checked is brought up to date, and the next hub knows who is out", async () => {
    const old = await openDatabase(join(newFolder(), "worker.db"), MIGRATIONS.slice(0, 5));
    old.exec("INSERT INTO seat_share VALUES ('0x01', '0', 'a', '7')");
    expect(new SeatBooks(old).seats(), "commands read it before the hub has started").to.deep.equal([]);
    const postgres = openPostgres(url, 15_000);
    const shelf = new Shelf(postgres.ask, operator(number), TAKEOVER_SECONDS);
    await postgres.prepare(soon(), () => undefined);
    const epoch = (await shelf.take({ id: randomUUID(), name: "old", address: undefined })) as bigint;
    const tenure = new Tenure(shelf, epoch, TAKEOVER_SECONDS);
    await tenure.keep(old, randomUUID(), 0n);
    await tenure.end();
    await postgres.close();
    old.close();

    const first = await hub(newFolder(), url);
    const seat = {
      ...{ seat: "a", name: "pc", groupName: "vip", seenAt: 1, agreed: 2, credit: 3n, outAt: 4, outFor: "it" },
      ...{ isPhone: false, joinedAt: 1, tasks: 0, earned: 0n },
    };
    new SeatBooks(await first.open(soon())).put(seat);
    await first.confirmed();
    await close(first);
    const books = new SeatBooks(await (await hub(newFolder(), url)).open(soon()));
    expect([books.seats(), books.uncheckedIn("0x01", 0n)]).to.deep.equal([[seat], ["a"]]);
  });

  it("a hub that stands by says so: its service is in order, and an update of it too", async () => {
    const first = await hub(newFolder(), url);
    await first.open(soon());
    const folder = newFolder();
    const since = Date.now();
    const opening = (await hub(folder, url)).open(soon());
    const state = async () => ({ running: true, detail: "" });
    const service = { state, lastError: async () => undefined, log: "" } as unknown as Service;
    await untilItWorks(service, folder, { since, seconds: 10, steadySeconds: 1 });
    expect((await readMembership(folder)).standsBy).to.include({ active: hostname(), pid: process.pid });
    await close(first);
    await opening;
    expect((await readMembership(folder)).standsBy).to.equal(undefined);
  });

  it("takes the place of a hub's own copy that is damaged", async () => {
    const folder = newFolder();
    const first = await hub(folder, url);
    new Notes(await first.open(soon())).set("x", 3);
    await close(first);
    writeFileSync(join(folder, "worker.db"), "no database any more ".repeat(400));
    const again = await hub(folder, url);
    expect(new Notes(await again.open(soon())).get("x")?.value).to.equal(3);
  });

  it("has all tables: only changes of rows with a key are copied", async () => {
    const keeper = await hub(newFolder());
    const sql = `SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite_%'
      AND NOT EXISTS (SELECT 1 FROM pragma_table_info(sqlite_schema.name) WHERE pk > 0)`;
    expect((await keeper.open(soon())).prepare(sql).all()).to.deep.equal([]);
  });

  it("does not grow without end", async () => {
    const first = await hub(newFolder(), url);
    const notes = new Notes(await first.open(soon()));
    for (let n = 0; n < 12; n++) {
      notes.set("much", `${n}`.repeat(2 ** 20));
      await first.confirmed();
    }
    const postgres = openPostgres(url, 5_000);
    const sql = "SELECT count(*)::int AS rows FROM conun_journal WHERE operator = $1";
    const [found] = await postgres.ask<{ rows: number }>(sql, [operator(number).toLowerCase()]);
    await postgres.close();
    expect(found?.rows).to.be.lessThan(12);
    await close(first);
    const next = await hub(newFolder(), url);
    expect(new Notes(await next.open(soon())).get<string>("much")?.value.slice(-2)).to.equal("11");
  });

  it("is neither left nor joined by mistake", async () => {
    const folder = newFolder();
    const shared = await hub(folder, url);
    await shared.open(soon());
    await close(shared);
    expect(await codeOf(hub(folder))).to.equal("JOURNAL_SHARED");

    const alone = newFolder();
    const own = await hub(alone);
    new Journal(await own.open(soon())).commit(commitmentOf(1, 2));
    await close(own);
    expect(await codeOf((await hub(alone, url)).open(soon()))).to.equal("JOURNAL_NOT_SHARED");
    const after = await hub(alone);
    expect(new Journal(await after.open(soon())).all().length, "what it promised is still there").to.equal(1);
  });

  it("says what PostgreSQL refuses, and never the password", async () => {
    const secret = "correct-horse";
    const wrong = Object.assign(new URL(url), { password: secret }).href;
    const error = await (await hub(newFolder(), wrong)).open(soon()).catch((thrown: unknown) => thrown);
    expect(error).to.have.property("code", "SHARED_STORE_REFUSED");
    expect(JSON.stringify([error, String(error), (error as Error).stack])).not.to.contain(secret);
    const missing = Object.assign(new URL(url), { pathname: "/nowhere" }).href;
    const other = await (await hub(newFolder(), missing)).open(soon()).catch((thrown: unknown) => thrown);
    expect(String(other)).to.contain('"nowhere" does not exist');
    const text = `postgres://conun:${secret}@[/x`;
    expect(() => parseConfig({ store: { postgres: text } }))
      .to.throw("store.postgres")
      .with.property("message")
      .not.contain(secret);
  });

  it("waits for a PostgreSQL that is not there yet", async () => {
    wire.cut();
    const opening = (await hub(newFolder(), wire.url)).open(soon());
    await sleep(300);
    wire.mend();
    await opening;
  });
});
