// docs/reference/storage.md, "Release of checkpoints".

import { FILE_REQUEST, freeMessage, signerOfMessage } from "@conun/sdk/internal/pools";
import {
  type GroupMember,
  parseCid,
  readJson,
  readRange,
  send,
  storageError,
  within,
} from "@conun/sdk/internal/storage";
import * as z from "zod/mini";
import { hashOf } from "../block-files.ts";
import { PART, type Release } from "../group-interface.ts";
import type { HeliaStorage, Opened } from "../helia-storage.ts";
import { maxObjectsOf, type Sponsors } from "./sponsors.ts";

interface ListedRelease extends Release {
  readonly sequence: number;
  /** The job was posted there by this block. */
  readonly contract: string;
  readonly block: number;
}

interface Parts extends Opened {
  readonly node: HeliaStorage;
  readonly sponsors: Sponsors;
  readonly now: () => number;
}

/** Content that was stored or pinned this recently stays: a job that needs it may be on its way to the chain. */
const GRACE_MS = 300_000;
/** A bundle of checkpoints, and a chunk that resumes one, both end with a checkpoint's trailer. */
const TRAILER_END = Buffer.from("CONUNCK1");
const PAGE = { releases: 32, bytes: 4 * 2 ** 20, milliseconds: 6_000, inARound: 16 } as const;

const pageSchema = z
  .array(
    z.object({
      parts: z.array(z.string()).check(z.maxLength(FILE_REQUEST.items)),
      time: z.int(),
      signature: z.string(),
      sequence: z.int(),
      contract: z.string(),
      block: z.int(),
    }),
  )
  .check(z.maxLength(PAGE.releases));

export const jobOfRelease = ({ parts }: Release): string => parts[0]?.split("/")[0] ?? "";

/** Deletes the checkpoints that every job which names them has released. */
export class Releases {
  readonly #parts: Parts;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Ignores a job that is not recorded. @throws StorageError `STORAGE_BAD_INPUT`, `STORAGE_DENIED` */
  take({ parts, time, signature }: Release): void {
    const { ledger, sponsors, now } = this.#parts;
    const release = { parts, time, signature };
    const id = jobOfRelease(release);
    if (!parts.every((part) => PART.test(part) && part.startsWith(id))) {
      throw storageError("STORAGE_BAD_INPUT", "A request frees either whole jobs, or parts of one job.");
    }
    const job = sponsors.find(id);
    if (job === undefined || parts.length > 2 * maxObjectsOf(job)) return;
    if (job.release !== null && parts.length <= (JSON.parse(job.release) as Release).parts.length) return;
    if (signerOfMessage(freeMessage(parts, time), signature) !== job.owner) {
      const message = `Only ${job.owner}, who posted job ${id}, can release its checkpoints.`;
      throw storageError("STORAGE_DENIED", message, undefined, "Sign with that account.");
    }
    // The sequence follows the clock, so that it goes on after this member has lost its disk.
    const store =
      "UPDATE sponsors SET release = ?, sequence = max(?, 1 + (SELECT coalesce(max(sequence), 0) FROM sponsors)) WHERE id = ?";
    ledger.transaction(() => {
      ledger.statement(store).run(JSON.stringify(release), Math.floor(now()), id);
      this.apply(id);
    });
  }

  /** Marks the references that a job's release names. */
  apply(id: string): void {
    const mark = `UPDATE refs SET state = 'released' WHERE sponsor = ?1 AND state = 'needed' AND sponsor || '/' || part IN
      (SELECT value FROM json_each((SELECT release FROM sponsors WHERE id = ?1), '$.parts'))`;
    this.#parts.ledger.statement(mark).run(id);
  }

  list(after: number): ListedRelease[] {
    const page = "SELECT release, sequence, contract, block FROM sponsors WHERE sequence > ? ORDER BY sequence LIMIT ?";
    const rows = this.#parts.ledger.statement(page).all(after, PAGE.releases);
    return rows.map(({ release, ...place }) => ({ ...JSON.parse(String(release)), ...place }));
  }

  /** Takes the releases that another member has, and checks each itself. */
  async fetchFrom(member: GroupMember, signal: AbortSignal): Promise<void> {
    const { sponsors } = this.#parts;
    for (let pages = 0; pages < PAGE.inARound; pages++) {
      const path = `v0/group/releases?after=${sponsors.cursor(member.account) ?? 0}`;
      const page = await within(member.url, PAGE.milliseconds, signal, async (limited) =>
        pageSchema.parse(await readJson(await send(member, { path, signal: limited }), PAGE.bytes)),
      );
      for (const release of page) {
        if (release.block > (sponsors.cursor(release.contract) ?? -1)) return;
        this.take(release);
        sponsors.advance(member.account, release.sequence);
      }
      if (page.length < PAGE.releases) return;
    }
  }

  /** Whether content was released, and no job has needed it since. */
  isReleased(cid: string): boolean {
    const query = "SELECT min(state = 'done') AS isDone FROM refs WHERE cid = ?";
    return this.#parts.ledger.statement(query).get(cid)?.isDone === 1;
  }

  /** A job that still has an escrow may have a dispute, so its content waits. */
  async carryOut(signal: AbortSignal): Promise<void> {
    const { ledger, files, sponsors, now } = this.#parts;
    const due = `SELECT DISTINCT cid FROM refs AS own WHERE state = 'released' AND NOT EXISTS
      (SELECT 1 FROM refs JOIN sponsors ON id = sponsor WHERE cid = own.cid AND ended IS NULL)`;
    const isRecent = (hash: string): boolean => ledger.addedAt(hash) > now() - GRACE_MS;
    for (const row of ledger.statement(due).all()) {
      signal.throwIfAborted();
      const cid = String(row.cid);
      const isWaiting = (): boolean => ledger.getPin(cid) !== null && isRecent(hashOf(parseCid(cid)));
      if (isWaiting()) continue;
      const isDeletable = ledger.getPin(cid) !== null && (await this.#isCheckpoint(cid, signal));
      signal.throwIfAborted();
      if (isWaiting()) continue;
      if (isDeletable && !sponsors.needs(cid)) {
        // An upload in progress may share blocks with it.
        const hashes = ledger.holds.blocksOf(cid).filter((hash) => !isRecent(hash));
        ledger.unpin(cid);
        await files.removeFiles(ledger.dropLoose(hashes));
      }
      ledger.statement("UPDATE refs SET state = 'done' WHERE cid = ? AND state = 'released'").run(cid);
    }
  }

  /** A job can name any content, so its release must not delete whatever else somebody has pinned. */
  async #isCheckpoint(cid: string, signal: AbortSignal): Promise<boolean> {
    const { ledger, node } = this.#parts;
    if (ledger.holds.has(cid)) return false;
    try {
      const file = await node.open(cid, { signal });
      return TRAILER_END.equals(await readRange(file, Math.max(0, file.size - TRAILER_END.length), TRAILER_END.length));
    } catch {
      return false;
    }
  }
}
