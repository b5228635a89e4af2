/** The files of a result that spot checks leave out: docs/reference/verification.md, "How results are compared". */

export const PATTERNS_EXPECTED =
  "file names such as `*.log,times.txt`, in up to 500 characters and with a single `*` as the only wildcard";

export const arePatterns = (text: unknown): boolean =>
  typeof text === "string" && text.length <= 500 && !/\*\*|[?[\]{}\p{C}]/u.test(text);

/** Whether `*` can stand for parts of a name so that the pattern gives it. Names come from workers, so it never backtracks. */
export function matchesName(pattern: string, name: string): boolean {
  const [first = "", ...others] = pattern.split("*");
  const last = others.pop();
  if (last === undefined) return name === pattern;
  let at = first.length;
  for (const part of others) {
    const found = name.indexOf(part, at);
    if (found < 0) return false;
    at = found + part.length;
  }
  return name.startsWith(first) && name.slice(at).endsWith(last);
}

function matchesPath(pattern: string, path: string): boolean {
  const names = path.split("/");
  if (!pattern.includes("/")) return names.some((name) => matchesName(pattern, name));
  const parts = pattern.replace(/^(\/out|\.)?\//, "").split("/");
  return parts.length <= names.length && parts.every((part, i) => matchesName(part, names[i] as string));
}

/** @param patterns Separated by commas. @param path Within /out. */
export function isIgnored(patterns: string, path: string): boolean {
  return patterns.split(",").some((pattern) => matchesPath(pattern.trim().replace(/\/$/, ""), path));
}
