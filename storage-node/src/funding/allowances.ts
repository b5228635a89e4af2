// Which content an open network's validator keeps when it runs out of space: docs/reference/storage.md, "Allowances".

import { DAY_MS, setBounded } from "@conun/sdk/internal";
import { escrowFor, type Room } from "@conun/sdk/internal/pools";
import { parseCid, type StorageLogger } from "@conun/sdk/internal/storage";
import { FILE_BYTES, hashOf } from "../block-files.ts";
import type { Opened } from "../helia-storage.ts";

/** Shares of the quota. */
const SHARES = {
  /** What escrows can reserve. */
  reserved: 0.4,
  /** That, and the other content of jobs that have paid or have an escrow. */
  funded: 0.6,
  /** The newest unfunded content, which goes last whoever sent it. */
  newest: 0.05,
  /** Uploads wait for the eviction. */
  full: 0.88,
  evictFrom: 0.85,
  evictTo: 0.8,
} as const;
/** How long an upload counts as waiting for its job. */
const WAITING_MS = 3_600_000;
const EVICTING_MS = DAY_MS;
const MAX_EVICTED = 100_000;

const OPEN = "SELECT id FROM sponsors WHERE ended IS NULL";
const UNPROTECTED = "cid NOT IN (SELECT cid FROM protected)";
const FUNDED = "SELECT id FROM sponsors WHERE escrow + paid > 0";

/** Takes in what has arrived for these sponsors. A receipt overrules the CID that a worker has revealed. */
const measuring = (sponsors: string): string => `
  INSERT OR IGNORE INTO refs (sponsor, part, cid) SELECT job, 'hold', cid FROM holds WHERE until IS NULL AND job IN (${sponsors});
  UPDATE OR REPLACE refs SET cid = (SELECT cid FROM receipts WHERE root = refs.root), bytes = NULL, cost = NULL
    WHERE sponsor IN (${sponsors}) AND cid != (SELECT cid FROM receipts WHERE root = refs.root);
  UPDATE refs SET bytes = NULL, cost = NULL
    WHERE sponsor IN (${sponsors}) AND bytes IS NOT NULL AND cid NOT IN (SELECT cid FROM pins);
  UPDATE refs SET bytes = (SELECT total(max(size, ${FILE_BYTES})) FROM pinned JOIN blocks USING (hash) WHERE cid = refs.cid)
      + (SELECT total(bytes) FROM surcharges WHERE cid = refs.cid)
    WHERE sponsor IN (${sponsors}) AND bytes IS NULL AND EXISTS (SELECT 1 FROM pins WHERE cid = refs.cid);`;

/** Reserved content first, then by CON paid for each byte, then by CON in escrow. A job's small objects come first. */
const PROTECT = `
  WITH own AS (
    SELECT cid, bytes, cost, paid, escrow, sum(bytes) OVER (PARTITION BY sponsor ORDER BY bytes, cid) AS upTo
    FROM refs JOIN sponsors ON id = sponsor
    WHERE bytes > 0 AND escrow + paid > 0 AND (state = 'needed' OR ended IS NULL)
  ), ranked AS (
    SELECT cid, max(bytes) AS bytes, sum(max(bytes)) OVER
      (ORDER BY count(cost) > 0 DESC, max(paid / upTo) DESC, max(escrow / upTo) DESC, cid) AS upTo
    FROM own GROUP BY cid
  )
  INSERT INTO protected SELECT cid, bytes FROM ranked WHERE upTo <= ?`;

/** Unprotected blocks: the stale ones by age, then those of the clients that have most, and the newest last. */
const VICTIMS = `
  WITH loose AS (
    SELECT hash, added, client, max(size, ${FILE_BYTES}) + coalesce(root_charges.bytes, 0) AS bytes
    FROM blocks LEFT JOIN root_charges USING (hash)
    WHERE root_charges.bytes > 0 OR NOT EXISTS (SELECT 1 FROM pinned JOIN protected USING (cid) WHERE pinned.hash = blocks.hash)
  )
  INSERT INTO victims SELECT hash FROM loose ORDER BY min(added, ?1),
    sum(bytes) OVER (ORDER BY added DESC, hash) <= ?2,
    sum(bytes) OVER (PARTITION BY client ORDER BY added DESC, hash) DESC`;

