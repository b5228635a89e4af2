import type { LogPiece } from "../../logs/chunk.ts";
import { LineReader } from "../../logs/lines.ts";
import type { LogContent } from "./types.ts";

/** How long a line may stay unfinished before it is shown, and the time between two states of a progress bar. */
const PARTIAL_MS = 2_000;

const line = (text: string, isPartial = false): LogContent => ({ kind: "line", text, isPartial });

/** Puts the pieces of one run together. Times are milliseconds from any start. */
export class RunText {
  #reader = new LineReader();
  #offset = 0;
  #shown = "";
  #changedAt: number | undefined;

  add({ offset, bytes, end }: LogPiece, now: number): LogContent[] {
    const before: LogContent[] =
      offset > this.#offset ? [...this.#finishLine(), { kind: "gap", bytes: offset - this.#offset }] : [];
    this.#offset = offset + bytes.length;
    const lines = this.#reader.read(bytes).map((text) => line(text));
    if (lines.length > 0) this.#beginLine();
    this.#changedAt ??= now;
    const after: LogContent[] = end === undefined ? [] : [...this.#finishLine(), { kind: "end", ...end }];
    return [...before, ...lines, ...after];
  }

  /** The unfinished line, if it is due and has not been shown like this. */
  partial(now: number): LogContent[] {
    if (this.#changedAt === undefined || now - this.#changedAt < PARTIAL_MS) return [];
    this.#changedAt = undefined;
    const text = this.#reader.partial;
    if (text === this.#shown) return [];
    this.#shown = text;
    return [line(text, true)];
  }

  #beginLine(): void {
    this.#shown = "";
    this.#changedAt = undefined;
  }

  #finishLine(): LogContent[] {
    const text = this.#reader.partial;
    this.#reader = new LineReader();
    this.#beginLine();
    return text === "" ? [] : [line(text)];
  }
}
