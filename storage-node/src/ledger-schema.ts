// The tables of a storage service's database. Every service has all of them, so that its folder can join a group later.
import { HOLD_TABLES } from "./files/hold-table.ts";
import { JOB_TABLES } from "./job-book.ts";
import { RECEIPT_TABLES } from "./receipt-book.ts";

/** Tables of the inventory; empty outside of a group. */
const INVENTORY_TABLES = `
  CREATE TABLE changes (id TEXT PRIMARY KEY) WITHOUT ROWID;
  CREATE TABLE inventory (shard INTEGER NOT NULL, id TEXT NOT NULL, mark INTEGER NOT NULL, copies INTEGER NOT NULL,
    since INTEGER NOT NULL, due INTEGER, PRIMARY KEY (shard, id)) WITHOUT ROWID;
  CREATE INDEX inventory_due ON inventory (due) WHERE due IS NOT NULL;
`;

/**
 * A sponsor is a job or a payout list on the chain, and `refs` is the content that it names. Amounts are in CON, and times in
 * milliseconds. Both tables are empty outside of a group that reads the chain.
 *
 * - `sponsors.read_at`: when to read its manifest next; null once that is done.
 * - `sponsors.release`: its owner's signed request. `sequence` orders these for the other members.
 * - `refs.part`: `iCHUNK` for inputs, `oBATCH` for outputs, `hold` for files, and "" for the rest.
 * - `refs.bytes`: null until the content is here. `refs.cost`: the escrow that reserves it; null if none does.
 * - `refs.state`: `needed`, `released`, or `done` once the release has been carried out.
 * - `legacy_pins`: what a release without allowances promised to keep, and until when, in seconds.
 */
export const FUNDING_TABLES = `
  CREATE TABLE sponsors (id TEXT PRIMARY KEY, kind TEXT NOT NULL, contract TEXT NOT NULL, owner TEXT NOT NULL, manifest TEXT,
    block INTEGER NOT NULL, escrow REAL NOT NULL DEFAULT 0, paid REAL NOT NULL DEFAULT 0, ended INTEGER,
    read_at INTEGER DEFAULT 0, reads INTEGER NOT NULL DEFAULT 0, release TEXT, sequence INTEGER) WITHOUT ROWID;
  CREATE INDEX sponsors_ended ON sponsors (ended);
  CREATE INDEX sponsors_unread ON sponsors (read_at) WHERE read_at IS NOT NULL;
  CREATE INDEX sponsors_sequence ON sponsors (sequence);
  CREATE TABLE refs (sponsor TEXT NOT NULL, part TEXT NOT NULL, cid TEXT NOT NULL, root TEXT, bytes INTEGER, cost REAL,
    state TEXT NOT NULL DEFAULT 'needed', UNIQUE (sponsor, part, cid));
  CREATE INDEX refs_cid ON refs (cid);
  CREATE INDEX refs_reserved ON refs (cid, bytes) WHERE cost IS NOT NULL;
  CREATE INDEX refs_released ON refs (cid) WHERE state = 'released';
  CREATE TABLE cursors (source TEXT PRIMARY KEY, position INTEGER NOT NULL) WITHOUT ROWID;
  CREATE TABLE legacy_pins (cid TEXT PRIMARY KEY, until INTEGER) WITHOUT ROWID;
  INSERT INTO legacy_pins SELECT cid, until FROM pins;
  ALTER TABLE blocks ADD COLUMN client TEXT NOT NULL DEFAULT '';
`;

/** What each version of the database added; their number is in SQLite's user_version. */
export const SCHEMA: readonly string[] = [
  `
  CREATE TABLE entries (key TEXT PRIMARY KEY, value BLOB NOT NULL) WITHOUT ROWID;
  CREATE TABLE blocks (hash TEXT PRIMARY KEY, size INTEGER NOT NULL, added INTEGER NOT NULL) WITHOUT ROWID;
  CREATE TABLE pins (cid TEXT PRIMARY KEY, size INTEGER NOT NULL, until INTEGER) WITHOUT ROWID;
  CREATE TABLE pinned (cid TEXT NOT NULL, hash TEXT NOT NULL, PRIMARY KEY (cid, hash)) WITHOUT ROWID;
  CREATE INDEX pinned_hash ON pinned (hash);
`,
  JOB_TABLES,
  RECEIPT_TABLES,
  `
  CREATE INDEX pins_until ON pins (until) WHERE until IS NOT NULL;
  CREATE INDEX blocks_added ON blocks (added);
  ${INVENTORY_TABLES}`,
  "CREATE TABLE surcharges (cid TEXT PRIMARY KEY, bytes INTEGER NOT NULL) WITHOUT ROWID;",
  HOLD_TABLES,
  FUNDING_TABLES,
];
