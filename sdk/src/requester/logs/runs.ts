import { decodePiece, type LogCipher, type LogPiece } from "../../logs/chunk.ts";
import type { StoredLogChunk } from "../../logs/http.ts";
import { RunText } from "./run-text.ts";
import type { LogEntry, LogOrigin } from "./types.ts";

interface Run {
  readonly origin: LogOrigin;
  /** Undefined once it has ended. */
  text: RunText | undefined;
  index: number;
}

const runKey = ({ operator, task, run }: StoredLogChunk): string => `${operator} ${task} ${run}`;

/** Chunks by task, and those of each run together and in their order. */
export function inReadingOrder<Chunk extends StoredLogChunk>(chunks: readonly Chunk[]): Chunk[] {
  const byTask = chunks.toSorted((a, b) => a.task - b.task);
  return [...Map.groupBy(byTask, runKey).values()].flatMap((own) => own.sort((a, b) => a.index - b.index));
}

/** Turns the chunks of one job's runs into entries. */
export class LogRuns {
  readonly #runs = new Map<string, Run>();

  /**
   * @param originOf Is asked at the first chunk of each run.
   * @returns Undefined for a chunk that is repeated or malformed.
   */
  async take(
    chunk: StoredLogChunk,
    originOf: () => LogOrigin,
    cipher?: LogCipher,
  ): Promise<{ readonly end: LogPiece["end"]; readonly entries: LogEntry[] } | undefined> {
    const run = this.#runs.get(runKey(chunk)) ?? { origin: originOf(), text: new RunText(), index: -1 };
    this.#runs.set(runKey(chunk), run);
    if (run.text === undefined || chunk.index <= run.index) return undefined;
    const piece = await decodePiece(chunk, cipher);
    if (piece === undefined) return undefined;
    run.index = chunk.index;
    const entries = run.text.add(piece, performance.now()).map((content) => ({ ...run.origin, ...content }));
    if (piece.end !== undefined) run.text = undefined;
    return { end: piece.end, entries };
  }

  /** Unfinished lines that are due. */
  *partials(now: number): Generator<LogEntry, void, undefined> {
    for (const { origin, text } of this.#runs.values()) {
      for (const content of text?.partial(now) ?? []) yield { ...origin, ...content };
    }
  }
}
