/** Turns what a program writes for a terminal into lines of plain text. */

/** A longer line is broken. This also bounds what an unterminated control sequence can hide. */
const MAX_LINE = 8_192;
const ESC = "\\x1b";
/** Command strings, control sequences and other escapes of ECMA-48, also if the text ends within them. */
const SEQUENCE = new RegExp(
  [`${ESC}[\\]PX^_][^\\x07\\x9c${ESC}]*`, `(?:${ESC}\\[|\\x9b)[0-?]*[ -/]*[@-~]?`, `${ESC}[ -/]*[0-~]?`].join("|"),
  "g",
);
/** Joiners stay, because some scripts and emoji need them. */
const INVISIBLE = /(?!\t|\p{Join_Control})[\p{Cc}\p{Cf}\p{Cs}\p{Zl}\p{Zp}]/gu;

/** Text without control sequences, line breaks and characters that change the direction of writing. */
export const plainLine = (raw: string): string => withBackspaces(raw.replace(SEQUENCE, "")).replace(INVISIBLE, "");

function withBackspaces(text: string): string {
  if (!text.includes("\b")) return text;
  const cells: string[] = [];
  let column = 0;
  for (const character of text) {
    if (character === "\b") column = Math.max(0, column - 1);
    else cells[column++] = character;
  }
  return cells.join("");
}

/** A line is cleaned as a whole, so it does not matter where the chunks of its bytes end. */
export class LineReader {
  readonly #decoder = new TextDecoder();
  #open = "";
  /** What the line showed at its last carriage return. It counts until other text replaces it. */
  #drawn = "";

  /** The line that has not ended yet. */
  get partial(): string {
    const text = plainLine(this.#open);
    return text.trim() === "" ? this.#drawn : text;
  }

  /** @returns The lines that these bytes complete. */
  read(bytes: Uint8Array): string[] {
    const lines: string[] = [];
    for (const part of this.#decoder.decode(bytes, { stream: true }).split(/([\r\n])/)) {
      if (part === "\n") lines.push(this.partial);
      if (part === "\n" || part === "\r") {
        this.#drawn = part === "\r" ? this.partial : "";
        this.#open = "";
      } else this.#open += part;
      while (this.#open.length > MAX_LINE) lines.push(this.#break());
    }
    return lines;
  }

  #break(): string {
    const splitsPair = (this.#open.codePointAt(MAX_LINE - 1) ?? 0) > 0xffff;
    const first = this.#open.slice(0, splitsPair ? MAX_LINE - 1 : MAX_LINE);
    this.#open = this.#open.slice(first.length);
    return plainLine(first);
  }
}

/** A whole log as plain text. */
export function plainLog(log: Uint8Array): string {
  const reader = new LineReader();
  return [...reader.read(log), reader.partial].join("\n").trimEnd();
}
