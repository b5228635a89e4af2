import type { OutputSpool } from "../output-spool.ts";

/** How far repetitions are looked for. */
const WINDOW_BYTES = 65_536;
/** Of the new run's first lines, and of the last kept ones. */
const WINDOW_LINES = 200;

const linesOf = (bytes: Buffer): string[] => bytes.toString("latin1").match(/[^\n]*\n|[^\n]+/g) ?? [];

/** Appends a resumed run's standard output to the kept one, without what it repeats: docs/design/container-checkpoints.md. */
export class ResumedOutput {
  readonly #spool: OutputSpool;
  readonly #keptBytes: number;
  readonly #earlierBytes: number;
  /** So many of the new run's first bytes equal the kept ones. */
  #equalBytes = 0;
  /** What follows them. Undefined once that has been written. */
  #held: Buffer | undefined = Buffer.alloc(0);

  /** @param spool It has the kept output. @param earlierBytes The part of that which precedes the save. */
  constructor(spool: OutputSpool, earlierBytes: number) {
    this.#spool = spool;
    this.#keptBytes = spool.bytes;
    this.#earlierBytes = earlierBytes;
  }

  write(chunk: Buffer): void {
    if (this.#held === undefined) {
      this.#spool.write(chunk);
      return;
    }
    let equal = 0;
    if (this.#held.length === 0) {
      const kept = this.#kept(this.#equalBytes, this.#equalBytes + chunk.length);
      while (equal < kept.length && kept[equal] === chunk[equal]) equal++;
    }
    this.#equalBytes += equal;
    this.#held = Buffer.concat([this.#held, chunk.subarray(equal)]);
    if (this.#held.length >= WINDOW_BYTES) this.settle();
  }

  /** Nothing that follows counts as a repetition. */
  settle(): void {
    if (this.#held === undefined) return;
    const repeated = this.#repeatedStart();
    const lines = linesOf(Buffer.concat([this.#kept(repeated, this.#equalBytes), this.#held]));
    this.#held = undefined;
    this.#spool.write(Buffer.from(this.#withoutRepeatedEnd(lines, repeated).join(""), "latin1"));
  }

  /** The bytes of the first lines that both runs have printed. A line that recurs later belongs to every step, and is new. */
  #repeatedStart(): number {
    let end = this.#equalBytes;
    if (end === this.#keptBytes) return end;
    const lines = linesOf(this.#kept(end - WINDOW_BYTES, end));
    if (lines.at(-1)?.endsWith("\n") === false) end -= lines.pop()?.length ?? 0;
    const later = new Set(linesOf(this.#kept(end, end + WINDOW_BYTES)));
    for (let line = lines.pop(); line !== undefined && later.has(line); line = lines.pop()) end -= line.length;
    return end;
  }

  /** The kept output may end with the first lines of the step after the save. */
  #withoutRepeatedEnd(lines: readonly string[], repeatedBytes: number): readonly string[] {
    const from = Math.max(this.#earlierBytes, repeatedBytes, this.#keptBytes - WINDOW_BYTES);
    const last = linesOf(this.#kept(from, this.#keptBytes)).slice(-WINDOW_LINES);
    const before = linesOf(this.#kept(from - WINDOW_BYTES, from));
    for (let count = last.length; count > 0; count--) {
      const end = last.slice(-count);
      const earlier = new Set([...before, ...last.slice(0, -count)]);
      if (end.every((line) => earlier.has(line))) continue;
      const isAt = (_: string, at: number): boolean => end.every((line, i) => line === lines[at + i]);
      const at = lines.slice(0, WINDOW_LINES).findIndex(isAt);
      if (at >= 0) return lines.toSpliced(at, count);
    }
    return lines;
  }

  #kept(start: number, end: number): Buffer {
    return this.#spool.read(Math.max(0, start), Math.min(this.#keptBytes, end));
  }
}
