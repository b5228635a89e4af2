/** Tells a header from a first row of data, by comparing its cells with the columns below them. */
import { isMissingCell, isNumberCell, judgeUnits } from "./summaries.ts";

export const YEAR: RegExp = /^(19|20)\d\d$/;
const DATE_OR_TIME = /^(\d{1,4}[-/.]\d\d?[-/.]\d{1,4}|\d\d?:\d\d)\b/;
const EXTENSION = /\.[A-Za-z]\w{0,7}$/;
const FOLDER = /^.*[/\\](?=.)/;
const INTEGER = /^\d+$/;
/** Usual names of columns, which are hardly ever values. */
const COLUMN_NAME =
  /^((sample|subject|patient|gene|feature|file)[ _.-]?(id|name)?|(run|user|first|last)[ _.-]?(id|name)|\w+[ _.-](id|name|path)|id|name|path|url|accession|species|tissue|smiles|condition|city|country|region|이름|번호|도시|지역|항목)$/i;
/** Usual names of columns that are also values, as `input` is the name of a control sample. */
const COMMON_WORD =
  /^(run|user|input|key|label|value|count|score|text|word|date|time|year|group|item|model|method|treatment|sequence|prompt|query|question|title|dir|directory|folder|값)$/i;
/** Rows from which a column counts as one of fractions. */
const ENOUGH_ROWS = 3;
/** The share of a column's values that may be remarks such as `failed`, among numbers, dates or paths. */
const STRAY_SHARE = 0.2;

type Cells = readonly string[];

/** `cell` is the evidence: it looks like the values below it. */
export type FirstRow = { readonly kind: "header" | "unknown" } | { readonly kind: "data"; readonly cell: string };

export function judgeFirstRow(first: Cells, below: readonly Cells[]): FirstRow {
  // Concatenated files repeat their header.
  const others = below.filter((row) => row.length !== first.length || row.some((cell, at) => cell !== first[at]));
  const rows = judgeUnits(others[0] ?? [], others.slice(1)) === "data" ? others : others.slice(1);
  const columns = first
    .map((cell, at) => ({ cell, values: rows.map((row) => row[at] ?? "").filter(hasValue) }))
    .filter(({ cell }) => hasValue(cell));
  const path = columns.find(({ cell, values }) => values.some((value) => areSimilarPaths(cell, value)));
  if (path !== undefined) return { kind: "data", cell: path.cell };
  const hasYears = first.filter((cell) => YEAR.test(cell)).length > 1;
  const names = columns.filter(({ cell, values }) => differsInType(cell, values));
  const data = columns.filter(({ cell, values }) => resembles(cell, values, hasYears));
  // A wide table has several numbers in its header. One alone is more likely a value.
  const hasOneNumber = data.filter(({ cell }) => isNumberCell(cell) && !YEAR.test(cell)).length === 1;
  const isNamed = ({ cell, values }: (typeof columns)[number]): boolean =>
    COLUMN_NAME.test(cell)
      ? !hasOneNumber && !values.includes(cell)
      : COMMON_WORD.test(cell) && data.length === 0 && !values.some(isColumnName);
  if (columns.some(isNamed)) return { kind: "header" };
  if (data[0] !== undefined && data.length > names.length) return { kind: "data", cell: data[0].cell };
  return { kind: names.length > Math.min(data.length, 1) ? "header" : "unknown" };
}

/** Whether columns often have this name. */
export const isColumnName = (cell: string): boolean => COLUMN_NAME.test(cell) || COMMON_WORD.test(cell);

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
  const types = values.map(typeOf);
  const alike = types.filter((type) => type === "text" || type === typeOf(cell));
  return types.length > 0 && alike.length <= STRAY_SHARE * types.length && !values.includes(cell);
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
