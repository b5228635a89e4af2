import { type ResultLeaf, toHex } from "@conun/vm";
import { CHECKPOINT_TRAILER_BYTES, isSuspended, MAX_CHECKPOINT_BYTES } from "@conun/vm/internal";
import { mapAtOnce } from "../../concurrent.ts";
import type { JobId } from "../../protocol/primitives.ts";
import type { Storages } from "../../storage/storages.ts";
import { type Ballot, type Chain, chainOf, sourceOf } from "./chain.ts";
import { type Conduct, conductOf, type LinkedJob } from "./conduct.ts";
import type { RunJob, RunView } from "./jobs.ts";
import { type Link, type VerifiedLinks, verifyLinks } from "./links.ts";
import { RunResults } from "./results.ts";
import { answerTimeOf } from "./stalls.ts";
import { type Owner, tally } from "./tally.ts";
import { type Head, type Place, type PlacedVote, readVotes } from "./votes.ts";

const READS_AT_ONCE = 8;

type Input = Ballot["input"];

interface Placed {
  readonly linked: LinkedJob;
  readonly own: readonly { readonly input: Input; readonly place: Place }[];
}

/** A ballot, what it was counted from, and the input of the segment after it. */
interface Counted {
  readonly ballot: Ballot;
  readonly votes: readonly PlacedVote[];
  readonly distrusted: ReadonlySet<Owner>;
  readonly next: Input | undefined;
}

/** All tasks of a run at one moment. */
export interface RunReading {
  readonly chains: readonly Chain[];
  readonly conduct: Conduct;
  readonly jobs: readonly LinkedJob[];
  /** All postings by their input, also those on which no task depends. */
  readonly places: ReadonlyMap<Input, readonly Place[]>;
}

/** Follows each task through the jobs of a run, along verified links only. */
export class Chains {
  readonly results: RunResults;
  readonly #storages: Storages;
  readonly #links = new Map<JobId, VerifiedLinks>();
  readonly #placed = new WeakMap<RunJob, Placed>();
  /** By the first posting of a segment. */
  readonly #counted = new WeakMap<Place, Counted>();
  readonly #lost = new Set<string>();
  #read = new WeakMap<RunView["revision"], RunReading>();

  constructor(storages: Storages) {
    this.#storages = storages;
    this.results = new RunResults(storages);
  }

