import { dirname } from "node:path";
import { backup, type DatabaseSync } from "node:sqlite";
import { type Hex, LOCAL_CHAIN_ID } from "@conun/sdk";
import { workerError } from "../errors.ts";
import { Notes } from "./notes.ts";
import { keepNewest } from "./prune.ts";

/** A chain, told from all others: a local network that is started again has the same id and another first block. */
export interface ChainMark {
  readonly chainId: number;
  /** Hash of its block 0; undefined where the node has deleted it: then the id and the contracts that are there say enough. */
  readonly genesis: Hex | undefined;
}

export const CHAIN = "chain";
/** Copies of the journals of local networks that are gone, and how many of them are kept. */
const LOCAL_COPY = /\.[0-9a-f]{8}\.backup$/;
const KEPT_COPIES = 5;

/**
 * Sees to it that a journal is about the chain that is there now. What it holds of a local network that is gone is
 * copied to a file beside it and forgotten; a journal of any other chain may be needed again, and is left alone.
 *
 * @returns The copy's path, if it was begun anew.
 * @throws WorkerError JOURNAL_OF_OTHER_CHAIN.
 */
export async function beginChain(database: DatabaseSync, path: string, mark: ChainMark): Promise<string | undefined> {
  const notes = new Notes(database);
  const known = notes.get<ChainMark>(CHAIN)?.value;
  if (known?.chainId === mark.chainId && (mark.genesis === undefined || known.genesis === mark.genesis))
    return undefined;
  let aside: string | undefined;
  if (known !== undefined && !(known.chainId === mark.chainId && known.genesis === undefined)) {
    if (known.chainId !== LOCAL_CHAIN_ID) {
      throw workerError(
        "JOURNAL_OF_OTHER_CHAIN",
        `The journal ${path} is about chain ${known.chainId} with the first block ${known.genesis ?? "unknown"}; chain ${mark.chainId} with ${mark.genesis ?? "an unknown one"} answers.`,
      );
    }
    aside = `${path}.${known.genesis?.slice(2, 10)}.backup`;
    await backup(database, aside);
    forgetAll(database);
    await keepNewest(dirname(path), LOCAL_COPY, KEPT_COPIES);
  }
  notes.set(CHAIN, mark);
  return aside;
}

function forgetAll(database: DatabaseSync): void {
  const tables = database.prepare("SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite_%'");
  database.exec("BEGIN IMMEDIATE");
  for (const { name } of tables.all()) database.exec(`DELETE FROM "${name}"`);
  database.exec("COMMIT");
}
