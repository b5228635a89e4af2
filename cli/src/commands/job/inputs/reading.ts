import type { TaskInput } from "@conun/sdk/internal";
import { wordsOf } from "../../../output/words.ts";

/** A text that inputs are made of. */
export interface Text {
  /** What messages call it. */
  readonly name: string;
  /** Where relative paths in it begin. */
  readonly folder: string;
  /** Its lines, anew each time. */
  readonly lines: () => AsyncIterable<string>;
}

/** Inputs as a table shows them, a row for each task. */
export interface InputRows {
  readonly columns: readonly string[];
  /** What stood between the cells, if they come from a table. */
  readonly separator?: string;
  /** @param onLine Called before each row with its line in the file, where that is known. */
  readonly read: (onLine?: (line: number) => void) => AsyncIterable<readonly string[]> | Iterable<readonly string[]>;
}

/** How a text is made into inputs. What it says of itself holds once all of it was read. */
export interface Reading {
  readonly read: () => AsyncIterable<TaskInput>;
  readonly rows: InputRows;
  /** What a person has to know of it. */
  readonly notes: () => readonly string[];
  /** Tells it from other ways to read the same text; nothing for the plain one, by which stored work is found. */
  readonly variant: () => readonly string[];
}

/** Characters of a file that a message quotes. */
const QUOTED = 200;

/** Words of a file in a message: one line, and nothing that commands a terminal. */
export function excerpt(text: string): string {
  const line = wordsOf(Buffer.from(text.slice(0, QUOTED))).replace(/\s+/g, " ");
  return text.length > QUOTED ? `${line} ...` : line;
}

/** Names that a note lists. */
export const LISTED = 20;

/** The first of some names, and how many more there are. */
export function listed(names: readonly string[]): string {
  const more = names.length > LISTED ? ` and ${names.length - LISTED} more` : "";
  return `${names.slice(0, LISTED).map(excerpt).join(", ")}${more}`;
}

/** Each line is the standard input of a task. */
export function readLines({ lines }: Text): Reading {
  const rows = async function* (onLine?: (line: number) => void): AsyncGenerator<readonly string[]> {
    let number = 0;
    for await (const line of lines()) {
      onLine?.(++number);
      yield [line];
    }
  };
  return { read: lines, rows: { columns: ["input"], read: rows }, notes: () => [], variant: () => [] };
}
