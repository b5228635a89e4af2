import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { LOCAL_CHAIN_ID } from "@conun/sdk";
import { expect } from "chai";
import * as fc from "fast-check";
import { WorkerError } from "../../src/errors.ts";
import { beginChain } from "../../src/store/chain-mark.ts";
import { openDatabase, SCHEMA_VERSION } from "../../src/store/database.ts";
import { Journal } from "../../src/store/journal.ts";
import { isLocked, lockHolder, lockOperator } from "../../src/store/lock.ts";
import { MIGRATIONS } from "../../src/store/migrations.ts";
import { inEachPlace } from "../lib/journal-place.ts";
import { account, commitmentOf, word } from "../lib/samples.ts";

describe("journal", () => {
  let folder: string;
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "conun-journal-"));
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));
  const path = () => join(folder, "worker.db");

  it("has what it writes on the disk itself, on macOS too", async () => {
    const database = await openDatabase(path());
    const read = (name: string) => Object.values(database.prepare(`PRAGMA ${name}`).get() ?? {})[0];
    expect(["synchronous", "fullfsync", "checkpoint_fullfsync"].map(read)).to.deep.equal([2, 1, 1]);
    database.close();
  });

  it("refuses a newer schema, and migrates an older one after a backup", async () => {
    (await openDatabase(path())).close();
    const newer = [...MIGRATIONS, "CREATE TABLE later (x TEXT) STRICT"];
    const database = await openDatabase(path(), newer);
    expect(database.prepare("SELECT count(*) AS n FROM later").get()?.n).to.equal(0);
    database.close();
    expect(existsSync(`${path()}.v${SCHEMA_VERSION}.backup`)).to.equal(true);
    const old = new DatabaseSync(`${path()}.v${SCHEMA_VERSION}.backup`, { readOnly: true });
    expect(old.prepare("PRAGMA user_version").get()?.user_version).to.equal(SCHEMA_VERSION);
    old.close();
    await rejects(openDatabase(path()), "JOURNAL_NEWER");
  });

  it("knows of outputs that an older worker has stored", async () => {
    const database = await openDatabase(path(), MIGRATIONS.slice(0, 2));
    const row = "INSERT INTO commitment VALUES (?, 'job', '0', 0, 0, 1, 'c', 'r', '1', 's', 'b', ?, 1)";
    database.prepare(row).run(word(1), "cid http://x");
    database.prepare(row).run(word(2), null);
    database.close();
    const journal = new Journal(await openDatabase(path()));
    expect([journal.find(word(1))?.stored, journal.find(word(2))?.stored]).to.deep.equal([true, false]);
  });

  it("leaves an older database as it was when a migration fails", async () => {
    (await openDatabase(path())).close();
    const broken = [...MIGRATIONS, "CREATE TABLE half (x TEXT) STRICT; CREATE NONSENSE"];
    await rejects(openDatabase(path(), broken), "JOURNAL_DAMAGED");
    const database = await openDatabase(path());
    expect(database.prepare("SELECT count(*) AS n FROM sqlite_master WHERE name = 'half'").get()?.n).to.equal(0);
    database.close();
  });

  it("is begun anew for a new local network, and kept for any other chain", async () => {
    const database = await openDatabase(path());
    const journal = new Journal(database);
    const local = { chainId: LOCAL_CHAIN_ID, genesis: word(1) };
    expect(await beginChain(database, path(), local)).to.equal(undefined);
    journal.commit(commitmentOf(1, 2));
    expect(await beginChain(database, path(), local)).to.equal(undefined);
    expect(journal.all().length).to.equal(1);

    const aside = await beginChain(database, path(), { ...local, genesis: word(2) });
    expect(journal.all()).to.deep.equal([]);
    const old = await openDatabase(aside as string);
    expect(new Journal(old).all().length).to.equal(1);
    old.close();

    await beginChain(database, path(), { chainId: 1, genesis: word(3) });
    journal.commit(commitmentOf(1, 2));
    await rejects(beginChain(database, path(), local), "JOURNAL_OF_OTHER_CHAIN");
    expect(journal.all().length).to.equal(1);
    database.close();
  });

  it("says so when the file is no database", async () => {
    writeFileSync(path(), "certainly not a database, but long enough to be looked at".repeat(20));
    await rejects(openDatabase(path()), "JOURNAL_DAMAGED");
  });
});

