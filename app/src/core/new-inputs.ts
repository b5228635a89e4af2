import type { TaskInputs } from "@conun/sdk";
import type { Inputs } from "./new-draft.ts";
import { MOST_INPUT_BYTES } from "./new-limits.ts";
import { linesOf } from "./new-lines.ts";
import { rowsOf, type TableNotes } from "./new-table.ts";

/** Inputs that are shown, and characters of each. */
const SHOWN = 8;
const MOST_SHOWN = 300;

/** What tasks get, without running any. */
export interface Seen {
  readonly count: number;
  /** What the first tasks read: beginnings of texts, names of files. */
  readonly first: readonly string[];
  readonly bytes: number;
  readonly table?: TableNotes;
}

/** A file that is larger than an input may be. */
export class InputTooLarge extends Error {
  override readonly name = "InputTooLarge";
  readonly path: string;

  constructor(path: string) {
    super(path);
    this.path = path;
  }
}

function* numbers(first: number, last: number): Generator<string> {
  for (let number = first; number <= last; number++) yield String(number);
}

/** The inputs of a job's tasks, one at a time: none of it is held in memory as a whole. */
export function tasksOf(inputs: Inputs): TaskInputs {
  if (inputs.from === "numbers") return numbers(inputs.first, inputs.last);
  if (inputs.from === "lines") return linesOf(inputs.text);
  if (inputs.from === "table") return rowsOf(inputs);
  return inputs.from === "files" ? inputs.files.map(({ content }) => content) : [""];
}

/**
 * Counts the tasks that inputs make, and looks at the first one.
 *
 * @throws InputTooLarge, TableError, and NoText for a file that has no lines.
 */
export async function seeInputs(inputs: Inputs): Promise<Seen> {
  if (inputs.from === "nothing") return { count: 1, first: [], bytes: 0 };
  if (inputs.from === "numbers") {
    const count = Math.max(0, inputs.last - inputs.first + 1);
    return {
      count,
      first: [...numbers(inputs.first, Math.min(inputs.last, inputs.first + SHOWN - 1))],
      bytes: count * 8,
    };
  }
  if (inputs.from === "files") {
    const large = inputs.files.find(({ content }) => content.size > MOST_INPUT_BYTES);
    if (large !== undefined) throw new InputTooLarge(large.path);
    const bytes = inputs.files.reduce((sum, { content }) => sum + content.size, 0);
    return { count: inputs.files.length, first: inputs.files.slice(0, SHOWN).map(({ path }) => path), bytes };
  }
  const first: string[] = [];
  let [count, bytes] = [0, 0];
  const noted: { table?: TableNotes } = {};
  const note = (table: TableNotes): void => {
    noted.table = table;
  };
  for await (const line of inputs.from === "lines" ? linesOf(inputs.text) : rowsOf(inputs, note)) {
    if (count++ < SHOWN) first.push(line.slice(0, MOST_SHOWN));
    bytes += line.length;
  }
  return { count, first, bytes, ...noted };
}
