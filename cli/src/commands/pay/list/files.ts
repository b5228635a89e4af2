/** What is written beside a table: for each list its file, and the table again with each receiver's code. */
import { readdir, readFile, rm } from "node:fs/promises";
import { dirname, join, parse } from "node:path";
import { ConunError, type Hex } from "@conun/sdk";
import { spreadsheetText } from "@conun/sdk/internal";
import { writePrivate } from "@conun/sdk/internal/node";
import type { ListPlan, PayList, PayLists, PayTable } from "@conun/sdk/pay";
import Papa from "papaparse";
import { cliError } from "../../../errors.ts";

/** Digits of a list's id in the names of its files. */
const DIGITS = 12;

export class ListFiles {
  readonly #folder: string;
  readonly #name: string;
  readonly #written = new Set<Hex>();

  constructor(table: string, folder: string | undefined) {
    this.#folder = folder ?? dirname(table);
    this.#name = table === "-" ? "table" : parse(table).name;
  }

  path(id: Hex, ending = "list"): string {
    return join(this.#folder, `${this.#name}.${id.slice(2, 2 + DIGITS)}.${ending}`);
  }

  read(id: Hex): Promise<string | undefined> {
    return readFile(this.path(id), "utf8").catch(() => undefined);
  }

  async write(id: Hex, file: string): Promise<void> {
    await this.#save(this.path(id), file);
    this.#written.add(id);
  }

  /** Once a list is paid: removes the file of one that this run made in vain. */
  async keepOnly(id: Hex): Promise<void> {
    for (const other of this.#written) if (other !== id) await rm(this.path(other), { force: true });
  }

  /** The last list that was paid from a table of this name, as far as its file is still here. */
  async lastPaid(lists: PayLists, signal: AbortSignal): Promise<{ list: PayList; postedAt: number } | undefined> {
    const names = await readdir(this.#folder).catch(() => []);
    const isOurs = (name: string) =>
      name.startsWith(`${this.#name}.`) && /^[0-9a-f]+\.list$/.test(name.slice(this.#name.length + 1));
    let last: { list: PayList; postedAt: number } | undefined;
    for (const name of names.filter(isOurs)) {
      const file = await readFile(join(this.#folder, name), "utf8").catch(() => "");
      const list = await lists.openFile(file, { signal }).catch((error: unknown) => {
        if (!(error instanceof ConunError && ["LIST_UNKNOWN", "LIST_INVALID"].includes(error.code))) throw error;
      });
      if (list === undefined) continue;
      const { postedAt } = await list.status({ signal });
      if (postedAt >= (last?.postedAt ?? 0)) last = { list, postedAt };
    }
    return last;
  }

  /** For a mail merge. @returns The path. */
  async writeCodes(list: PayList, table: PayTable, plan: ListPlan, app: string | undefined): Promise<string> {
    const codes: string[] = [];
    for (const [index, { payment }] of plan.rows.entries()) codes[payment] = list.codeOf(index);
    const added = (code = "") => (app === undefined ? [code] : [code, `${app}#/pay?list=${code}`]);
    const rows = table.payments.map(({ cells }, at) => [...cells.map(spreadsheetText), ...added(codes[at])]);
    const names = [...table.names.map(spreadsheetText), "claim code", ...(app === undefined ? [] : ["link"])];
    const path = this.path(list.id, "codes.csv");
    // The mark tells Excel that it is UTF-8.
    await this.#save(path, `\uFEFF${Papa.unparse([names, ...rows], { delimiter: table.separator })}\r\n`);
    return path;
  }

  #save(path: string, text: string): Promise<void> {
    return writePrivate(path, text, true).catch((cause: unknown) => {
      throw cliError("USAGE", `${path} cannot be written.`, { cause, hint: "Choose another folder with --out." });
    });
  }
}