const LEGACY_BYTES = `
  SELECT total(max(size, ${FILE_BYTES})) + (SELECT total(bytes) FROM surcharges JOIN legacy_pins USING (cid)) AS bytes
  FROM blocks WHERE hash IN (SELECT hash FROM legacy_pins CROSS JOIN pinned USING (cid))`;

const SCRATCH = `
  CREATE TEMP TABLE protected (cid TEXT PRIMARY KEY, bytes INTEGER) WITHOUT ROWID;
  CREATE TEMP TABLE root_charges (hash TEXT PRIMARY KEY, bytes INTEGER) WITHOUT ROWID;
  CREATE TEMP TABLE victims (hash TEXT NOT NULL);`;

interface Parts extends Opened {
  readonly quotaBytes: number;
  readonly logger: StorageLogger;
  readonly now: () => number;
}

export class Allowances {
  readonly #parts: Parts;
  /** CIDs that the rest of the group must not bring back, oldest first, with the newest reference that each had. */
  readonly #evicted = new Map<string, unknown>();
  #evictedAt = -Infinity;
  #reservedBytes = 0;
  #protectedBytes = 0;
  /** Pins from before allowances are never evicted. The shares apply to the rest of the quota. */
  #legacyBytes = 0;

  constructor(parts: Parts) {
    this.#parts = parts;
    parts.ledger.execute(SCRATCH);
    this.#measureLegacy();
  }

