// Clients and peers choose part of what the engines log, so free text in their output never decides anything.
import type { Readable } from "node:stream";

/** Characters of one line that are read; the rest of a longer line is skipped. */
export const MAX_LINE = 2 ** 20;

/** CometBFT logs this, for example on a full disk, and then keeps running without deciding blocks. */
export const CONSENSUS_FAILURE = { _msg: "CONSENSUS FAILURE!!!", level: "error" } as const;

/** Calls back for each complete line of a stream. */
export function readLines(stream: Readable, onLine: (line: string) => void): void {
  let partial = "";
  stream.setEncoding("utf8").on("data", (text: string) => {
    for (const [index, piece] of text.split("\n").entries()) {
      if (index > 0) onLine(partial);
      partial = index > 0 ? piece : partial + piece.slice(0, MAX_LINE - partial.length);
    }
  });
}

/** The cause, if a line of CometBFT's JSON log reports that its consensus has stopped. */
export function consensusFailureOf(line: string): string | undefined {
  try {
    const { _msg, level, err } = JSON.parse(line) as Record<string, unknown>;
    if (_msg !== CONSENSUS_FAILURE._msg || level !== CONSENSUS_FAILURE.level) return undefined;
    return `${_msg} ${typeof err === "string" ? err : JSON.stringify(err)}`;
  } catch {
    return undefined;
  }
}
