import type { ResultRoot } from "../../protocol/primitives.ts";
import type { Arrival, Drawn } from "./arrival.ts";
import { Fleet, type FleetResult } from "./fleet.ts";
import { secret } from "./secret.ts";

/** What the spot checker does on behalf of this class. Owners are in lower case. */
interface Parts {
  readonly share: number;
  /** False if all of an owner's results are recomputed after a wrong one, whatever nodes it names. */
  readonly mayBlame: (owner: string) => boolean;
  readonly arrivalsOf: (owner: string) => Iterable<Arrival>;
  readonly check: (drawn: Drawn, isSecret: boolean) => void;
  /** Checks the chosen results of an arrival, which may have to be downloaded again. */
  readonly checkSome: (arrival: Arrival, isChosen: (position: number) => boolean) => void;
  readonly review: (arrival: Arrival) => void;
  readonly distrust: (owner: string) => void;
  /** Called when a node of an owner is blamed for the first time. */
  readonly onBlamed: () => void;
}

/** Samples and redoes the results of public fleets by the nodes that their coordinators name. */
export class NodeChecks {
  readonly #parts: Parts;
  /** By owner. */
  readonly #fleets = new Map<string, Fleet<Drawn>>();
  /** The newest arrivals that name nodes, by `batch root`. */
  readonly #labelled = new Map<string, Arrival>();
  /** Arrivals that the samples of their first owner's fleet cover. */
  readonly #covered = new WeakSet<Arrival>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  remember(arrival: Arrival): void {
    if (arrival.nodes !== undefined) this.#labelled.set(`${arrival.batch} ${arrival.root}`, arrival);
  }

  labelled(batch: bigint, root: ResultRoot): Arrival | undefined {
    return this.#labelled.get(`${batch} ${root}`);
  }

  hasBlamed(owner: string): boolean {
    return this.#fleets.get(owner)?.blamed !== undefined;
  }

  /** Draws the further checks of an arrival. @param results Gives those that were not run before the job. */
  sample(arrival: Arrival, owner: string, results: () => readonly FleetResult<Drawn>[]): void {
    const { check, distrust } = this.#parts;
    if (arrival.nodes === undefined && !this.#fleets.has(owner)) return;
    const fleet = this.#fleetOf(owner);
    this.#covered.add(arrival);
    for (const first of fleet.add(results())) check(first, true);
    if (fleet.blamed === undefined) return;
    if (fleet.isCredible) this.#redo(arrival, fleet.blamed);
    else distrust(owner);
  }

  /** As `WorkerSamples.draw`, for the coordinators of blamed nodes. */
  draw(part: number): Drawn[] {
    return [...this.#fleets.values()].flatMap((fleet) => fleet.draw(part));
  }

  /**
   * Has all results recomputed of the node that computed some wrong tasks, or else all results of the owner.
   *
   * @returns The node, if it takes the blame.
   */
  blame(owner: string, arrival: Arrival | undefined, positions: readonly number[]): string | undefined {
    const { mayBlame, arrivalsOf, review, distrust, onBlamed } = this.#parts;
    const isOwn = (one: Arrival): boolean => one.owners.values().next().value === owner;
    const nodes = arrival !== undefined && isOwn(arrival) && mayBlame(owner) ? arrival.nodes : undefined;
    const isNew = !this.hasBlamed(owner);
    const node = nodes && this.#fleetOf(owner).blame(positions.map((position) => nodes[position]));
    if (node === undefined) distrust(owner);
    if (node === undefined || !isNew) return node;
    for (const other of arrivalsOf(owner)) {
      if (isOwn(other) && this.#covered.has(other)) this.#redo(other, node);
      else review(other);
    }
    onBlamed();
    return node;
  }

  #redo(arrival: Arrival, node: string): void {
    const { nodes, review } = arrival;
    if (review === undefined && nodes?.includes(node))
      this.#parts.checkSome(arrival, (position) => nodes[position] === node);
  }

  #fleetOf(owner: string): Fleet<Drawn> {
    const fleet = this.#fleets.get(owner) ?? new Fleet(this.#parts.share, secret);
    this.#fleets.set(owner, fleet);
    return fleet;
  }
}
