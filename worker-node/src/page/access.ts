import { createHash, randomBytes, timingSafeEqual } from "node:crypto";
import { readdir, rm, stat, unlink } from "node:fs/promises";
import { join } from "node:path";
import { writeWhole } from "../store/whole-file.ts";

/** Time to copy an address by hand where no browser opens. */
export const TICKET_MS = 3_600_000;

const token = (): string => randomBytes(24).toString("base64url");
const digest = (text: string): Buffer => createHash("sha256").update(text).digest();
const folderOf = (stateDir: string): string => join(stateDir, "page-tickets");
const fileOf = (stateDir: string, ticket: string): string => join(folderOf(stateDir), digest(ticket).toString("hex"));

/**
 * Makes what lets one browser tab act as the owner. Only who can write the state directory can. It holds once, because
 * an address stays in the browser's history and in the list of processes.
 */
export async function newTicket(stateDir: string): Promise<string> {
  const ticket = token();
  await writeWhole(fileOf(stateDir, ticket), new Uint8Array());
  for (const name of await readdir(folderOf(stateDir))) {
    const file = join(folderOf(stateDir), name);
    if (!(await isFresh(file))) await rm(file, { force: true });
  }
  return ticket;
}

const isFresh = (file: string): Promise<boolean> =>
  stat(file).then(
    ({ mtimeMs }) => Date.now() - mtimeMs < TICKET_MS,
    () => false,
  );

/** Who may act on the page: tabs that have given a ticket for its secret, which ends with the process. */
export class Access {
  readonly #stateDir: string;
  readonly #secret = token();

  constructor(stateDir: string) {
    this.#stateDir = stateDir;
  }

  /** @returns The secret; undefined for a ticket that is wrong, old or used. */
  async enter(ticket: string): Promise<string | undefined> {
    const file = fileOf(this.#stateDir, ticket);
    if (!(await isFresh(file))) return undefined;
    // Of two who bring it at once, one removes it.
    return unlink(file).then(
      () => this.#secret,
      () => undefined,
    );
  }

  allows(authorization = ""): boolean {
    return timingSafeEqual(digest(authorization), digest(`Bearer ${this.#secret}`));
  }
}
