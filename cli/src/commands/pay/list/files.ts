/** What is written beside a table: for each list its file, and the table again with each receiver's code. */
import { readFile, rm } from "node:fs/promises";
import { dirname, join, parse } from "node:path";
import type { Hex } from "@conun/sdk";
import { writePrivate } from "@conun/sdk/internal/node";
import type { PayTable } from "@conun/sdk/internal/pay";
import type { ListPlan, PayList } from "@conun/sdk/pay";
import { csvLine } from "@conun/sdk/tables";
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

  /** For a mail merge. @returns The path. */
  async writeCodes(list: PayList, table: PayTable, plan: ListPlan, app: string | undefined): Promise<string> {
    const codes: string[] = [];
    for (const [index, { payment }] of plan.rows.entries()) codes[payment] = list.codeOf(index);
    const added = (code = "") => (app === undefined ? [code] : [code, `${app}#/pay?list=${code}`]);
    const rows = table.payments.map(({ cells }, at) => [...cells, ...added(codes[at])]);
    const names = [...table.names, "claim code", ...(app === undefined ? [] : ["link"])];
    const path = this.path(list.id, "codes.csv");
    const lines = [names, ...rows].map((row) => `${csvLine(row, table.separator)}\r\n`);
    // The mark tells Excel that it is UTF-8.
    await this.#save(path, `\uFEFF${lines.join("")}`);
    return path;
  }

  #save(path: string, text: string): Promise<void> {
    return writePrivate(path, text, true).catch((cause: unknown) => {
      throw cliError("USAGE", `${path} cannot be written.`, { cause, hint: "Choose another folder with --out." });
    });
  }
}
