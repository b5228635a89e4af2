import type { DatabaseSync } from "node:sqlite";
import type { AssignmentRef, Hex, JobId } from "@conun/sdk";
import { relaxed } from "./database.ts";
import { KEEP_SECONDS } from "./retention.ts";
import { type Fields, Table } from "./table.ts";

/** What came of looking at a result of somebody else. */
export type Verdict =
  /** It is what everybody gets. */
  | "right"
  /** Only in stored journals: a sample of its tasks was right. */
  | "sampled-right"
  /** Some positions are not: they are challenged. */
  | "wrong"
  /** Its leaves are withheld: it is asked for them. */
  | "withheld"
  /** Not looked at, or not to the end; the detail says why. */
  | "skipped";

/** A look at a result that is done. */
export interface Look {
  readonly assignment: Hex;
  readonly job: Hex;
  readonly batch: bigint;
  readonly slot: number;
  readonly turn: number;
  readonly verdict: Verdict;
  readonly wrong: readonly bigint[];
  /** Milliseconds of a core that it took. */
  readonly coreMs: number;
  readonly detail: string;
  /** Unix seconds. */
  readonly createdAt: number;
}

export function refOf({ job, batch, slot, turn }: Look): AssignmentRef {
  return { jobId: job as JobId, batch, slot, turn };
}

export interface LookCount {
  readonly verdict: Verdict;
  readonly looks: number;
  readonly coreSeconds: number;
}

/** A look as it is stored: positions with spaces between them. */
type StoredLook = Omit<Look, "wrong"> & { readonly wrong: string };
const FIELDS: Fields<StoredLook> = {
  plain: ["assignment", "job", "slot", "turn", "verdict", "wrong", "coreMs", "detail", "createdAt"],
  bigints: ["batch"],
};
const UPDATE = `ON CONFLICT (assignment) DO UPDATE SET verdict = excluded.verdict, wrong = excluded.wrong,
  core_ms = core_ms + excluded.core_ms, detail = excluded.detail, created_at = excluded.created_at`;

/** Results that were looked at: none is looked at twice, and what was found wrong is known after a restart. */
export class Verdicts {
  readonly #database: DatabaseSync;
  readonly #looks: Table<StoredLook>;

  constructor(database: DatabaseSync) {
    this.#database = database;
    this.#looks = new Table(database, "verdict", FIELDS);
  }

  /** Stores a look; a later one of the same result takes its place. What was found wrong is on disk before this returns. */
  put(look: Look): void {
    const write = () => {
      this.#looks.insert({ ...look, wrong: look.wrong.join(" "), coreMs: Math.round(look.coreMs) }, UPDATE);
      this.#database.prepare("DELETE FROM verdict WHERE created_at < ?").run(look.createdAt - KEEP_SECONDS);
    };
    if (look.verdict === "wrong") write();
    else relaxed(this.#database, write);
  }

  find(assignment: Hex): Look | undefined {
    return this.#looks.select("WHERE assignment = ?", assignment).map(parse)[0];
  }

  /** What was found wrong, or withheld, since a time. */
  accusations(): readonly Look[] {
    return this.#looks.select("WHERE verdict IN ('wrong', 'withheld') ORDER BY created_at, rowid").map(parse);
  }

  counts(): readonly LookCount[] {
    const sql = "SELECT verdict, count(*) AS looks, sum(core_ms) AS ms FROM verdict GROUP BY verdict ORDER BY verdict";
    return this.#database
      .prepare(sql)
      .all()
      .map(({ verdict, looks, ms }) => ({
        verdict: verdict as Verdict,
        looks: Number(looks),
        coreSeconds: Number(ms) / 1000,
      }));
  }
}

function parse({ wrong, ...look }: StoredLook): Look {
  return { ...look, wrong: wrong === "" ? [] : wrong.split(" ").map(BigInt) };
}
