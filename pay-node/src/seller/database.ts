import type { DatabaseSync } from "node:sqlite";
import { ConunError } from "@conun/sdk";
import { openExclusiveDatabase } from "@conun/sdk/internal/database";
import { payNodeError } from "../errors.ts";

/** Whose a database is, as its errors say. */
interface Owner {
  readonly code: "SELLER_BOOKS_UNUSABLE" | "HUB_JOURNAL_UNUSABLE";
  readonly rival: string;
}

const SELLER: Owner = { code: "SELLER_BOOKS_UNUSABLE", rival: "another seller with this account" };

/**
 * Opens a database that this process alone has until it closes it, or ends. Every commit is on disk before it returns.
 *
 * @throws PayNodeError with the owner's code.
 */
export function openDatabase(path: string, migrations: readonly string[], owner = SELLER): DatabaseSync {
  const reasons = { locked: `is in use by ${owner.rival}`, newer: "was written by a newer version of CONUN" };
  try {
    return openExclusiveDatabase(path, {
      migrations,
      refuse: (reason, cause) => payNodeError(owner.code, `${path} ${reasons[reason]}.`, { cause }),
    });
  } catch (cause) {
    throw cause instanceof ConunError ? cause : payNodeError(owner.code, `${path} cannot be opened.`, { cause });
  }
}

export const isOfDatabase = (error: unknown): boolean =>
  error instanceof Error && "code" in error && error.code === "ERR_SQLITE_ERROR";
