import { CHECKPOINT_TRAILER_BYTES, isSuspended, MAX_CHECKPOINT_BYTES, type ResultLeaf, toHex } from "@conun/vm";
import { mapAtOnce } from "../../concurrent.ts";
import type { JobId } from "../../protocol/primitives.ts";
import type { Storages } from "../../storage/storages.ts";
import { type Ballot, type Chain, chainOf, sourceOf } from "./chain.ts";
import { type Conduct, conductOf, type LinkedJob } from "./conduct.ts";
import type { RunView } from "./jobs.ts";
import { type VerifiedLinks, verifyLinks } from "./links.ts";
import { RunResults } from "./results.ts";
import { type Owner, tally } from "./tally.ts";
import { type Place, type PlacedVote, readVotes } from "./votes.ts";

const READS_AT_ONCE = 8;

type Input = Ballot["input"];

/** All tasks of a run at one moment. */
export interface RunReading {
  readonly chains: readonly Chain[];
  readonly conduct: Conduct;
  readonly jobs: readonly LinkedJob[];
}

/** Follows each task through the jobs of a run, along verified links only. */
export class Chains {
  readonly results: RunResults;
  readonly #storages: Storages;
  readonly #links = new Map<JobId, VerifiedLinks>();
  readonly #votes = new Map<Input, { readonly places: readonly Place[]; readonly votes: readonly PlacedVote[] }>();
  readonly #read = new WeakMap<RunView["revision"], RunReading>();

  constructor(storages: Storages) {
    this.#storages = storages;
    this.results = new RunResults(storages);
  }

  /** CIDs of what later readers need to verify the jobs that were read so far. */
  get stored(): string[] {
    return [...this.#links.values()].flatMap(({ stored }) => stored);
  }

  /** Throws `SEGMENT_FORGED`, and StorageError if the links of a job cannot be read. */
  async read(view: RunView, signal: AbortSignal | undefined): Promise<RunReading> {
    const known = this.#read.get(view.revision);
    if (known !== undefined) return known;
    await this.#verify(view, signal);
    const tasks = Array.from({ length: Number(view.first.state.spec.taskCount) }, (_, index) => index);
    const places = new Map<Input, Place[]>();
    const jobs = [view.first, ...view.later].map((one): LinkedJob => {
      const { checkpoints: inputs = tasks, confirmer, excluded = new Set<Owner>() } = this.#links.get(one.job.id) ?? {};
      const linked = { ...one, confirmer, excluded };
      for (const [index, input] of inputs.entries()) {
        places.set(input, [...(places.get(input) ?? []), { ...linked, index, isInFirstJob: one === view.first }]);
      }
      return linked;
    });
    const follow = (distrusted: ReadonlySet<Owner>): Promise<Ballot[][]> =>
      mapAtOnce(READS_AT_ONCE, tasks, (task) => this.#follow(task, places, distrusted, signal));

    const onChain = conductOf(jobs, view.now);
    let ballots = await follow(onChain.distrusted);
    const outvoted = ballots.flat().flatMap(({ tally }) => (tally.isDecided ? tally.dissenting : []));
    const conduct = { ...onChain, distrusted: new Set([...onChain.distrusted, ...outvoted.map(({ owner }) => owner)]) };
    if (conduct.distrusted.size > onChain.distrusted.size) ballots = await follow(conduct.distrusted);
    const reading = { chains: ballots.map((own, task) => chainOf(task, own, view, conduct)), conduct, jobs };
    if (reading.chains.every(({ task }) => task.problem === undefined)) this.#read.set(view.revision, reading);
    return reading;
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
    for (let input: Input | undefined = task; input !== undefined && !ballots.has(input); ) {
      const places: readonly Place[] = all.get(input) ?? [];
      const ballot: Ballot = { input, places, tally: tally(await this.#votesOn(input, places, signal), distrusted) };
      ballots.set(input, ballot);
      const leaf = sourceOf(ballot)?.leaf;
      input = leaf !== undefined && isCheckpoint(leaf) ? toHex(leaf.outputRoot) : undefined;
    }
    return [...ballots.values()];
  }

  async #votesOn(input: Input, places: readonly Place[], signal?: AbortSignal): Promise<readonly PlacedVote[]> {
    const known = this.#votes.get(input);
    const isSame = ({ state }: Place, at: number): boolean => state === known?.places[at]?.state;
    if (known?.places.length === places.length && places.every(isSame)) return known.votes;
    const votes = await readVotes(places, this.results, signal);
    const isComplete = votes.length > 0 && votes.every(({ problem }) => problem === undefined);
    if (isComplete) this.#votes.set(input, { places, votes });
    return votes;
  }
}

/** A result with the exit code of a checkpoint and an impossible length is wrong, and cannot be continued. */
const isCheckpoint = (leaf: ResultLeaf): boolean =>
  isSuspended(leaf) && leaf.outputLength >= CHECKPOINT_TRAILER_BYTES && leaf.outputLength <= MAX_CHECKPOINT_BYTES;
