import { type Hex, toBytes, toHex } from "../formats/bytes.ts";
import type { CodeChunk } from "../machine/proof/openings.ts";
import type { TraceEnd } from "../machine/trace/task-trace.ts";
import type { ResultKind } from "../trees/results.ts";

/** What is asked of a trace. `rest`: nothing for now, so it needs no machine; `close`: nothing any more. */
export type TraceQuestion =
  | { readonly ask: "start" | "end" | "rest" | "close" }
  | { readonly ask: "code"; readonly index: number }
  | { readonly ask: "states"; readonly steps: readonly number[] }
  | { readonly ask: "proof"; readonly step: number };

/** A question with the number of its trace, and the bytes of snapshots that this may keep. */
export type TraceRequest = TraceQuestion & { readonly trace: number; readonly memoryBytes: number };

export interface TraceAnswer {
  /** Missing where the process's turn was over first: it goes on when it is asked again. */
  readonly given?: readonly string[] | undefined;
  /** Steps that were carried out in this turn. */
  readonly replayed: number;
  readonly snapshotBytes: number;
}

export function encodeEnd({ steps, state, opening, outcome }: TraceEnd): string[] {
  const { kind, code, outputLength, outputRoot } = outcome;
  return [...[state, opening, outputRoot].map(toHex), kind, ...[steps, code, outputLength, outcome.steps].map(String)];
}

export function decodeEnd(given: readonly string[]): TraceEnd {
  const [state, opening, outputRoot] = decodeBytes(given.slice(0, 3)) as [Uint8Array, Uint8Array, Uint8Array];
  const [kind, steps, code, outputLength, metered = ""] = given.slice(3);
  const ended = { kind: kind as ResultKind, code: Number(code), outputLength: Number(outputLength) };
  return { steps: Number(steps), state, opening, outcome: { ...ended, outputRoot, steps: BigInt(metered) } };
}

export function encodeChunk({ length, program, data, siblings }: CodeChunk): string[] {
  return [String(length), ...[program, data, ...siblings].map(toHex)];
}

export function decodeChunk([length, ...rest]: readonly string[]): CodeChunk {
  const [program, data, ...siblings] = decodeBytes(rest) as [Uint8Array, Uint8Array];
  return { length: Number(length), program, data, siblings };
}

export function decodeBytes(given: readonly string[]): Uint8Array[] {
  return given.map((one) => toBytes(one as Hex));
}
