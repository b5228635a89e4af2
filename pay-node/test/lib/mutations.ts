import * as fc from "fast-check";

type Path = readonly string[];

const pathsOf = (value: unknown, path: Path = []): Path[] =>
  typeof value === "object" && value !== null
    ? Object.entries(value).flatMap(([key, part]) => [[...path, key], ...pathsOf(part, [...path, key])])
    : [];

export const valueAt = (value: unknown, path: Path): unknown => path.reduce((part, key) => Object(part)[key], value);

const ODD = [
  undefined,
  null,
  "",
  "0",
  "-1",
  "1e9",
  "0x",
  0,
  -1,
  2 ** 53,
  `${2n ** 256n}`,
  [],
  {},
  "__proto__",
  "\ud800",
];
const DEEP = JSON.parse(`${"[".repeat(1500)}${"]".repeat(1500)}`);

/** A text with one character replaced by another of its kind, so that it mostly still parses. */
export const withTypo = (text: string) =>
  fc.tuple(fc.nat(text.length - 1), fc.nat(8)).map(([from, shift]) => {
    // From the end: most of the small numbers that are drawn would hit a prefix.
    const at = text.length - 1 - from;
    const kind = ["0123456789", "abcdef", "ABCDEFGHIJKLMNOPQRSTUVWXYZ"].find((one) => one.includes(text[at] as string));
    const other = kind?.[(kind.indexOf(text[at] as string) + 1 + (shift % (kind.length - 1))) % kind.length] ?? "7";
    return text.slice(0, at) + other + text.slice(at + 1);
  });

/** Seeded copies of a valid message, each with one field changed or removed. */
export async function mutationsOf<T>(valid: T, numRuns: number): Promise<{ path: Path; mutant: T }[]> {
  const mutation = fc.constantFrom(...pathsOf(valid)).chain((path) => {
    const old = valueAt(valid, path);
    const near = typeof old === "string" && old !== "" ? withTypo(old) : fc.nat();
    const value = fc.oneof(
      { arbitrary: near, weight: 3 },
      fc.constantFrom(...ODD, DEEP),
      fc.jsonValue({ maxDepth: 2 }),
    );
    return value.filter((one) => JSON.stringify(one) !== JSON.stringify(old)).map((one) => ({ path, one }));
  });
  return (await fc.sample(fc.noBias(mutation), numRuns)).map(({ path, one }) => {
    const mutant = structuredClone(valid);
    Object(valueAt(mutant, path.slice(0, -1)))[path.at(-1) as string] = one;
    return { path, mutant };
  });
}

/** Seeded header values that are no message at all: text, and base64 of bytes and of JSON. */
export function garbage(numRuns: number): Promise<string[]> {
  const base64 = (data: string | Uint8Array) => Buffer.from(data).toString("base64");
  const text = fc.string({ unit: "grapheme-ascii" });
  return fc.sample(fc.oneof(text, fc.uint8Array().map(base64), fc.json().map(base64)), numRuns);
}

/** Whether two values are one to a verifier, which ignores the case of hex digits and reads numbers with `BigInt`. */
export function meansTheSame(a: unknown, b: unknown): boolean {
  try {
    return BigInt(a as string) === BigInt(b as string);
  } catch {
    return false;
  }
}
