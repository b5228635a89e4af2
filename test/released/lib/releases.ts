import { readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { at } from "../../../scripts/lib/workspace.ts";
import type { OFFERS, Offer } from "../../../scripts/released/offer.ts";
import { RECORD_ENDING, readRecord } from "../../../scripts/released/record.ts";

const FOLDER = at("test", "released");

/** A commit that counts as released, and what it offered, as `pnpm released:take` wrote it down. */
export interface Release {
  readonly name: string;
  readonly has: (kind: keyof typeof OFFERS) => boolean;
  readonly offer: <K extends keyof typeof OFFERS>(kind: K) => Offer<K>;
  /** What could be imported: files, and by package and module the export clauses. */
  readonly exports: {
    readonly files: readonly string[];
    readonly modules: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>>;
  };
  /** The declarations behind the exports of a package. */
  readonly types: (folder: string) => string;
}

/** All releases: one for each record. */
export const RELEASES: readonly Release[] = readdirSync(FOLDER)
  .filter((file) => file.endsWith(RECORD_ENDING))
  .map((file) => {
    const record = readRecord(join(FOLDER, file));
    const read = (part: string): string => {
      const text = record.get(part);
      if (text === undefined) throw new Error(`test/released/${file} holds no ${part}`);
      return text;
    };
    return {
      name: basename(file, RECORD_ENDING),
      has: (kind) => record.has(`${kind}.json`),
      offer: (kind) => JSON.parse(read(`${kind}.json`)),
      exports: JSON.parse(read("exports.json")),
      types: (folder) => read(`types/${folder}.d.ts`),
    };
  });

/** The releases that recorded a kind of interface. Throws if there is none. */
export function releasesWith(kind: keyof typeof OFFERS): Release[] {
  const found = RELEASES.filter(({ has }) => has(kind));
  if (found.length === 0) throw new Error(`No record in test/released holds ${kind}.json`);
  return found;
}
