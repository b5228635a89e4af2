/** Tells a header from a first row of data, by comparing its cells with the columns below them. */
import { isMissingCell, isNumberCell } from "./summaries.ts";

export const YEAR: RegExp = /^(19|20)\d\d$/;
const DATE_OR_TIME = /^(\d{1,4}[-/.]\d\d?[-/.]\d{1,4}|\d\d?:\d\d)\b/;
const EXTENSION = /\.[A-Za-z]\w{0,7}$/;
const FOLDER = /^.*[/\\](?=.)/;
const INTEGER = /^\d+$/;
/** Usual names of columns, which are hardly ever values. */
const COLUMN_NAME =
  /^((sample|subject|patient|gene|feature|run|file|user|first|last)[ _.-]?(id|name)?|id|name|path|url|input|key|label|value|text|word|date|time|year|group|condition|city|country|region|item|이름|번호|도시|지역|항목)$/i;
/** Rows from which a column counts as one of fractions. */
const ENOUGH_ROWS = 3;

type Cells = readonly string[];

/** `cell` is the evidence: it looks like the values below it. */
export type FirstRow = { readonly kind: "header" | "unknown" } | { readonly kind: "data"; readonly cell: string };

export function judgeFirstRow(first: Cells, below: readonly Cells[]): FirstRow {
  // Concatenated files repeat their header.
  const rows = below.filter((row) => row.length !== first.length || row.some((cell, at) => cell !== first[at]));
  const columns = first
    .map((cell, at) => ({ cell, values: rows.map((row) => row[at] ?? "").filter(hasValue) }))
    .filter(({ cell }) => hasValue(cell));
  const path = columns.find(({ cell, values }) => values.some((value) => areSimilarPaths(cell, value)));
  if (path !== undefined) return { kind: "data", cell: path.cell };
  if (columns.some(({ cell, values }) => COLUMN_NAME.test(cell) && !values.includes(cell))) return { kind: "header" };
  const hasYears = first.filter((cell) => YEAR.test(cell)).length > 1;
  const names = columns.filter(({ cell, values }) => differsInType(cell, values));
  const data = columns.filter(({ cell, values }) => resembles(cell, values, hasYears));
  if (data[0] !== undefined && data.length > names.length) return { kind: "data", cell: data[0].cell };
  return { kind: names.length > data.length ? "header" : "unknown" };
}

const hasValue = (cell: string): boolean => cell !== "" && !isMissingCell(cell);

function typeOf(cell: string): "date" | "number" | "path" | "text" {
  if (DATE_OR_TIME.test(cell)) return "date";
  if (isNumberCell(cell)) return "number";
  return EXTENSION.test(cell) || FOLDER.test(cell) ? "path" : "text";
}

function areSimilarPaths(one: string, other: string): boolean {
  const share = (part: RegExp): boolean =>
    part.test(one) && part.exec(one)?.[0].toLowerCase() === part.exec(other)?.[0].toLowerCase();
  return typeOf(one) === "path" && (share(EXTENSION) || share(FOLDER));
}

function differsInType(cell: string, values: Cells): boolean {
  const types = new Set(values.map(typeOf));
  return types.size > 0 && !types.has("text") && !types.has(typeOf(cell));
}

/** @param hasYears Whether several cells of the first row are years. */
function resembles(cell: string, values: Cells, hasYears: boolean): boolean {
  const type = typeOf(cell);
  const alike = values.filter((value) => typeOf(value) === type);
  if (type === "text" || type === "path") return alike.some((value) => shapeOf(value) === shapeOf(cell));
  // Years, doses and time points name the columns of wide tables.
  if (hasYears && YEAR.test(cell)) return alike.some((value) => YEAR.test(value));
  if (INTEGER.test(cell) && alike.length >= ENOUGH_ROWS) return alike.some((value) => INTEGER.test(value));
  return alike.length > 0;
}

const shapeOf = (cell: string): string => cell.toLowerCase().replace(/\d+/g, "0");
