/** Reads what one task printed as rows of values, each as the program wrote it. */
import Papa from "papaparse";
import { jsonMembers } from "./json-members.ts";
import { isNumberCell } from "./summaries.ts";

type Cells = readonly string[];

export type OutputRows =
  | { readonly kind: "objects"; readonly rows: readonly ReadonlyMap<string, string>[] }
  /** All rows have the same length. The first one may be a header. */
  | { readonly kind: "cells"; readonly rows: readonly Cells[] };

/** Commas come last, because the other kinds of table have them within numbers. */
const SEPARATORS = ["\t", ";", ","];
/** A number with commas between its thousands, alone or in a sentence. */
const GROUPED_NUMBER = /(^|[\s:=\p{Sc}])[-+]?\d{1,3}(,\d{3})+(\.\d+)?($|\s)/u;

/** Undefined unless the output is one JSON object, an object on each line, or CSV or TSV with numbers. */
export function outputRows(output: string): OutputRows | undefined {
  const text = output
    .replace(/^\uFEFF/, "")
    .replaceAll("\r\n", "\n")
    .replace(/(?<!\n)\n+$/, "");
  if (text.startsWith("{")) {
    const whole = fieldsOf(text);
    const rows = whole === undefined ? text.split("\n").map(fieldsOf) : [whole];
    return rows.every((row) => row !== undefined) ? { kind: "objects", rows } : undefined;
  }
  for (const separator of SEPARATORS) {
    const rows = text.includes(separator) ? cellsOf(text, separator) : undefined;
    if (rows !== undefined) return { kind: "cells", rows };
  }
  return undefined;
}

function fieldsOf(text: string): ReadonlyMap<string, string> | undefined {
  const members = text.startsWith("{") ? jsonMembers(text) : undefined;
  const fields = new Map(members?.map(([name, written]) => [name, cellOf(written)]));
  // One column cannot hold both values of a repeated name.
  return fields.size === members?.length ? fields : undefined;
}

function cellOf(written: string): string {
  if (written === "null") return "";
  return written.startsWith('"') ? JSON.parse(written) : written;
}

function cellsOf(text: string, delimiter: string): Cells[] | undefined {
  const { data, errors } = Papa.parse<string[]>(text, { delimiter, newline: "\n" });
  const width = data[0]?.length ?? 0;
  if (errors.length > 0 || width < 2 || data.some((row) => row.length !== width)) return undefined;
  if (data.length === 1 && delimiter === "," && GROUPED_NUMBER.test(text)) return undefined;
  // Prose has commas too, and so have lists in brackets.
  const isTable = data.some((row) => row.some(isNumberCell)) && !/^[[(].*[\])]$/s.test(text);
  return isTable ? data.map((row) => row.map((cell) => cell.trim())) : undefined;
}
