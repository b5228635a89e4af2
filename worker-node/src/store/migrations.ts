/** Step `n` brings a database from version `n` to `n + 1`. Steps that were released never change. */
export const MIGRATIONS: readonly string[] = [
  `
  CREATE TABLE commitment (
    assignment  TEXT PRIMARY KEY,
    job         TEXT NOT NULL,
    batch       TEXT NOT NULL,
    slot        INTEGER NOT NULL,
    turn        INTEGER NOT NULL,
    allotment   INTEGER NOT NULL,
    commitment  TEXT NOT NULL,
    result_root TEXT NOT NULL,
    total_steps TEXT NOT NULL,
    salt        TEXT NOT NULL,
    bundle      TEXT NOT NULL,
    hint        TEXT,
    created_at  INTEGER NOT NULL
  ) STRICT;
  CREATE INDEX commitment_by_batch ON commitment (job, batch);

  CREATE TABLE tx (
    id       TEXT PRIMARY KEY,
    ref      TEXT UNIQUE,
    sender   TEXT NOT NULL,
    chain_id INTEGER NOT NULL,
    status   TEXT NOT NULL,
    nonce    INTEGER,
    record   TEXT NOT NULL
  ) STRICT;
  CREATE INDEX tx_open ON tx (sender, chain_id, status);

  CREATE TABLE note (
    key        TEXT PRIMARY KEY,
    value      TEXT NOT NULL,
    updated_at INTEGER NOT NULL
  ) STRICT;
  `,
  `
  CREATE TABLE verdict (
    assignment  TEXT PRIMARY KEY,
    job         TEXT NOT NULL,
    batch       TEXT NOT NULL,
    slot        INTEGER NOT NULL,
    turn        INTEGER NOT NULL,
    verdict     TEXT NOT NULL,
    wrong       TEXT NOT NULL,
    core_ms     INTEGER NOT NULL,
    detail      TEXT NOT NULL,
    created_at  INTEGER NOT NULL
  ) STRICT;
  CREATE INDEX verdict_by_job ON verdict (job);

  CREATE TABLE game (
    id          TEXT PRIMARY KEY,
    side        TEXT NOT NULL,
    job         TEXT NOT NULL,
    batch       TEXT NOT NULL,
    slot        INTEGER NOT NULL,
    turn        INTEGER NOT NULL,
    position    TEXT NOT NULL,
    state       TEXT NOT NULL,
    bond        TEXT NOT NULL,
    ending      TEXT,
    won         INTEGER,
    amount      TEXT NOT NULL,
    reward      TEXT NOT NULL,
    created_at  INTEGER NOT NULL,
    updated_at  INTEGER NOT NULL
  ) STRICT;

  CREATE TABLE cost (
    tx          TEXT PRIMARY KEY,
    kind        TEXT NOT NULL,
    wei         TEXT NOT NULL,
    created_at  INTEGER NOT NULL
  ) STRICT;
  `,
  `
  ALTER TABLE commitment ADD COLUMN stored INTEGER NOT NULL DEFAULT 0;
  UPDATE commitment SET stored = hint IS NOT NULL;
  `,
  `
  CREATE TABLE phone (
    id      TEXT PRIMARY KEY,
    name    TEXT NOT NULL,
    since   INTEGER NOT NULL,
    seen    INTEGER NOT NULL,
    tasks   INTEGER NOT NULL,
    earned  TEXT NOT NULL,
    credit  TEXT NOT NULL,
    dropped TEXT
  ) STRICT;

  CREATE TABLE phone_share (
    job     TEXT NOT NULL,
    batch   TEXT NOT NULL,
    phone   TEXT NOT NULL,
    steps   TEXT NOT NULL,
    checked TEXT NOT NULL,
    pay     TEXT NOT NULL,
    PRIMARY KEY (job, batch, phone)
  ) STRICT;
  `,
  `
  CREATE TABLE seat_day (
    seat    TEXT NOT NULL,
    name    TEXT NOT NULL,
    day     TEXT NOT NULL,
    tasks   INTEGER NOT NULL,
    seconds REAL NOT NULL,
    earned  TEXT NOT NULL,
    PRIMARY KEY (seat, day)
  ) STRICT;

  CREATE TABLE seat_share (
    job     TEXT NOT NULL,
    batch   TEXT NOT NULL,
    seat    TEXT NOT NULL,
    steps   TEXT NOT NULL,
    PRIMARY KEY (job, batch, seat)
  ) STRICT;
  `,
  `
  CREATE TABLE seat (
    seat       TEXT PRIMARY KEY,
    name       TEXT NOT NULL,
    group_name TEXT NOT NULL,
    seen_at    INTEGER NOT NULL,
    agreed     INTEGER NOT NULL,
    credit     TEXT NOT NULL,
    out_at     INTEGER,
    out_for    TEXT
  ) STRICT;

  ALTER TABLE seat_share ADD COLUMN unchecked INTEGER NOT NULL DEFAULT 1;
  `,
  `
  ALTER TABLE seat ADD COLUMN is_phone INTEGER NOT NULL DEFAULT 0;
  ALTER TABLE seat ADD COLUMN joined_at INTEGER NOT NULL DEFAULT 0;
  ALTER TABLE seat ADD COLUMN tasks INTEGER NOT NULL DEFAULT 0;
  ALTER TABLE seat ADD COLUMN earned TEXT NOT NULL DEFAULT '0';
  ALTER TABLE seat_share ADD COLUMN checked TEXT NOT NULL DEFAULT '0';
  ALTER TABLE seat_share ADD COLUMN pay TEXT NOT NULL DEFAULT '0';

  INSERT INTO seat (seat, name, group_name, seen_at, agreed, credit, out_at, out_for, is_phone, joined_at, tasks, earned)
    SELECT id, name, '', seen * 1000, 0, credit, iif(dropped IS NULL, NULL, seen * 1000), dropped, 1, since * 1000, tasks, earned
    FROM phone ORDER BY since, rowid;
  INSERT INTO seat_share (job, batch, seat, steps, unchecked, checked, pay)
    SELECT job, batch, phone, steps, checked <> steps, checked, pay FROM phone_share;
  DROP TABLE phone;
  DROP TABLE phone_share;
  `,
  `
  CREATE TABLE node_account (
    node          TEXT PRIMARY KEY,
    checks_passed INTEGER NOT NULL,
    tasks         INTEGER NOT NULL,
    held          TEXT NOT NULL,
    due           TEXT NOT NULL,
    paid          TEXT NOT NULL,
    seen_at       INTEGER NOT NULL,
    earns_since   INTEGER,
    paid_at       INTEGER,
    excluded_at   INTEGER,
    excluded_for  TEXT
  ) STRICT;

  CREATE TABLE node_batch (
    job           TEXT NOT NULL,
    batch         TEXT NOT NULL,
    spec          TEXT NOT NULL,
    share_percent REAL NOT NULL,
    shares        TEXT NOT NULL,
    recorded_at   INTEGER NOT NULL,
    PRIMARY KEY (job, batch)
  ) STRICT;

  CREATE TABLE node_hour (
    hour   INTEGER PRIMARY KEY,
    amount TEXT NOT NULL
  ) STRICT;

  CREATE TABLE node_payout (
    id           INTEGER PRIMARY KEY CHECK (id = 1),
    payer        TEXT NOT NULL,
    number       INTEGER NOT NULL,
    remainder_at INTEGER NOT NULL,
    gas_funds    TEXT,
    list         TEXT,
    payments     TEXT NOT NULL
  ) STRICT;

  CREATE TABLE exposed_batch (
    job         TEXT NOT NULL,
    batch       TEXT NOT NULL,
    turn        INTEGER NOT NULL,
    stake       TEXT NOT NULL,
    since       INTEGER NOT NULL,
    answers     TEXT NOT NULL,
    is_disputed INTEGER NOT NULL,
    wrong_task  INTEGER,
    PRIMARY KEY (job, batch)
  ) STRICT;
  `,
  `
  ALTER TABLE node_account ADD COLUMN evidence TEXT;
  ALTER TABLE exposed_batch ADD COLUMN is_audit INTEGER;
  `,
];