  /** CIDs of what later readers need to verify the jobs that were read so far. */
  get stored(): string[] {
    return [...this.#links.values()].flatMap(({ stored }) => stored);
  }

  /** Notes that no storage has this copy of a checkpoint. */
  markLost(copy: Head): void {
    if (this.#isLost(copy)) return;
    this.#lost.add(keyOf(copy));
    this.#read = new WeakMap();
  }

  readonly #isLost = (copy: Head): boolean => this.#lost.has(keyOf(copy));

  /** Throws `SEGMENT_FORGED`, and StorageError if the links of a job cannot be read. */
  async read(view: RunView, signal: AbortSignal | undefined): Promise<RunReading> {
    const known = this.#read.get(view.revision);
    if (known !== undefined) return known;
    await this.#verify(view, signal);
    const tasks = Array.from({ length: Number(view.first.state.spec.taskCount) }, (_, index) => index);
    const places = new Map<Input, Place[]>();
    const jobs = [view.first, ...view.later].map((one): LinkedJob => {
      const { linked, own } = this.#placesIn(one, view, tasks);
      for (const { input, place } of own) {
        const earlier = places.get(input);
        if (earlier === undefined) places.set(input, [place]);
        else earlier.push(place);
      }
      return linked;
    });
    const follow = (distrusted: ReadonlySet<Owner>): Promise<Ballot[][]> =>
      mapAtOnce(READS_AT_ONCE, tasks, (task) => this.#follow(task, places, distrusted, signal));

    const onChain = conductOf(jobs);
    let ballots = await follow(onChain.distrusted);
    const outvoted = ballots.flat().flatMap(({ tally }) => (tally.isDecided ? tally.dissenting : []));
    const conduct = { ...onChain, distrusted: new Set([...onChain.distrusted, ...outvoted.map(({ owner }) => owner)]) };
    if (conduct.distrusted.size > onChain.distrusted.size) ballots = await follow(conduct.distrusted);
    const reading = {
      chains: ballots.map((own, task) => chainOf(task, own, view, conduct, this.#isLost)),
      conduct,
      jobs,
      places,
    };
    if (reading.chains.every(({ task }) => task.problem === undefined)) this.#read.set(view.revision, reading);
    return reading;
  }

  /** The link by which a later job that was read proves the input of one of its tasks. */
  linkAt({ job, index }: Place): Link | undefined {
    return this.#links.get(job.id)?.links[index];
  }

  async ballotOf(
    input: Input,
    places: readonly Place[],
    distrusted: ReadonlySet<Owner>,
    signal: AbortSignal,
  ): Promise<Ballot> {
    return (this.#stillCounted(places, distrusted) ?? (await this.#count(input, places, distrusted, signal))).ballot;
  }

  async #verify({ first, later }: RunView, signal: AbortSignal | undefined): Promise<void> {
    const all = [first, ...later];
    const unread = [...all.entries()].filter(([order, { job }]) => order > 0 && !this.#links.has(job.id));
    await mapAtOnce(READS_AT_ONCE, unread, async ([order, { job }]) => {
      const earlier = (jobId: JobId) => all.find((one, at) => at < order && one.job.id === jobId)?.state;
      const links = await verifyLinks(job, first.job, earlier, this.#storages, signal);
      for (const result of links.results) this.results.add(result);
      this.#links.set(job.id, links);
    });
  }

  async #follow(
    task: number,
    all: ReadonlyMap<Input, readonly Place[]>,
    distrusted: ReadonlySet<Owner>,
    signal: AbortSignal | undefined,
  ): Promise<Ballot[]> {
    const ballots = new Map<Input, Ballot>();
    // Checkpoints are numbered, so only a forged one leads back to an earlier segment.
    for (let input: Input | undefined = task; input !== undefined && !ballots.has(input);) {
      const places: readonly Place[] = all.get(input) ?? [];
      const { ballot, next }: Counted =
        this.#stillCounted(places, distrusted) ?? (await this.#count(input, places, distrusted, signal));
      ballots.set(input, ballot);
      input = next;
    }
    return [...ballots.values()];
  }

  #placesIn(one: RunJob, { first, now, offline }: RunView, tasks: readonly number[]): Placed {
    const known = this.#placed.get(one);
    if (known !== undefined && one.state.closed) return known;
    const { checkpoints: inputs = tasks, confirmer, excluded = new Set<Owner>() } = this.#links.get(one.job.id) ?? {};
    const { closed, spec } = one.state;
    const hasLapsed = confirmer !== undefined && (closed || now >= answerTimeOf(spec) || offline.owners.has(confirmer));
    if (known?.linked.hasLapsed === hasLapsed) return known;
    const linked = { ...one, confirmer, excluded, hasLapsed };
    const own = inputs.map((input, index) => ({ input, place: { ...linked, index, isInFirstJob: one === first } }));
    this.#placed.set(one, { linked, own });
    return { linked, own };
  }

  #stillCounted(places: readonly Place[], distrusted: ReadonlySet<Owner>): Counted | undefined {
    const known = places[0] && this.#counted.get(places[0]);
    const isSame =
      known?.ballot.places.length === places.length &&
      places.every((place, at) => place === known.ballot.places[at]) &&
      known.votes.every(({ owner }) => distrusted.has(owner) === known.distrusted.has(owner));
    return isSame ? known : undefined;
  }

  async #count(
    input: Input,
    places: readonly Place[],
    distrusted: ReadonlySet<Owner>,
    signal?: AbortSignal,
  ): Promise<Counted> {
    const votes = await readVotes(places, this.results, signal);
    const ballot = { input, places, tally: tally(votes, distrusted) };
    const leaf = sourceOf(ballot)?.leaf;
    const counted = {
      ballot,
      votes,
      distrusted,
      next: leaf && isCheckpoint(leaf) ? toHex(leaf.outputRoot) : undefined,
    };
    const isComplete = votes.length > 0 && votes.every(({ problem }) => problem === undefined);
    if (isComplete) this.#counted.set(places[0] as Place, counted);
    return counted;
  }
}

const keyOf = ({ state, candidate }: Head): string => `${state.jobId} ${candidate.root}`;

/** A result with the exit code of a checkpoint and an impossible length is wrong, and cannot be continued. */
const isCheckpoint = (leaf: ResultLeaf): boolean =>
  isSuspended(leaf) && leaf.outputLength >= CHECKPOINT_TRAILER_BYTES && leaf.outputLength <= MAX_CHECKPOINT_BYTES;
