import { format, inspect } from "./inspect.ts";
import { framed } from "./layout.ts";
import { encode, write } from "./system.ts";

/** Of the open groups. */
let indent = "";

const print =
  (fd: number) =>
  (...values: unknown[]): void => {
    const text = format(...values);
    write(fd, encode(`${indent === "" ? text : text.replace(/^/gm, indent)}\n`));
  };
const [log, error] = [print(1), print(2)];
const nothing = (): void => {};
const isObject = (value: unknown): value is Record<string, unknown> => typeof value === "object" && value !== null;

function table(data: unknown, wanted?: readonly string[]): void {
  if (!isObject(data) || data instanceof Map || data instanceof Set) {
    log(data);
    return;
  }
  const values = Object.values(data);
  const columns = wanted ?? [...new Set(values.filter(isObject).flatMap(Object.keys))];
  const rows = Object.entries(data).map(([index, row]) => [
    index,
    ...columns.map((column) => (isObject(row) && column in row ? inspect(row[column], 0) : "")),
    isObject(row) ? "" : inspect(row),
  ]);
  log(framed([["(index)", ...columns, ...(values.every(isObject) ? [] : ["Values"])], ...rows]));
}

export const console = {
  log,
  info: log,
  debug: log,
  table,
  dir: (value: unknown, { depth }: { depth?: number | null } = {}) =>
    log(inspect(value, depth === null ? Number.POSITIVE_INFINITY : depth)),
  error,
  warn: error,
  trace: error,
  assert: (holds: unknown, ...values: unknown[]) => {
    if (!holds) error("Assertion failed", ...values);
  },
  time: nothing,
  timeEnd: nothing,
  group: (...label: unknown[]) => {
    if (label.length > 0) log(...label);
    indent += "  ";
  },
  groupEnd: () => {
    indent = indent.slice(2);
  },
};
