import type { Hex } from "@conun/sdk";
import { Component } from "../../component.ts";
import type { Shared } from "../service.ts";

/** What is known of a result in the journal that came into doubt. */
export type Finding = "doubted" | "right" | "wrong";

/** Says whether a batch rests on answers that nobody checked, of a machine that was found wrong since. */
export type IsDoubtful = (job: Hex, batch: bigint) => boolean;

const KEY = "doubts";

/** Knows which results must not be committed to, and keeps that over restarts. Results go by the names of their bundles. */
export class Doubts extends Component<Pick<Shared, "journal" | "notes"> & { readonly sources: readonly IsDoubtful[] }> {
  readonly #findings = new Map(this.parts.notes.get<[string, Finding][]>(KEY)?.value);

  /** Whether a result has to be computed again before stake is put behind it. */
  has(job: Hex, batch: bigint, bundle: string): boolean {
    const finding = this.findingOf(bundle);
    return finding === undefined
      ? this.parts.sources.some((isDoubtful) => isDoubtful(job, batch))
      : finding !== "right";
  }

  findingOf(bundle: string): Finding | undefined {
    return this.#findings.get(bundle);
  }

  note(bundle: string, finding: Finding): void {
    const { journal, notes } = this.parts;
    const kept = journal.bundles();
    for (const other of this.#findings.keys()) if (!kept.has(other)) this.#findings.delete(other);
    this.#findings.set(bundle, finding);
    notes.set(KEY, [...this.#findings]);
  }

  /** A batch was computed anew: where that gave a result that was in doubt, it was right. */
  computed(bundle: string): void {
    if (this.#findings.has(bundle)) this.note(bundle, "right");
  }
}
