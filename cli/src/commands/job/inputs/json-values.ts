import { cliError } from "../../../errors.ts";
import { excerpt, type Text } from "./reading.ts";

/** A value of a JSON file. */
export interface JsonValue {
  readonly value: unknown;
  /** As it is written, on one line: `1.0` and numbers of twenty digits stay what they are. */
  readonly text: string;
  /** Its file and line, for messages. */
  readonly where: string;
}

/** Strings, and the signs that give JSON its form. */
const TOKEN = /"[^"\\]*(?:\\.[^"\\]*)*"|[[\]{},]/g;
const FORMS =
  'Write one value per line, or one array of values: [{"args": ["1"]}, {"args": ["2"]}]. For plain text, use --lines.';

/** The values of a file that has one a line, or one array of them. Throws CliError USAGE naming the line. */
export async function* jsonValues(text: Text): AsyncGenerator<JsonValue> {
  const written = (await isArray(text)) ? elementsOf(text) : filledLines(text);
  for await (const [line, source] of written) {
    const where = `${text.name}, line ${line}`;
    const value = parsed(source);
    if (value === undefined) throw notJson(where, source);
    yield { value, text: source, where };
  }
}

/** Strings, and words that other languages write where JSON does not allow them. */
const FOREIGN = /"[^"\\]*(?:\\.[^"\\]*)*"|(-?\b(?:NaN|Infinity|nan|inf|None|True|False|undefined)\b|')/g;

/** Says why a text is not JSON, and where. */
function notJson(where: string, source: string): Error {
  const found = source.matchAll(FOREIGN).find(([, word]) => word !== undefined);
  if (found !== undefined && /^([[{]|\S+$)/.test(source)) {
    const [word] = found;
    const hint = /nan|inf/i.test(word)
      ? "Write null or a string instead. In Python, json.dumps(value, allow_nan=False) finds such numbers. To pass each line unchanged, use --lines."
      : "JSON has double quotes, true, false and null. In Python, write values with json.dumps. To pass each line unchanged, use --lines.";
    const what = word === "'" ? "a single quote" : word;
    return cliError("USAGE", `${where} is not JSON: ${what} at character ${found.index + 1} is not allowed.`, { hint });
  }
  let reason = "";
  try {
    JSON.parse(source);
  } catch (error) {
    reason = (error as SyntaxError).message.replace(/ \(line .*\)$| is not valid JSON$/, "");
  }
  return cliError("USAGE", `${where} is not JSON: ${excerpt(reason)}.`, { hint: FORMS });
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}

async function* filledLines({ lines }: Text): AsyncGenerator<readonly [number, string]> {
  let number = 0;
  for await (const line of lines()) {
    number++;
    if (line.trim() !== "") yield [number, line.trim()];
  }
}

/** Whether it is one array, and not one in each line. */
async function isArray(text: Text): Promise<boolean> {
  let first: string | undefined;
  for await (const [, line] of filledLines(text)) {
    if (first !== undefined) return parsed(first) === undefined;
    if (!line.startsWith("[")) return false;
    first = line;
  }
  return first !== undefined;
}

/** The elements of an array, one at a time, each with the line where it begins. */
async function* elementsOf(text: Text): AsyncGenerator<readonly [number, string]> {
  let depth = 0;
  let closed = false;
  let parts: string[] = [];
  let begin = 0;
  const keep = (part: string, number: number): void => {
    if (part.trim() === "") return;
    if (closed)
      throw cliError("USAGE", `${text.name}, line ${number}: unexpected text after the array.`, { hint: FORMS });
    if (parts.push(part.trim()) === 1) begin = number;
  };
  for await (const [number, line] of filledLines(text)) {
    let from = 0;
    for (const { 0: token, index } of line.matchAll(TOKEN)) {
      if (closed) break;
      if (token === "[" || token === "{") {
        if (depth++ === 0) from = index + 1;
      } else if (token === "," ? depth === 1 : !token.startsWith('"') && --depth === 0) {
        keep(line.slice(from, index), number);
        if (parts.length > 0) yield [begin, parts.join(" ")];
        [parts, from, closed] = [[], index + 1, depth === 0];
      }
    }
    keep(line.slice(from), number);
  }
  if (!closed) throw cliError("USAGE", `${text.name} ends in the middle of its array.`, { hint: FORMS });
}
