import type { DatabaseSync } from "node:sqlite";
import { backoffDelay, DAY_MS } from "@conun/sdk/internal";
import type { EscrowEvent, EscrowRange } from "@conun/sdk/internal/pools";
import { parseCid } from "@conun/sdk/internal/storage";
import type { Ledger } from "../ledger.ts";

/** A row of `sponsors`: see tables.ts. */
export interface Sponsor {
  readonly id: string;
  readonly kind: "job" | "list" | "foreignList";
  readonly contract: string;
  readonly owner: string;
  readonly manifest: string | null;
  readonly escrow: number;
  readonly paid: number;
  readonly reads: number;
  readonly release: string | null;
}

export interface Reference {
  readonly part: string;
  readonly cid: string;
  readonly root?: string;
}

const WEI = 1e-18;
/** Workers have their outputs kept for about 30 days. */
const REMEMBERED_MS = 40 * DAY_MS;
const READS = { firstPauseMs: 5_000, most: 16, retriedAtOnce: 8 } as const;

/** How many objects of a manifest are recorded. Without a limit, cheap jobs could fill the database. */
export const maxObjectsOf = ({ escrow, paid }: Sponsor): number => 256 + Math.floor(100_000 * (escrow + paid));

/** The CID that a URI begins with, as pins spell it. */
function cidIn(uri: string): string | null {
  try {
    return parseCid(uri.split(" ", 1)[0] ?? "").toString();
  } catch {
    return null;
  }
}

/** The jobs and payout lists of the chain, and the content that each names. */
export class Sponsors {
  readonly #ledger: Ledger;
  readonly #now: () => number;
  readonly #sql: DatabaseSync["prepare"];

  constructor(ledger: Ledger, now: () => number) {
    this.#ledger = ledger;
    this.#now = now;
    this.#sql = (query) => ledger.statement(query);
  }

  find(id: string): Sponsor | undefined {
    return this.#sql("SELECT * FROM sponsors WHERE id = ?").get(id) as Sponsor | undefined;
  }

  needs(cid: string): boolean {
    return this.#sql("SELECT 1 FROM refs WHERE cid = ? AND state = 'needed' LIMIT 1").get(cid) !== undefined;
  }

  /** How far a contract's events, or a member's releases, have been read. */
  cursor(source: string): number | undefined {
    return this.#sql("SELECT position FROM cursors WHERE source = lower(?)").get(source)?.position as
      | number
      | undefined;
  }

  advance(source: string, position: number): void {
    this.#sql("INSERT OR REPLACE INTO cursors VALUES (lower(?), ?)").run(source, position);
  }

  record(range: EscrowRange): void {
    this.#ledger.transaction(() => {
      for (const event of range.events) this.#record(event, range);
      this.advance(range.contract, range.toBlock);
    });
  }

  unread(): Sponsor[] {
    return this.#sql("SELECT * FROM sponsors WHERE read_at = 0").all() as unknown as Sponsor[];
  }

  /** The best funded of those whose manifests could not be read, and are to be tried again by this time. */
  unreadable(time: number): Sponsor[] {
    const due = "SELECT * FROM sponsors WHERE read_at BETWEEN 1 AND ? ORDER BY escrow DESC LIMIT ?";
    return this.#sql(due).all(time, READS.retriedAtOnce) as unknown as Sponsor[];
  }

  noteRead({ id, reads }: Sponsor, found: readonly Reference[], isComplete: boolean): void {
    const next = isComplete || reads >= READS.most ? null : this.#now() + backoffDelay(reads, READS.firstPauseMs);
    this.#ledger.transaction(() => {
      for (const reference of found) this.#refer(id, reference);
      this.#sql("UPDATE sponsors SET read_at = ?, reads = reads + 1 WHERE id = ?").run(next, id);
    });
  }

  dropExpired(): void {
    const before = this.#now() - REMEMBERED_MS;
    this.#sql("DELETE FROM refs WHERE sponsor IN (SELECT id FROM sponsors WHERE ended < ?)").run(before);
    this.#sql("DELETE FROM sponsors WHERE ended < ?").run(before);
  }

  #record(event: EscrowEvent, { contract, toBlock }: EscrowRange): void {
    const { id } = event;
    if ("owner" in event) {
      this.#sql(
        "INSERT OR IGNORE INTO sponsors (id, kind, contract, owner, manifest, block) VALUES (?, ?, ?, lower(?), ?, ?)",
      ).run(id, event.kind, contract, event.owner, cidIn(event.uri), toBlock);
      return;
    }
    const sponsor = this.find(id);
    if (sponsor === undefined) return;
    if (event.kind === "outputs") {
      this.#refer(id, { part: `o${event.batch}`, cid: event.uri, root: event.root });
    } else if (event.kind === "paid") {
      this.#sql("UPDATE sponsors SET paid = paid + ? WHERE id = ?").run(Number(event.wei) * WEI, id);
      if (sponsor.escrow + sponsor.paid === 0) this.#readAgain(id);
    } else {
      // Anybody can issue another token, so its amount says nothing.
      const most = sponsor.kind === "foreignList" ? WEI : Infinity;
      this.#setEscrow(sponsor, Math.min(most, Number(event.wei) * WEI));
    }
  }

  #setEscrow(sponsor: Sponsor, escrow: number): void {
    const { id, paid } = sponsor;
    this.#sql("UPDATE sponsors SET escrow = ?, ended = ? WHERE id = ?").run(
      escrow,
      escrow > 0 ? null : this.#now(),
      id,
    );
    if (escrow > sponsor.escrow) this.#readAgain(id);
    if (escrow >= sponsor.escrow) return;
    // What is left of the escrow keeps the earliest reservations that it covers.
    this.#sql(
      `UPDATE refs SET cost = NULL WHERE rowid IN (SELECT ref FROM (
        SELECT rowid AS ref, sum(cost) OVER (ORDER BY rowid) AS costs FROM refs WHERE sponsor = ? AND cost IS NOT NULL
      ) WHERE costs >= ?)`,
    ).run(id, escrow);
    const kept = escrow + paid > 0 ? maxObjectsOf({ ...sponsor, escrow }) : 0;
    this.#sql(
      "DELETE FROM refs WHERE rowid IN (SELECT rowid FROM refs WHERE sponsor = ? AND root IS NULL ORDER BY rowid LIMIT -1 OFFSET ?)",
    ).run(id, kept);
  }

  #readAgain(id: string): void {
    this.#sql("UPDATE sponsors SET read_at = 0, reads = 0 WHERE id = ?").run(id);
  }

  /** Outputs without a CID are recorded too: a receipt may tell it later. */
  #refer(id: string, { part, cid, root }: Reference): void {
    const insert = this.#sql("INSERT OR IGNORE INTO refs (sponsor, part, cid, root) VALUES (?, ?, ?, ?)");
    insert.run(id, part, cidIn(cid) ?? "", root ?? null);
  }
}
