import type { TaskResult } from "@conun/sdk";
import { inputFilesOf } from "@conun/sdk/internal/status";
import { parseInputRegion } from "@conun/vm";
import { printableName } from "@conun/vm/internal";
import { splitOutput } from "@conun/vm/internal/pack";
import { bytes as sizeText } from "./format.ts";
import { pythonAnswerOf } from "./python-answer.ts";

/** What some bytes are to somebody who looks at them. */
export type Content = {
  readonly bytes: Uint8Array;
  /** The size of a file that stays in storage. `bytes` is then empty. */
  readonly storedBytes?: number;
} & (
  | { readonly kind: "picture"; readonly type: string }
  | { readonly kind: "text"; readonly text: string; readonly isCut: boolean }
  | { readonly kind: "data" }
);

export interface NamedContent {
  readonly path: string;
  readonly content: Content;
}

/** The result of a task as pages show it. */
export interface Output {
  readonly task: number;
  /** What it was asked, if that is known and can be read. */
  readonly asked: string | undefined;
  /** How it ended: well, with a code of its own, or stopped by the machine. */
  readonly ending: "well" | "code" | "trap";
  readonly code: number;
  readonly trap: string | undefined;
  readonly steps: bigint;
  /** Whether it is accepted for good. */
  readonly isFinal: boolean;
  /** What it printed; undefined if that is nothing. */
  readonly printed: Content | undefined;
  readonly files: readonly NamedContent[];
  /** All that it gave, as it came. */
  readonly bytes: Uint8Array;
  /** Whether it is too large for a page, which knows only names and sizes. */
  readonly isStored?: boolean;
}

/** What is known of a task that ended, wherever it ran. */
export type Ended = Pick<TaskResult, "index" | "kind" | "code" | "trap" | "steps" | "output" | "stored" | "final">;

/** Bytes of a text that are shown: nobody reads more in a page, and browsers grow slow. */
const MOST_SHOWN = 200_000;

const SIGNS: readonly (readonly [type: string, from: number, sign: readonly number[]])[] = [
  ["image/png", 0, [0x89, 0x50, 0x4e, 0x47, 0x0d, 0x0a, 0x1a, 0x0a]],
  ["image/jpeg", 0, [0xff, 0xd8, 0xff]],
  ["image/gif", 0, [0x47, 0x49, 0x46, 0x38]],
  ["image/webp", 8, [0x57, 0x45, 0x42, 0x50]],
  ["image/avif", 4, [0x66, 0x74, 0x79, 0x70, 0x61, 0x76, 0x69, 0x66]],
  ["image/bmp", 0, [0x42, 0x4d]],
];
const SVG = /^\s*(<\?xml[^>]*>\s*)?(<!--[\s\S]*?-->\s*)*(<!DOCTYPE svg[^>]*>\s*)?<svg[\s>]/i;
// biome-ignore lint/suspicious/noControlCharactersInRegex: these are what no text has
const CONTROLS = /[\u0000-\u0008\u000e-\u001a\u001c-\u001f]/;

/** Tells by the bytes alone what they are: what a stranger says of them counts for nothing. */
export function contentOf(bytes: Uint8Array): Content {
  const text = textOf(bytes);
  if (text === undefined) {
    const found = SIGNS.find(([, from, sign]) => sign.every((byte, at) => bytes[from + at] === byte));
    return found === undefined ? { kind: "data", bytes } : { kind: "picture", type: found[0], bytes };
  }
  if (SVG.test(text)) return { kind: "picture", type: "image/svg+xml", bytes };
  return { kind: "text", text, isCut: bytes.length > MOST_SHOWN, bytes };
}

/** The beginning of a text; undefined for what is none. */
function textOf(bytes: Uint8Array): string | undefined {
  try {
    // `stream` forgives a letter that was cut in two.
    const decoder = new TextDecoder("utf-8", { fatal: true });
    const text = decoder.decode(bytes.subarray(0, MOST_SHOWN), { stream: bytes.length > MOST_SHOWN });
    return CONTROLS.test(text) ? undefined : text;
  } catch {
    return undefined;
  }
}

/** Letters of a question that are shown. */
const MOST_ASKED = 2_000;

/** A container task's input files with their sizes; undefined if its arguments list none. */
function inputFilesText(args: readonly string[]): string | undefined {
  try {
    const list = inputFilesOf(args);
    if (list === undefined) return undefined;
    const files = [...(list.stream ? [["stdin", list.stream] as const] : []), ...list.files];
    return [...files.map(([path, { size }]) => `${path} (${sizeText(size, "en")})`), ...list.folders].join(", ");
  } catch {
    return undefined;
  }
}

/** What a task was asked: its files, and its input as text or else its arguments. */
export function inputOf(region: Uint8Array): string | undefined {
  const { stdin, args } = parseInputRegion(region);
  const files = inputFilesText(args);
  const asked = stdin.length === 0 ? args.slice(files === undefined ? 0 : 1).join(" ") : textOf(stdin);
  return files && asked ? `${files}; ${asked}` : files || asked;
}

const shown = (file: Uint8Array | { readonly size: number }): Content =>
  "size" in file ? { kind: "data", bytes: new Uint8Array(0), storedBytes: file.size } : contentOf(file);

export function outputOf(result: Ended, region?: Uint8Array): Output {
  const { index: task, kind, code, trap, steps, final: isFinal, output: bytes } = result;
  const { stdout, files } = result.stored ?? splitOutput(bytes);
  const answer = "size" in stdout ? undefined : pythonAnswerOf(stdout, kind === "trapped" || code !== 0);
  const printed = answer === undefined ? stdout : new TextEncoder().encode(answer);
  return {
    ...{ task, code, trap, steps, isFinal, bytes },
    asked: (region && inputOf(region)?.trim().slice(0, MOST_ASKED)) || undefined,
    ending: kind === "trapped" ? "trap" : code === 0 ? "well" : "code",
    ...(result.stored && { isStored: true }),
    printed: ("size" in printed ? printed.size : printed.length) === 0 ? undefined : shown(printed),
    files: [...files].map(([path, content]) => ({ path: printableName(path), content: shown(content) })),
  };
}
