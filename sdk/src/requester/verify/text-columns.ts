/** Finds the columns of a text: of tables, of JSON, and of lines such as `loss=0.5`. */
import { holdsVectors } from "./columns.ts";

/** The name before a value or a list, as in `"loss": [` and `loss=`. */
const LABEL = /(\w+)["']?\s*[:=][\s[]*$/;
const LABEL_CHARACTERS = 80;

/** A line, a list in brackets, or what follows a label. */
interface Row {
  readonly label: string;
  readonly isList: boolean;
  /** Whether its numbers are different quantities, even if no other row is like it. */
  isRecord: boolean;
  /** For each of its numbers, the field that holds it. */
  readonly fields: string[];
}

const delimitersIn = (text: string): number => text.split(/[,;\t]/).length - 1;

/** @param parts A text, split at its numbers. */
function rowsOf(parts: readonly string[]): Row[] {
  const rows: Row[] = [];
  let isList = false;
  let field = 0;
  let place = 0;
  for (let at = 0; at < parts.length - 1; at += 2) {
    const gap = parts[at] as string;
    const end = gap.slice(-LABEL_CHARACTERS);
    const label = LABEL.exec(end)?.[1];
    const brackets = gap.lastIndexOf("[") - gap.lastIndexOf("]");
    if (brackets !== 0) isList = brackets > 0;
    let row = rows.at(-1);
    if (row === undefined || label !== undefined || brackets > 0 || (!isList && gap.includes("\n"))) {
      const inherited = isList ? row?.label : undefined;
      row = { label: label ?? inherited ?? "", isList, isRecord: end.includes('["tuple",'), fields: [] };
      rows.push(row);
      field = isList || label !== undefined ? 0 : delimitersIn(gap.slice(gap.lastIndexOf("\n") + 1));
      place = 0;
    } else {
      const delimiters = delimitersIn(gap);
      row.isRecord ||= /\p{L}/u.test(gap) || (!isList && delimiters > 0);
      field += delimiters;
      place = delimiters > 0 ? 0 : place + 1;
    }
    row.fields.push(`${field}.${place}`);
  }
  return rows;
}

/**
 * For each number of a text, the indexes of all numbers in its column. A vector is one column.
 *
 * @param parts The text, split at its numbers.
 */
export function textColumns(parts: readonly string[]): (readonly number[])[] {
  const rows = rowsOf(parts);
  const shapeOf = ({ label, isList, fields }: Row): string => `${label} ${isList} ${fields.length}`;
  const heights = new Map<string, number>();
  for (const row of rows) heights.set(shapeOf(row), (heights.get(shapeOf(row)) ?? 0) + 1);
  const columns = new Map<string, number[]>();
  const byNumber: number[][] = [];
  for (const [at, row] of rows.entries()) {
    const height = heights.get(shapeOf(row)) as number;
    const width = row.fields.length;
    const isVector = (height === 1 && width > 1 && !row.isRecord) || holdsVectors(height, width);
    // Lines with empty cells have fewer numbers, but belong to the same table.
    const table = row.isList ? shapeOf(row) : row.label;
    for (const field of row.fields) {
      const key = isVector ? `${at}` : `${table} ${field}`;
      const column = columns.get(key) ?? [];
      columns.set(key, column);
      column.push(byNumber.length);
      byNumber.push(column);
    }
  }
  return byNumber;
}
