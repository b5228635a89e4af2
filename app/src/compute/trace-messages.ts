import type { TaskLimits } from "@conun/vm";
import type { TraceEnd } from "@conun/vm/internal";

/** What a page asks of the worker that goes through the steps of tasks; each question has a number, and one answer. */
export type TraceQuestion = { readonly number: number; readonly trace: number } & (
  | {
      readonly ask: "open";
      readonly program: Uint8Array;
      readonly programId: string;
      readonly region: Uint8Array;
      readonly limits: TaskLimits;
      readonly memoryBytes: number | undefined;
    }
  | { readonly ask: "end" | "close" }
  | { readonly ask: "states"; readonly steps: readonly number[] }
  | { readonly ask: "proof"; readonly step: number }
);

export interface TraceAnswer {
  readonly number: number;
  readonly given?: TraceEnd | readonly Uint8Array[] | Uint8Array | undefined;
  /** Why there is nothing. */
  readonly failed?: string;
  /** As the trace counts them. */
  readonly replayed: number;
  readonly snapshotBytes: number;
}