  get room(): Room {
    const { now } = this.#parts;
    return {
      capacityBytes: Math.floor(SHARES.reserved * this.#sharedBytes),
      reservedBytes: this.#reservedBytes,
      isEvicting: now() < this.#evictedAt + EVICTING_MS,
    };
  }

  /** About how much can be uploaded at the expense of unfunded content. */
  get uploadBytes(): number {
    return SHARES.evictTo * this.#sharedBytes - Math.max(this.#reservedBytes, this.#protectedBytes);
  }

  get isFull(): boolean {
    return this.#exceeds(SHARES.full);
  }

  get isCrowded(): boolean {
    return this.#exceeds(SHARES.evictFrom);
  }

  /** Whether content was evicted, and no job has named it since. */
  refuses(cid: string): boolean {
    return this.#evicted.has(cid) && this.#evicted.get(cid) === this.#newestReference(cid);
  }

  /** Reserves what each escrow covers at the current rate. A later job never displaces a reservation. */
  reserve(): void {
    const { ledger } = this.#parts;
    const total =
      "SELECT total(most) AS bytes FROM (SELECT max(bytes) AS most FROM refs WHERE cost IS NOT NULL GROUP BY cid)";
    const open = `SELECT id, escrow - (SELECT total(cost) FROM refs WHERE sponsor = id) AS unused FROM sponsors
      WHERE ended IS NULL ORDER BY block`;
    ledger.transaction(() => {
      const expired = ledger.statement("DELETE FROM legacy_pins WHERE until < ?").run(this.#parts.now() / 1000);
      if (expired.changes > 0) this.#measureLegacy();
      ledger.execute(measuring(OPEN));
      this.#reservedBytes = Number(ledger.statement(total).get()?.bytes);
      for (const { id, unused } of ledger.statement(open).all()) this.#reserveFor(String(id), Number(unused));
    });
  }

  /** Deletes unfunded content until there is room again. The chain must have been read just before. */
  async evict(): Promise<void> {
    const { ledger, files, logger, now } = this.#parts;
    ledger.transaction(() => this.#rank());
    const overflow = `SELECT 1 FROM refs WHERE bytes > 0 AND state = 'needed' AND ${UNPROTECTED} AND sponsor IN (${FUNDED})`;
    if (ledger.statement(overflow).get() !== undefined) {
      logger.warn(
        "funded jobs have more data than their share of the storage, and some may be deleted: raise storage_gib",
      );
    }
    this.#evictedAt = now();
    const dropped: string[][] = [];
    for (let rank = 1; this.#exceeds(SHARES.evictTo); rank++) {
      const victim = ledger.statement("SELECT hash FROM victims WHERE rowid = ?").get(rank);
      if (victim === undefined) break;
      dropped.push(this.#drop(String(victim.hash)));
    }
    await files.removeFiles(dropped.flat());
  }

  /** Content that another job has reserved takes no more space, but has its price: that job may end first. */
  #reserveFor(id: string, escrow: number): void {
    const { ledger } = this.#parts;
    const waiting =
      "SELECT rowid AS ref, cid, bytes FROM refs WHERE sponsor = ? AND cost IS NULL AND bytes > 0 ORDER BY bytes";
    const isShared = ledger.statement("SELECT 1 FROM refs WHERE cid = ? AND cost IS NOT NULL LIMIT 1");
    let unused = escrow;
    for (const { ref, cid, bytes } of ledger.statement(waiting).all(id)) {
      const cost = escrowFor(Number(bytes), this.room);
      if (cost >= unused) return;
      unused -= cost;
      if (isShared.get(String(cid)) === undefined) this.#reservedBytes += Number(bytes);
      ledger.statement("UPDATE refs SET cost = ? WHERE rowid = ?").run(cost, Number(ref));
    }
  }

  #rank(): void {
    const { ledger, now } = this.#parts;
    ledger.execute(`DELETE FROM protected; DELETE FROM root_charges; DELETE FROM victims; ${measuring(FUNDED)}`);
    ledger.statement(PROTECT).run(SHARES.funded * this.#sharedBytes);
    this.#protectedBytes = Number(ledger.statement("SELECT total(bytes) AS bytes FROM protected").get()?.bytes);
    ledger.execute("INSERT OR IGNORE INTO protected SELECT cid, 0 FROM legacy_pins");
    // A small root that repeats a block can take much of the quota. It is a victim even if a protected pin has its blocks.
    const charge = ledger.statement("INSERT OR REPLACE INTO root_charges VALUES (?, ?)");
    for (const { cid, bytes } of ledger.statement(`SELECT * FROM surcharges WHERE ${UNPROTECTED}`).iterate()) {
      charge.run(hashOf(parseCid(String(cid))), Number(bytes));
    }
    ledger.statement(VICTIMS).run(now() - WAITING_MS, SHARES.newest * this.#sharedBytes);
  }

  /** Drops a block with the pins and uploads that contain it. @returns The blocks whose files are to be removed. */
  #drop(hash: string): string[] {
    const { ledger } = this.#parts;
    for (const { cid } of ledger.statement(`SELECT cid FROM pinned WHERE hash = ? AND ${UNPROTECTED}`).all(hash)) {
      const key = String(cid);
      if (!ledger.unpin(key)) ledger.holds.dropUpload(key);
      setBounded(this.#evicted, key, this.#newestReference(key), MAX_EVICTED);
    }
    return ledger.dropLoose([hash]);
  }

  #newestReference(cid: string): unknown {
    return this.#parts.ledger.statement("SELECT max(rowid) AS ref FROM refs WHERE cid = ?").get(cid)?.ref;
  }

  #exceeds(share: number): boolean {
    const { bytes, blocks } = this.#parts.ledger.totals();
    return Math.max(bytes, blocks * FILE_BYTES) - this.#legacyBytes > share * this.#sharedBytes;
  }

  get #sharedBytes(): number {
    return Math.max(FILE_BYTES, this.#parts.quotaBytes - this.#legacyBytes);
  }

  #measureLegacy(): void {
    this.#legacyBytes = Number(this.#parts.ledger.statement(LEGACY_BYTES).get()?.bytes);
  }
}
