import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { describeError, type Hex } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { type AssignmentId, commitment as commitmentOf } from "@conun/vm";
import { toBeHex } from "ethers";
import type { Logger } from "pino";
import { Component } from "../component.ts";
import { bundleName } from "./bundles.ts";
import type { Commitment, Journal } from "./journal.ts";

/** What the chain knows of a commitment. */
export type Promised = Pick<Commitment, "assignment" | "job" | "batch" | "slot" | "turn" | "allotment" | "commitment">;
type Opening = Pick<Commitment, "resultRoot" | "totalSteps" | "salt">;

/** Any name that begins like the journal's, but for the files that are in use. */
const SPARE = /^worker\.db(?!$|-wal$|-shm$)/;
/** SQLite stores a row's texts one after the other: commitment, root, steps, salt. */
const ROW = /(?=(0x[0-9a-f]{64})(0x[0-9a-f]{64})(\d{1,20})(0x[0-9a-f]{64}))/g;
const LOOK_MS = 1_000;
const UNREADABLE = "Give the file to the user that the worker runs as.";

/**
 * Finds openings in the other journals of the state directory: damaged ones, backups, those that somebody has put back. Their
 * bytes are searched, so it does not matter what else is broken; what is found counts only if it opens the commitment.
 */
export class SpareJournals extends Component<{
  readonly dataDir: string;
  readonly journal: Pick<Journal, "commit" | "forget">;
  readonly log: Logger;
}> {
  #openings = new Map<string, Opening[]>();
  /** The files as they were when they were read. */
  #read = "";
  #lookedAt = Number.NEGATIVE_INFINITY;

  /** Writes the opening of a commitment into the journal, if it is found. */
  restore(promised: Promised): Commitment | undefined {
    const { journal, log } = this.parts;
    const { assignment, allotment, batch, commitment, job } = promised;
    this.#look();
    const ids = { assignmentId: assignment as AssignmentId, allotmentId: toBeHex(allotment, 32) as Hex };
    const opening = this.#openings.get(commitment)?.find((one) => commitmentOf({ ...ids, ...one }) === commitment);
    if (opening === undefined) return undefined;
    const entry = {
      ...{ ...promised, ...opening, bundle: bundleName(job, batch, opening.resultRoot) },
      ...{ hint: undefined, stored: false, createdAt: Math.floor(Date.now() / 1000) },
    };
    // Whatever else the journal has for the assignment never came on the chain.
    journal.forget([assignment]);
    journal.commit(entry);
    log.info({ job, batch: `${batch}` }, "the opening of a commitment was found in another journal");
    return entry;
  }

  #look(): void {
    const { dataDir, log } = this.parts;
    if (steadyNow() < this.#lookedAt + LOOK_MS) return;
    this.#lookedAt = steadyNow();
    const files = readdirSync(dataDir)
      .filter((name) => SPARE.test(name))
      .map((name) => join(dataDir, name));
    const stats = files.map((file) => statSync(file, { throwIfNoEntry: false }));
    const state = JSON.stringify([files, stats.map((one) => [one?.size, one?.ctimeMs])]);
    if (state === this.#read) return;
    this.#read = state;
    this.#openings = new Map();
    for (const file of files) {
      try {
        this.#take(readFileSync(file, "latin1"));
      } catch (error) {
        log.warn({ file, error: describeError(error).message, hint: UNREADABLE }, "a journal cannot be searched");
      }
    }
  }

  #take(bytes: string): void {
    for (const [, commitment = "", resultRoot, steps = "", salt] of bytes.matchAll(ROW)) {
      const opening = { resultRoot: resultRoot as Hex, totalSteps: BigInt(steps), salt: salt as Hex };
      if (opening.totalSteps >= 2n ** 64n) continue;
      this.#openings.set(commitment, [...(this.#openings.get(commitment) ?? []), opening]);
    }
  }
}
