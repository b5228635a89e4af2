import { Buffer } from "./bytes.ts";
import { braces, inColumns, lines } from "./layout.ts";

const DEPTH = 2;
const MANY = 100;

const isPlain = (value: object): boolean => {
  const prototype = Object.getPrototypeOf(value);
  return prototype === null || prototype === Object.prototype;
};
const quote = (text: string): string =>
  text.includes("'") && !text.includes('"')
    ? JSON.stringify(text)
    : `'${JSON.stringify(text).slice(1, -1).replaceAll('\\"', '"').replaceAll("'", "\\'")}'`;

/** A value as people read it, much like Node prints it. */
export function inspect(value: unknown, depth = DEPTH, above: readonly unknown[] = []): string {
  if (typeof value === "string") return quote(value);
  if (typeof value === "bigint") return `${value}n`;
  if (Object.is(value, -0)) return "-0";
  if (typeof value === "function") return `[${isClass(value) ? "class" : "Function"}: ${value.name || "(anonymous)"}]`;
  if (typeof value !== "object" || value === null) return String(value);
  if (above.includes(value)) return "[Circular]";
  if (value instanceof Error) return errorText(value);
  if (value instanceof Date) return Number.isNaN(value.getTime()) ? "Invalid Date" : value.toISOString();
  if (value instanceof RegExp) return String(value);
  if (value instanceof Buffer) {
    const more = value.length > 50 ? ` ... ${value.length - 50} more bytes` : "";
    return `<Buffer ${value.toString("hex").slice(0, 100).match(/../g)?.join(" ") ?? ""}${more}>`;
  }
  if (value instanceof Promise) return "Promise { ... }";
  const inner = (one: unknown): string => inspect(one, depth - 1, [...above, value]);
  const list = value as ArrayLike<unknown> & object;
  const name = value.constructor?.name ?? "";
  const isList = Array.isArray(value) || (ArrayBuffer.isView(value) && !(value instanceof DataView));
  if (depth < 0 && (isList ? list.length : Object.keys(value).length) > 0) {
    return isList ? "[Array]" : `[${name || "Object"}]`;
  }
  const indent = 2 * above.length;
  if (isList) {
    const items = Array.from({ length: Math.min(list.length, MANY) }, (_, at) => list[at]);
    const shown = items.map(inner);
    const more = list.length - MANY;
    const rest = more > 0 ? [`... ${more} more item${more > 1 ? "s" : ""}`] : [];
    const head = Array.isArray(value) ? "" : `${name}(${list.length}) `;
    const isNumeric = items.every((item) => typeof item === "number" || typeof item === "bigint");
    const rows = inColumns(shown, isNumeric, indent, more > 0);
    return rows ? lines(head, [...rows, ...rest], "[]") : braces(head, [...shown, ...rest], "[]", indent);
  }
  if (value instanceof Map) {
    const entries = [...value].map(([key, one]) => `${inner(key)} => ${inner(one)}`);
    return braces(`Map(${value.size}) `, entries, "{}", indent);
  }
  if (value instanceof Set) return braces(`Set(${value.size}) `, [...value].map(inner), "{}", indent);
  const fields = Object.entries(value).map(
    ([key, one]) => `${/^[a-z_]\w*$/i.test(key) ? key : quote(key)}: ${inner(one)}`,
  );
  return braces(isPlain(value) ? "" : `${name} `, fields, "{}", indent);
}

const isClass = (value: object): boolean => String(value).startsWith("class");

/** Message and stack, causes included. */
export function errorText(error: Error): string {
  const head = `${error.name}: ${error.message}`;
  // Frames of this file, whose name is "$", and of the engine tell nobody anything.
  const frames = (error.stack ?? "").split("\n").filter((line) => line !== "" && !/\(\$:|\(native\)/.test(line));
  const stack = frames.join("\n");
  const own = stack.startsWith(head) ? stack : [head, stack].filter((part) => part !== "").join("\n");
  return error.cause === undefined ? own : `${own}\n  [cause]: ${inspect(error.cause)}`;
}

/** What `console.log` prints of its arguments, with Node's placeholders. */
export function format(...values: readonly unknown[]): string {
  const rest = [...values];
  const parts: string[] = [];
  if (typeof rest[0] === "string" && rest.length > 1) {
    const text = rest.shift() as string;
    parts.push(
      text.replace(/%[sdifjoOc%]/g, (mark) => {
        if (mark === "%%") return "%";
        if (rest.length === 0) return mark;
        const value = rest.shift();
        if (mark === "%s") return typeof value === "string" ? value : inspect(value, 0);
        if (mark === "%d" || mark === "%f") return String(Number(value));
        if (mark === "%i") return String(Math.trunc(Number(value)));
        if (mark === "%j") return JSON.stringify(value) ?? "undefined";
        return mark === "%c" ? "" : inspect(value, 4);
      }),
    );
  }
  for (const value of rest) parts.push(typeof value === "string" ? value : inspect(value));
  return parts.join(" ");
}
