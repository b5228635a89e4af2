// Version specifiers of PEP 440, for comparing with final releases whose versions are fixed.

const CLAUSE = /^\s*(~=|===?|!=|<=?|>=?)\s*(\d+(?:\.\d+)*)(\.\*|(?:a|b|rc|\.post|\.dev)\d+)?\s*$/;

export const isSpecifier = (text: string): boolean => text.split(",").every((clause) => CLAUSE.test(clause));

/** Only release numbers count, and `==3.12` stands for `==3.12.*`. False if the text is no specifier. */
export function satisfies(version: string, specifier: string): boolean {
  const release = (/^[\d.]*\d/.exec(version)?.[0] ?? "").split(".").map(Number);
  const startsWith = (prefix: readonly number[]): boolean => prefix.every((part, i) => part === (release[i] ?? 0));
  const holds = (clause: string): boolean => {
    const [, operator = "", text = ""] = CLAUSE.exec(clause) ?? [];
    const bound = text.split(".").map(Number);
    const length = Math.max(release.length, bound.length);
    const order = Array.from({ length }, (_, i) => (release[i] ?? 0) - (bound[i] ?? 0)).find(Boolean) ?? 0;
    if (operator === "~=") return order >= 0 && startsWith(bound.slice(0, -1));
    if (operator.startsWith("==") || operator === "!=") return startsWith(bound) === (operator !== "!=");
    return order === 0 ? operator.endsWith("=") : operator.startsWith(order > 0 ? ">" : "<");
  };
  return specifier.split(",").every(holds);
}
