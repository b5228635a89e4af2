import type { Client, Hex } from "@conun/sdk";
import type { OutputsBundle } from "@conun/sdk/internal/storage";
import { decodeOutputsBundle } from "@conun/sdk/storage";
import { type AssignmentId, assignmentId, type ResultLeaf } from "@conun/vm";
import { Component } from "../component.ts";
import type { Bundles } from "./bundles.ts";
import type { Commitment, Journal } from "./journal.ts";

/** An attempt of a worker in a slot of a batch. */
export interface Attempt {
  readonly jobId: Hex;
  readonly batch: bigint;
  readonly slot: number;
  readonly turn: number;
}

export interface OwnResultsParts {
  readonly client: Pick<Client, "chainId" | "deployment">;
  readonly journal: Pick<Journal, "find">;
  readonly bundles: Pick<Bundles, "get" | "leaves">;
}

/** Finds what this worker committed to by the place that it has on chain. */
export class OwnResults extends Component<OwnResultsParts> {
  /** The id of an assignment of this market, whoever holds it. */
  idOf({ jobId, batch, slot, turn }: Attempt): AssignmentId {
    const { chainId, deployment } = this.parts.client;
    return assignmentId({ chainId, market: deployment.market, jobId, batch, slot, turn });
  }

  commitment(attempt: Attempt): Commitment | undefined {
    return this.parts.journal.find(this.idOf(attempt));
  }

  /** The tasks' results as they were revealed; undefined if they are not on disk. */
  async outputs(attempt: Attempt): Promise<OutputsBundle | undefined> {
    const entry = this.commitment(attempt);
    const bundle = entry && (await this.parts.bundles.get(entry.bundle));
    return bundle && decodeOutputsBundle(bundle);
  }

  /** The leaves of {@link outputs}. */
  async leaves(attempt: Attempt): Promise<readonly ResultLeaf[] | undefined> {
    const entry = this.commitment(attempt);
    return entry && this.parts.bundles.leaves(entry.bundle);
  }
}
