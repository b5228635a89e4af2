import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { expect } from "chai";
import { returnJournal } from "../../src/installation/update/journal.ts";
import { openDatabase } from "../../src/store/database.ts";

const FIRST = "CREATE TABLE promise (id TEXT PRIMARY KEY, salt TEXT NOT NULL) STRICT";

describe("a journal that goes back to an older worker", () => {
  let folder: string;
  let path: string;
  const insert = (database: DatabaseSync, id: string) =>
    database.exec(`INSERT INTO promise (id, salt) VALUES ('${id}', 'salt of ${id}')`);

  beforeEach(async () => {
    folder = mkdtempSync(join(tmpdir(), "conun-journal-"));
    path = join(folder, "worker.db");
    const database = await openDatabase(path, [FIRST]);
    insert(database, "old");
    database.close();
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  it("keeps what the newer one promised meanwhile", async () => {
    const newer = await openDatabase(path, [FIRST, "ALTER TABLE promise ADD COLUMN more TEXT; CREATE TABLE extra (a)"]);
    insert(newer, "new");
    newer.exec("DELETE FROM promise WHERE id = 'old'");
    newer.close();
    returnJournal(path, 1);
    const older = await openDatabase(path, [FIRST]);
    expect({ ...older.prepare("SELECT * FROM promise").get() }).to.deep.equal({ id: "new", salt: "salt of new" });
    older.close();
    expect(existsSync(`${path}.v2.newer`)).to.equal(true);
  });

  it("stays as it is if something would be lost, and if it is old enough", async () => {
    returnJournal(path, 1);
    expect(existsSync(`${path}.v1.newer`)).to.equal(false);
    const newer = await openDatabase(path, [FIRST, "ALTER TABLE promise DROP COLUMN salt"]);
    newer.close();
    expect(() => returnJournal(path, 1)).to.throw(/cannot be downgraded without losing data/);
    expect(Number(new DatabaseSync(path).prepare("PRAGMA user_version").get()?.user_version)).to.equal(2);
    expect(existsSync(`${path}.returned`)).to.equal(false);
  });
});
