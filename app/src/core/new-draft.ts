import type { RowForm } from "@conun/sdk/internal";

/** A file that somebody brought, by its path where it came in a folder. */
export interface Brought {
  readonly path: string;
  readonly content: Blob;
}

/** Appends files. One whose path is taken replaces the earlier file, and is listed in `overwritten`. */
export function mergeFiles(
  known: readonly Brought[],
  added: readonly Brought[],
): { readonly files: readonly Brought[]; readonly overwritten: readonly string[] } {
  const byPath = new Map<string, Brought>();
  const overwritten: string[] = [];
  for (const file of [...known, ...added]) {
    if (byPath.has(file.path)) overwritten.push(file.path);
    byPath.set(file.path, file);
  }
  return { files: [...byPath.values()], overwritten };
}

/** What is to run: a script that can be changed in the page, or a file as it is. */
export interface Program {
  /** What its errors call it: `script.js`. */
  readonly name: string;
  readonly content: string | Blob;
}

/** What somebody has said of a table, as `conun job map` takes it. */
export interface TableWishes {
  /** How a task reads its row. Without it, the trial finds out. */
  readonly rows?: RowForm | undefined;
  /** The line that names the columns; 0 if none does. */
  readonly headerLine?: number | undefined;
  /** Whether rows of units and totals are tasks, too. Without it, a row that could be either is refused. */
  readonly allRows?: boolean | undefined;
}

/** What tasks are made of. */
export type Inputs =
  | { readonly from: "numbers"; readonly first: number; readonly last: number }
  | ({ readonly from: "lines" | "table"; readonly text: string | Blob; readonly name?: string } & TableWishes)
  | { readonly from: "files"; readonly files: readonly Brought[] }
  | { readonly from: "nothing" };

export type InputKind = Inputs["from"];
export const INPUT_KINDS: readonly InputKind[] = ["numbers", "lines", "table", "files", "nothing"];

/**
 * Inputs of another kind than before: lines and rows are the same text, all others are as they were left.
 *
 * @param left What was there of each kind when another one was chosen.
 */
export function inputsOfKind(kind: InputKind, before: Inputs, left: ReadonlyMap<InputKind, Inputs>): Inputs {
  const isText = kind === "lines" || kind === "table";
  if (isText && "text" in before) return { ...before, from: kind };
  const known = left.get(kind);
  if (known !== undefined) return known;
  if (isText) return { from: kind, text: "" };
  if (kind === "files") return { from: kind, files: [] };
  return kind === "numbers" ? { from: kind, first: 1, last: 10 } : { from: kind };
}

/** The settings of `conun job map`, by their names there, as they were typed. What is not there is left to the SDK. */
export const SETTINGS = [
  "budget",
  "resolver",
  "replicas",
  "confidence",
  "batch-size",
  "steps",
  "seconds",
  "memory",
  "match-timeout",
  "window",
  "seed",
] as const;
export type Setting = (typeof SETTINGS)[number];
export type Settings = Readonly<Partial<Record<Setting, string>>>;

/** A job as far as it is thought out. */
export interface Draft {
  /** What people call the job. */
  readonly title: string;
  readonly program: Program;
  /** What the program finds below `/data`. */
  readonly data: readonly Brought[];
  readonly inputs: Inputs;
  readonly settings: Settings;
  /** Pictures that stand side by side, where the outputs are one picture in pieces. */
  readonly columns?: number | undefined;
  /** Id of the research project that it is for, and that pays for it. */
  readonly project?: string | undefined;
  /** What an example has filled in for its own program. */
  readonly preset?: Pick<Draft, "title" | "settings"> | undefined;
}

/** A draft without the name and the settings of its example. Those that the user has changed stay. */
export function withoutPreset(draft: Draft): Draft {
  const { preset, title, settings } = draft;
  if (preset === undefined) return draft;
  const own = Object.entries(settings).filter(([name, value]) => value !== preset.settings[name as Setting]);
  return { ...draft, title: title === preset.title ? "" : title, settings: Object.fromEntries(own), preset: undefined };
}

/** Characters of a script that are shown in the page; a longer one is left in its file. */
const MOST_EDITED = 200_000;
const SCRIPT = /\.([cm]?[jt]s|py|rb)$/i;

export const isScript = (name: string): boolean => SCRIPT.test(name);

/** A file as a program: scripts as text, so that they can be changed in the page. */
export async function programFrom(file: File): Promise<Program> {
  if (!isScript(file.name) || file.size > MOST_EDITED) return { name: file.name, content: file };
  const text = await file.text();
  // Another encoding: the SDK reads it.
  return { name: file.name, content: /[\0\uFFFD]/.test(text) ? file : text.replaceAll("\r\n", "\n") };
}

/** Whether a file is something that can run. */
export const isProgram = (name: string): boolean => isScript(name) || /\.wasm$/i.test(name);

/** Whether a file is text that holds inputs, one in a line or row. */
export const isText = (name: string): boolean => /\.(txt|csv|tsv|log|md)$/i.test(name);

/** The kind of inputs that a dropped file is: a table by its name, else text by its lines. */
export const textKindOf = (name: string): "lines" | "table" => (/\.(csv|tsv)$/i.test(name) ? "table" : "lines");
