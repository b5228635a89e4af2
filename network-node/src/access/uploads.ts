import { readFileSync } from "node:fs";
import { writePrivate } from "@conun/sdk/internal/node";
import { z } from "zod";
import { dataPath, type MemberFolder } from "../folder/folder.ts";
import { dayOf, type Period } from "./periods.ts";

/** Where validators fetch each other's counts. */
export const UPLOADS_PATH = "/access/uploads";
export const UPLOADS_FILE = "uploads.json";
const KEPT_DAYS = 400;

const count = z.int().nonnegative();
const rowsSchema = z.array(z.tuple([z.string().max(128), z.string().max(42), count, count, count]));
type Row = [user: string, validator: string, day: number, bytes: number, outputBytes: number];

/** Bytes that users have uploaded. Each validator counts its own, and counts only grow, so copies merge by their maximum. */
export class Uploads {
  /** By user, then by validator and day. */
  readonly #rows = new Map<string, Map<string, Row>>();
  readonly #file: string;
  readonly #self: string;
  #isSaved = true;

  constructor(folder: MemberFolder, self: string) {
    this.#file = dataPath(folder, UPLOADS_FILE);
    this.#self = self;
    try {
      this.merge(JSON.parse(readFileSync(this.#file, "utf8")));
    } catch {
      // Missing or damaged: the other validators have copies.
    }
  }

  add(user: string, ms: number, kind: "bytes" | "outputBytes", bytes: number): void {
    this.#row(user, this.#self, dayOf(ms))[kind === "bytes" ? 3 : 4] += bytes;
    this.#isSaved = false;
  }

  totalOf(user: string, { from, until }: Period): { bytes: number; outputBytes: number } {
    const total = { bytes: 0, outputBytes: 0 };
    for (const [, , day, bytes, outputBytes] of this.#rows.get(user)?.values() ?? []) {
      if (day < from || day >= until) continue;
      total.bytes += bytes;
      total.outputBytes += outputBytes;
    }
    return total;
  }

  rows(fromDay: number): Row[] {
    return [...this.#rows.values()].flatMap((rows) => [...rows.values()].filter(([, , day]) => day >= fromDay));
  }

  /** Takes in the result of {@link rows}. Throws if it is malformed. */
  merge(rows: unknown): void {
    for (const [user, validator, day, bytes, outputBytes] of rowsSchema.parse(rows)) {
      const row = this.#row(user, validator, day);
      this.#isSaved &&= bytes <= row[3] && outputBytes <= row[4];
      [row[3], row[4]] = [Math.max(row[3], bytes), Math.max(row[4], outputBytes)];
    }
  }

  async save(ms: number): Promise<void> {
    if (this.#isSaved) return;
    this.#isSaved = true;
    await writePrivate(this.#file, JSON.stringify(this.rows(dayOf(ms) - KEPT_DAYS)), true);
  }

  #row(user: string, validator: string, day: number): Row {
    const rows = this.#rows.get(user) ?? new Map<string, Row>();
    const row = rows.get(validator + day) ?? [user, validator, day, 0, 0];
    this.#rows.set(user, rows.set(validator + day, row));
    return row;
  }
}
