import { join } from "node:path";
import { at } from "../../../scripts/lib/workspace.ts";
import type { OFFERS, Offer } from "../../../scripts/released/offer.ts";
import { RECORD_ENDING, readRecord } from "../../../scripts/released/record.ts";
import { INTERFACES } from "../recordings.ts";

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

/** The releases whose interfaces are recorded. Throws if a record is missing. */
export const RELEASES: readonly Release[] = await Promise.all(
  INTERFACES.map(async ({ name, interfaces }) => {
    const record = await readRecord(join(FOLDER, name + RECORD_ENDING));
    const read = (part: string): string => {
      const text = record.get(part);
      if (text === undefined) throw new Error(`test/released/${name}${RECORD_ENDING} holds no ${part}`);
      return text;
    };
    return {
      name,
      has: (kind) => interfaces.includes(kind),
      offer: (kind) => JSON.parse(read(`${kind}.json`)),
      exports: JSON.parse(read("exports.json")),
      types: (folder) => read(`types/${folder}.d.ts`),
    };
  }),
);

/** The releases that must have recorded a kind of interface. */
export const releasesWith = (kind: keyof typeof OFFERS): Release[] => RELEASES.filter(({ has }) => has(kind));
