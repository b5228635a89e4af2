/** Splits JSON without parsing its numbers, which would change `1.0` and round long integers. */

const STRING = /"[^"\\]*(?:\\.[^"\\]*)*"/.source;
const STRUCTURE = new RegExp(`${STRING}|[[\\]{},:]`, "g");
/** Python's `json.dumps` writes these words for numbers that JSON does not have. */
const NOT_FINITE = new RegExp(`(${STRING})|NaN|-?Infinity`, "g");

/** A member of an object, or an element of an array, whose name is then its index. */
export type JsonMember = readonly [name: string, written: string];

/** The members of a JSON object or array, each value exactly as it is written. Undefined for any other text. */
export function jsonMembers(text: string): JsonMember[] | undefined {
  if (!/^\s*[[{]/.test(text) || !isJson(text)) return undefined;
  const members: JsonMember[] = [];
  let depth = 0;
  let from = 0;
  let name: string | undefined;
  for (const { 0: token, index } of text.matchAll(STRUCTURE)) {
    if (token === "[" || token === "{") {
      if (depth++ === 0) from = index + 1;
    } else if (!token.startsWith('"')) {
      if (depth === 1) {
        const written = text.slice(from, index).trim();
        if (token === ":") name = JSON.parse(written);
        else if (written !== "") members.push([name ?? String(members.length), written]);
        from = index + 1;
      }
      if (token === "]" || token === "}") depth--;
    }
  }
  return members;
}

function isJson(text: string): boolean {
  try {
    JSON.parse(text.replace(NOT_FINITE, (_, string: string | undefined) => string ?? "null"));
    return true;
  } catch {
    return false;
  }
}
