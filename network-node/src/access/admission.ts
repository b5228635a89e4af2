// A sole validator that is restored from a backup has forgotten the revocations that came later. So it serves none of the backup's
// users and machines until its administrator has reviewed them.
import { existsSync, readFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { join } from "node:path";
import type { MemberFolder } from "../folder/folder.ts";

type Folder = Pick<MemberFolder, "path">;

/** Exists in a validator's folder until the review, and holds the time of the backup, if that is known. */
export const UNREVIEWED = "data/unreviewed";

export const awaitsAdmission = ({ path }: Folder): boolean => existsSync(join(path, UNREVIEWED));

export const backupTimeOf = ({ path }: Folder): string | undefined =>
  readFileSync(join(path, UNREVIEWED), "utf8") || undefined;

/** Ends the wait, also for a validator that runs. */
export const admitAll = ({ path }: Folder): Promise<void> => rm(join(path, UNREVIEWED), { force: true });

/** Tells a running validator whom to keep waiting. */
export class Admission {
  readonly #folder: Folder;
  #isPending: boolean;
  #restored: ReadonlySet<string> | undefined;

  constructor(folder: Folder) {
    this.#folder = folder;
    this.#isPending = awaitsAdmission(folder);
  }

  get isPending(): boolean {
    this.#isPending &&= awaitsAdmission(this.#folder);
    return this.#isPending;
  }

  /** Takes the hashes of all secrets whenever the ledger is up to date. Those of the first call may be the backup's. */
  noteSecrets(hashes: Iterable<string>): void {
    if (this.#isPending) this.#restored ??= new Set(hashes);
  }

  /** @param hash That of a valid secret, or undefined for a caller without one. */
  keepsWaiting(hash: string | undefined): boolean {
    return this.isPending && (hash === undefined || this.#restored?.has(hash) !== false);
  }
}