describe("what a journal holds", function () {
  this.timeout(30_000);
  inEachPlace((place) => {
    it("gives back what was stored, to the bit", async () => {
      const first = await place().open();
      const before = new Journal(first.database);
      before.commit(commitmentOf(1, 2));
      await first.close();
      const second = await place().open();
      const journal = new Journal(second.database);
      journal.placed(word(1), "cid http://x");
      expect(journal.find(word(1))).to.deep.equal({ ...commitmentOf(1, 2), hint: "cid http://x" });
      journal.published(word(1), "cid http://y");
      expect(journal.find(word(1))).to.deep.equal({ ...commitmentOf(1, 2), hint: "cid http://y", stored: true });
      expect(journal.newest(word(1), 2n ** 60n)?.assignment).to.equal(word(1));
      expect(journal.newest(word(1), 0n)).to.equal(undefined);
      expect(journal.bundles()).to.deep.equal(new Set(["bundle"]));
      journal.forget([word(1)]);
      expect(journal.all()).to.deep.equal([]);
      await second.close();
    });

    it("refuses a second, different commitment for an assignment, for ever and for all of a group", async () => {
      const { database, close } = await place().open();
      const journal = new Journal(database);
      await fc.assert(
        fc.property(fc.array(fc.tuple(fc.nat(5), fc.integer({ min: 1, max: 3 })), { maxLength: 8 }), (pairs) => {
          const before = new Map(journal.all().map((one) => [one.assignment, one.commitment]));
          const group = pairs.map(([assignment, value]) => commitmentOf(assignment, value));
          const wanted = new Map(before);
          const clash = group.some(({ assignment, commitment }) => {
            const known = wanted.get(assignment);
            wanted.set(assignment, known ?? commitment);
            return known !== undefined && known !== commitment;
          });
          if (clash) {
            expect(() => journal.commit(...group))
              .to.throw(WorkerError)
              .with.property("code", "SECOND_COMMITMENT");
          } else journal.commit(...group);
          const after = new Map(journal.all().map((one) => [one.assignment, one.commitment]));
          expect(after).to.deep.equal(clash ? before : wanted);
        }),
      );
      await close();
    });

    it("holds what was said to be stored after a kill -9", async () => {
      const { store, folder } = place();
      const dataDir = folder();
      const script = join(dataDir, "store.mjs");
      const source = (file: string) => JSON.stringify(new URL(`../../src/${file}`, import.meta.url).href);
      writeFileSync(
        script,
        `import { parseConfig } from ${source("config/load.ts")}; import { createLog } from ${source("log.ts")};
       import { openKeeper } from ${source("store/open-keeper.ts")}; import { Journal } from ${source("store/journal.ts")};
       const [path, operator, store, entry] = JSON.parse(process.argv[2]);
       const keeper = await openKeeper({ path, operator, config: parseConfig({ store }), log: createLog("silent") });
       const journal = new Journal(await keeper.open(AbortSignal.timeout(30_000)));
       for (let i = 0; ; i++) {
         const id = "0x" + i.toString(16).padStart(64, "0");
         journal.commit({ ...entry, batch: 0n, totalSteps: 0n, assignment: id, hint: undefined });
         await keeper.confirmed();
         process.stdout.write(i + "\\n");
       }`,
      );
      const { batch: _batch, totalSteps: _steps, hint: _hint, ...plain } = commitmentOf(0, 1);
      const given = [join(dataDir, "worker.db"), place().operator, store, plain];
      const child = spawn(process.execPath, ["--conditions=conun-source", script, JSON.stringify(given)]);
      let printed = "";
      child.stdout.on("data", (text) => {
        printed += text;
      });
      while (printed.split("\n").length < 20) await once(child.stdout, "data");
      child.kill("SIGKILL");
      await once(child, "exit");
      const said = printed.split("\n").length - 1;
      const { database, close } = await place().open();
      expect(new Journal(database).all().length).to.be.at.least(said);
      await close();
    });
  });
});

describe("lock of an operator key", () => {
  let folder: string;
  let child: ChildProcess | undefined;
  before(() => {
    folder = mkdtempSync(join(tmpdir(), "conun-lock-"));
  });
  after(() => {
    child?.kill("SIGKILL");
    rmSync(folder, { recursive: true, force: true });
  });

  it("is held by one at a time, per key", () => {
    const lock = lockOperator(folder, account(1));
    expect(() => lockOperator(folder, account(1)))
      .to.throw(WorkerError, String(process.pid))
      .with.property("code", "WORKER_LOCKED");
    expect(isLocked(folder, account(1))).to.equal(true);
    lockOperator(folder, account(2)).release();
    lock.release();
    expect(isLocked(folder, account(1))).to.equal(false);
    const next = lockOperator(folder, account(1));
    expect(next.wasLeft).to.equal(false);
    next.release();
  });

  it("is free again the moment its process is killed", async () => {
    const module = JSON.stringify(new URL("../../src/store/lock.ts", import.meta.url).href);
    const code = `const { lockOperator } = await import(${module}); lockOperator(${JSON.stringify(folder)}, "${account(3)}"); process.stdout.write("held"); setInterval(() => {}, 1000);`;
    child = spawn(process.execPath, ["--conditions=conun-source", "--input-type=module", "-e", code], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    if (child.stdout !== null) await once(child.stdout, "data");
    expect(() => lockOperator(folder, account(3))).to.throw(WorkerError);
    expect(lockHolder(folder, account(3))).to.equal(child.pid);
    child.kill("SIGKILL");
    await once(child, "exit");
    const next = lockOperator(folder, account(3));
    expect(next.wasLeft, "whoever comes next is told").to.equal(true);
    next.release();
  });
});

async function rejects(promise: Promise<unknown>, code: string): Promise<void> {
  const error = await promise.then(
    () => undefined,
    (reason: unknown) => reason,
  );
  expect(error).to.be.instanceOf(WorkerError).with.property("code", code);
}
