// The transcripts in the manual's `console` blocks: docs/contributing/testing.md, "Examples in the manual".

export interface Step {
  readonly command: string;
  /** The lines that the page shows below it. */
  readonly shown: readonly string[];
}

const OMITTED = "…";
const ID = /0x[0-9a-f]{6,}/gi;
const NUMBER = String.raw`\d[\d,]*(?:\.\d+)?`;
const DURATION = `${NUMBER} (?:ms|s|min|h|days?)\\b`;

/** What differs from one run to the next. A number without a unit is a result, and must be equal. */
const VARYING: readonly (readonly [RegExp, string])[] = [
  [ID, "<id>"],
  [/\b\d{4}-\d\d-\d\d(?:[ T]\d\d:\d\d(?::\d\d)?(?:\.\d+)?Z?)?|\b\d?\d:\d\d(?::\d\d)?\b/g, "<date>"],
  [new RegExp(`${DURATION}(?: ${DURATION})*`, "g"), "<time>"],
  [new RegExp(`${NUMBER} (?:[kMG]B|[KMG]iB)\\b`, "g"), "<size>"],
  [new RegExp(`${NUMBER} (?:CON|ETH|USD|thread-(?:second|minute|hour)s?)\\b`, "g"), "<amount>"],
  [/(?<=127\.0\.0\.1|localhost):\d+/g, ":<port>"],
];

/** A command begins with `$ `, and continues after a final backslash. */
export function stepsOf(transcript: string): Step[] {
  const [before, ...parts] = transcript.split(/^\$ /m);
  if (before !== "") throw new Error("A transcript must begin with a command.");
  return parts.map((part) => {
    const [, command = "", output = ""] = /^((?:.*\\\n)*.*)\n?([\s\S]*)$/.exec(part) ?? [];
    return { command, shown: linesOf(output) };
  });
}

export const linesOf = (text: string): string[] => text.split("\n").filter((line) => line.trim() !== "");

const masked = (line: string): string =>
  VARYING.reduce((text, [pattern, mask]) => text.replace(pattern, mask), line.trim().replace(/\s+/g, " "));

const escaped = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, "\\$&");

function isSameLine(shown: string, printed: string): boolean {
  const parts = masked(shown).split(OMITTED);
  return new RegExp(`^${parts.map(escaped).join(".*")}$`).test(masked(printed));
}

/** @returns The real id for each id that the page shows; undefined if the page shows something else than was printed. */
export function matchOutput(shown: readonly string[], printed: readonly string[]): Map<string, string> | undefined {
  const [line, ...rest] = shown;
  if (line === undefined) return printed.length === 0 ? new Map() : undefined;
  if (line.trim() === OMITTED) {
    for (let skipped = 0; skipped <= printed.length; skipped++) {
      const ids = matchOutput(rest, printed.slice(skipped));
      if (ids !== undefined) return ids;
    }
    return undefined;
  }
  const [first, ...others] = printed;
  const ids = first !== undefined && isSameLine(line, first) ? matchOutput(rest, others) : undefined;
  const real = first?.match(ID) ?? [];
  for (const [at, id] of (line.match(ID) ?? []).entries()) ids?.set(id, real[at] ?? id);
  return ids;
}

/** A command may give the beginning of an id. */
export const withIds = (command: string, ids: ReadonlyMap<string, string>): string =>
  command.replace(ID, (given) => [...ids].find(([id]) => id.startsWith(given))?.[1].slice(0, given.length) ?? given);
