import { deepEqual } from "node:assert/strict";
import { mkdtempDisposableSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { DatabaseSync } from "node:sqlite";
import { JobResults } from "../../src/gateway/job-results.ts";
import { Records } from "../../src/gateway/records.ts";

/** What the first released gateway wrote. */
const RELEASED = `
  CREATE TABLE job (id TEXT PRIMARY KEY, block INTEGER NOT NULL, budget TEXT NOT NULL, ends INTEGER NOT NULL, due INTEGER NOT NULL) STRICT;
  CREATE TABLE settled (jobs INTEGER NOT NULL, spent TEXT NOT NULL) STRICT;
  CREATE TABLE answer (sale TEXT PRIMARY KEY, key TEXT, at INTEGER NOT NULL, bytes INTEGER NOT NULL, body TEXT NOT NULL) STRICT;
  CREATE INDEX answer_by_key ON answer (key);
  CREATE INDEX answer_by_age ON answer (at, bytes);
  INSERT INTO job VALUES ('0x01', 5, '70', 9, 0), ('0x02', 6, '80', 9, 4);
  INSERT INTO settled VALUES (3, '12');
  INSERT INTO answer VALUES ('sale', 'key', 1, 2, '{}');
  PRAGMA user_version = 1;`;

describe("a gateway's records", () => {
  it("keep all that a released version wrote, and share dishonest workers between jobs", async () => {
    using folder = mkdtempDisposableSync(join(tmpdir(), "conun-"));
    {
      using database = new DatabaseSync(join(folder.path, "gateway.sqlite"));
      database.exec(RELEASED);
    }
    const records = new Records(folder.path);
    await records.runs.update("0x01", () => ({ dishonest: ["0xaa"] }));
    deepEqual(await records.runs.read("0x02"), { dishonest: ["0xaa"] });
    deepEqual(
      records.jobs().map(({ id, budget, isChecked }) => [id, budget, isChecked]),
      [
        ["0x01", 70n, false],
        ["0x02", 80n, true],
      ],
    );
    deepEqual([records.settled(), records.answerOf(records.saleOf("key"))], [{ jobs: 3, spent: 12n }, "{}"]);
    records.close();
  });
});

describe("the results that a gateway sells", () => {
  it("are only those computed here, from a detected forgery until all checks are over", () => {
    const collected = new JobResults(2);
    const checks = () => collected.results.map((one) => one?.check);
    collected.see({ type: "result", result: { index: 0, check: "sampled" } });
    collected.see({ type: "wrong", results: [] });
    collected.see({ type: "result", result: { index: 1, check: "corrected" } });
    deepEqual(checks(), [undefined, "corrected"]);
    collected.see({ type: "complete" });
    deepEqual(checks(), ["sampled", "corrected"]);
  });
});
