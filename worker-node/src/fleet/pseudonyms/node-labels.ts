import { isDeepStrictEqual } from "node:util";
import type { Address, Hex } from "@conun/sdk";
import { steadyNow } from "@conun/sdk/internal";
import { encodeNodeLabel, pseudonymOf, withNodeLabel } from "@conun/sdk/internal/pools";
import { Component } from "../../component.ts";
import type { Service, Shared } from "../../services/service.ts";
import type { Commitment } from "../../store/journal.ts";
import type { JobView } from "../../strategy/view.ts";
import type { ExclusionPublisher } from "./exclusion-publisher.ts";
import type { NodeKeys } from "./node-keys.ts";

const PREFIX = "node-label ";
const PRUNE_MS = 60_000;

interface NodeLabelsParts extends Pick<Shared, "drafts" | "journal" | "notes"> {
  readonly exclusions: Pick<ExclusionPublisher, "addServicesOf">;
  readonly keys: NodeKeys;
}

interface SavedLabel {
  readonly resultRoot: Hex;
  readonly label: string;
}

const noteOf = (job: Hex, batch: bigint): string => `${PREFIX}${job} ${batch}`;

/** Remembers which nodes computed a result until it is revealed, also across a restart. */
export class NodeLabels extends Component<NodeLabelsParts> implements Service {
  #pruneAt = 0;

  /** @param nodes For each task of the batch; undefined for the coordinator's own outcomes. */
  record(job: JobView, batch: bigint, resultRoot: Hex, nodes: readonly (Address | undefined)[]): void {
    const { exclusions, keys } = this.parts;
    const names = new Map([...new Set(nodes)].map((node) => [node, node && pseudonymOf(keys.of(node), job.id)]));
    const pseudonyms = nodes.map((node) => names.get(node));
    const label = encodeNodeLabel(pseudonyms, pseudonymOf(keys.shared, job.id));
    this.#save(noteOf(job.id, batch), label === undefined ? undefined : { resultRoot, label });
    if (label !== undefined) exclusions.addServicesOf(job);
  }

  /** The manifest URI of a result, with its label if nodes computed any of it. */
  attach(uri: string, { job, batch, resultRoot }: Pick<Commitment, "batch" | "job" | "resultRoot">): string {
    const saved = this.parts.notes.get<SavedLabel>(noteOf(job, batch))?.value;
    return saved?.resultRoot === resultRoot ? withNodeLabel(uri, saved.label) : uri;
  }

  round(): void {
    const { drafts, journal, notes } = this.parts;
    if (steadyNow() < this.#pruneAt) return;
    this.#pruneAt = steadyNow() + PRUNE_MS;
    const committed = new Set(journal.all().map(({ job, batch }) => noteOf(job, batch)));
    const isUnused = (note: string): boolean => {
      const [job, batch] = note.slice(PREFIX.length).split(" ") as [Hex, string];
      return !committed.has(note) && drafts.find(job, BigInt(batch)) === undefined;
    };
    notes.deleteAll(notes.keysWithPrefix(PREFIX).filter(isUnused));
  }

  #save(note: string, saved: SavedLabel | undefined): void {
    const { notes } = this.parts;
    if (isDeepStrictEqual(saved, notes.get<SavedLabel>(note)?.value)) return;
    if (saved === undefined) notes.delete(note);
    else notes.set(note, saved);
  }
}
