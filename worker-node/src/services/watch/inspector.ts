import { batchRange, firstWrong, type Hex, leafFields } from "@conun/sdk";
import { isMisbilled, lastAttempt } from "@conun/sdk/protocol";
import { fetchOutputs } from "@conun/sdk/storage";
import { type ResultLeaf, type ResultTree, resultTree, toHex } from "@conun/vm";
import { Component } from "../../component.ts";
import type { OwnResults } from "../../store/own-results.ts";
import type { Verdict } from "../../store/verdicts.ts";
import type { Suspect } from "../../strategy/watch.ts";
import { within } from "../../within.ts";
import type { Shared } from "../service.ts";
import type { Recomputed, Recomputer } from "./recomputer.ts";

/** Outputs get this long to arrive even at the end of a window: requesting them on chain is no faster. */
const LEAST_FETCH_MS = 2_000;

interface Inspection {
  /** Milliseconds that a step which a challenge can do without may take, if it starts now. */
  readonly stepMs: () => number;
  readonly signal: AbortSignal;
}

export interface Finding {
  readonly verdict: Verdict;
  readonly wrong: readonly bigint[];
  readonly coreSeconds: number;
  /** Steps of the meter that were run. */
  readonly steps: bigint;
  readonly detail: string;
  /** The right root, where all tasks were run. */
  readonly root?: Hex | undefined;
}

interface InspectorParts extends Pick<Shared, "storages" | "timeoutMs"> {
  readonly recomputer: Recomputer;
  readonly results: Pick<OwnResults, "leaves">;
}

/** Compares results of others with what their tasks give here. */
export class Inspector extends Component<InspectorParts> {
  /**
   * Compares equal results of a batch with what its tasks give here. Where they give the root,
   * nothing has to be fetched; otherwise the leaves are.
   *
   * @throws MaterialError, WorkerError `HOST_FAILURE`, `REPLAY_DIFFERS`, or the signal's reason.
   */
  async inspect(suspect: Suspect, inspection: Inspection): Promise<Finding> {
    const truth = await this.truthOf(suspect, inspection.signal);
    if (this.#agrees(suspect, truth)) return finding("right", truth);
    const published = await this.#published(suspect, inspection);
    const found =
      published === undefined
        ? finding("withheld", truth, [], "its outputs are not where it says")
        : await this.#confirmed(suspect, truth, wrongOf(suspect, published, truth), inspection);
    return { ...found, root: toHex(treeOf(truth).root) };
  }

  /** The right leaves of a batch: the worker's own, or else computed now. */
  async truthOf(suspect: Suspect, signal: AbortSignal): Promise<Recomputed> {
    return (await this.#ownLeaves(suspect)) ?? this.parts.recomputer.whole(suspect, signal);
  }

  /** The right root of a batch, of which all tasks are run for that. */
  async rootOf(suspect: Suspect, signal: AbortSignal): Promise<Hex> {
    return toHex(treeOf(await this.parts.recomputer.whole(suspect, signal)).root);
  }

  async #confirmed(
    suspect: Suspect,
    truth: Recomputed,
    wrong: readonly bigint[],
    { stepMs, signal }: Inspection,
  ): Promise<Finding> {
    const began = performance.now();
    await this.parts.recomputer.confirm(suspect, truth.leaves.get(Number(wrong[0])), stepMs(), signal);
    const replayed = (performance.now() - began) / 1000;
    return finding("wrong", { ...truth, coreSeconds: truth.coreSeconds + replayed }, wrong);
  }

  #agrees({ results }: Suspect, truth: Recomputed): boolean {
    const tree = treeOf(truth);
    const [said] = results;
    return said?.resultRoot?.toLowerCase() === toHex(tree.root) && said.totalSteps === tree.totalSteps;
  }

  /** Leaves that the worker itself has for the batch: nothing has to be run again. */
  async #ownLeaves({ job, batch, ownLeaves }: Suspect): Promise<Recomputed | undefined> {
    const slot = job.mine.get(batch.batch);
    const mine = slot === undefined ? undefined : lastAttempt(batch, slot);
    const place = mine?.status === "revealed" && {
      jobId: job.id,
      batch: batch.batch,
      slot: mine.slot,
      turn: mine.turn,
    };
    const leaves = await (place ? this.parts.results.leaves(place) : ownLeaves);
    return leaves && { leaves: new Map(leaves.entries()), coreSeconds: 0, steps: 0n };
  }

  /** The leaves as they were published with any of the equal results; undefined if none arrives in time. */
  async #published(
    { job, batch, results }: Suspect,
    { stepMs, signal }: Inspection,
  ): Promise<readonly ResultLeaf[] | undefined> {
    const { storages, timeoutMs: timeout } = this.parts;
    const { firstTask, count } = batchRange(job.spec, batch.batch);
    const hints = results.flatMap(({ hint }) => hint || []);
    const providers = storages.placesOf(job);
    const expected = {
      resultRoot: results[0]?.resultRoot as Hex,
      firstTask: Number(firstTask),
      count,
      outputLimit: Number(job.spec.limits.outputBytes),
    };
    const storage = storages.reader([...new Set([...providers, ...hints.flatMap((hint) => hint.split(" ").slice(1))])]);
    try {
      const { leaves } = await within(Math.max(LEAST_FETCH_MS, stepMs()), signal, (limited) =>
        fetchOutputs(hints, expected, storage, { providers, timeout, signal: limited }),
      );
      return leaves;
    } catch {
      signal.throwIfAborted();
      return undefined;
    }
  }
}

function finding(
  verdict: Verdict,
  { coreSeconds, steps }: Recomputed,
  wrong: readonly bigint[] = [],
  detail = "",
): Finding {
  return { verdict, wrong, coreSeconds, steps, detail };
}

/** All positions at which published leaves are not what the tasks give. */
function wrongOf({ results }: Suspect, published: readonly ResultLeaf[], { leaves }: Recomputed): bigint[] {
  const said = published.map(leafFields);
  const wrong: bigint[] = [];
  const left = new Map([...leaves].map(([position, leaf]) => [position, leafFields(leaf)]));
  for (let at = firstWrong(said, left); at !== undefined; at = firstWrong(said, left)) {
    wrong.push(BigInt(at));
    left.delete(at);
  }
  if (wrong.length === 0 && isMisbilled(results[0]?.totalSteps, published)) wrong.push(0n);
  return wrong;
}

/** The tree of a whole batch. */
function treeOf({ leaves }: Recomputed): ResultTree {
  return resultTree(Array.from({ length: leaves.size }, (_, position) => leaves.get(position) as ResultLeaf));
}
