import { type ResultLeaf, resultTree } from "@conun/vm";
import type { Client } from "../../client/client.ts";
import { readContract } from "../../client/read.ts";
import { chainTime } from "../../client/time.ts";
import type { WriteOptions } from "../../client/write.ts";
import type { AssignmentRef, DemandState } from "../../protocol/dispute.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { type Address, sameAddress } from "../../protocol/primitives.ts";
import {
  cancelDemand,
  closeDemand,
  collectDemand,
  demandAfter,
  demandChunk,
  getDemandStatus,
  timeoutDemand,
} from "../actions/demands.ts";
import { challengeAfter } from "../actions/games.ts";
import { eventsNamed, resolverAt } from "../events.ts";
import { EMPTY_NODE, leafNode, locate, type ShownPath } from "../game/locate.ts";
import { resultLeafOf } from "../game/opening.ts";
import { inOrder } from "../recompute.ts";
import { type Demand, spareIndex } from "./demand.ts";
import { type RevealedRoot, shownPath } from "./demand-check.ts";
import { takeBackRest } from "./rest.ts";

/** A revealed result whose leaves are not served. */
export interface WithheldResult extends AssignmentRef, RevealedRoot {
  readonly spec: JobSpec;
}

/** What a step of a search takes. */
export interface SearchOptions extends Pick<WriteOptions, "signal" | "maxFeePerGas"> {
  /** True leaves of the whole batch, by position; asked for once they are needed. */
  readonly truth: () => Promise<ReadonlyMap<number, ResultLeaf>>;
  /**
   * Has the last word before a bond is put in: what it throws ends the step. `until` is the deadline in Unix seconds, if the
   * challenge follows an answered data request.
   */
  readonly confirm?: ((position: bigint, until?: number) => Promise<void>) | undefined;
  /** A block before the result's first data request; the deployment's if left out. */
  readonly fromBlock?: number | undefined;
}

/** What a step of a search came to. */
export type SearchStep =
  /** It is what everybody gets. */
  | { readonly kind: "right" }
  /** Paid to have this position shown. */
  | { readonly kind: "asked"; readonly position: bigint }
  /** Nothing is to be done until then, in unix seconds, unless the holder shows it. */
  | { readonly kind: "waiting"; readonly until: number }
  /** It was not shown, and the result is refuted for that. */
  | { readonly kind: "refuted" }
  /** This position is wrong. Where the search had a data request that was answered, it is challenged already. */
  | { readonly kind: "wrong"; readonly position: bigint };

/** A data request for an output of the result, as it stands. */
interface Asked {
  readonly demand: Demand;
  /** Made by the client's account. */
  readonly own: boolean;
  readonly state: DemandState;
  /** Unix seconds. */
  readonly until: number;
}

/**
 * Goes one step on in finding where a result is wrong whose leaves are withheld: has positions shown by data requests, at most
 * as many as its tree has levels, until one is found that is not what its task gives. It keeps nothing: all that it has
 * to know stands on the chain, but for the true leaves. Call it again, after every block, until it is over.
 *
 * @throws ConunError as `demandChunk`, `demandAfter`, `challengeAfter`; what `truth` and `confirm` throw.
 *
 * @example
 * const step = await searchWithheld(client, { ...ref, spec, root, totalSteps }, { truth: async () => leaves });
 * if (step.kind === "wrong") player.accuse({ ...ref, wrong: [step.position] });
 */
export async function searchWithheld(
  client: Client,
  result: WithheldResult,
  { truth, confirm, fromBlock, ...write }: SearchOptions,
): Promise<SearchStep> {
  const { spec, batch, slot, turn, root, totalSteps } = result;
  const call = { spec, resolver: spec.resolver, ...write };
  const { asked, shown } = await demandsOf(client, result, { fromBlock, signal: write.signal });
  const now = await chainTime(client, write.signal);
  const wait = async ({ demand, until }: Asked): Promise<SearchStep> => {
    if (now <= until) return { kind: "waiting", until };
    await timeoutDemand(client, { ...call, asked: demand });
    return { kind: "refuted" };
  };
  const open = asked.filter(({ state }) => state === "open");
  const own = open.find((demand) => demand.own);
  if (own !== undefined) return wait(own);
  const found = locate(resultTree(inOrder(await truth())), root, totalSteps, shown);
  if (found.kind === "right") return found;
  const position = BigInt(found.position);
  // Whoever comes late to an answer has lost its place, and begins like everybody.
  const answered = asked.filter(({ state, own }) => own && (state === "shown" || state === "held"));
  const placed = answered.find(({ until }) => now < until);
  const place = placed?.demand;
  if (found.kind === "ask") {
    // What somebody else has asked for cannot be asked for again. But that one may be the holder's friend, whose answer
    // comes when nobody else can go on from it: then another chunk of the position shows the same path.
    const same = open.find(({ demand }) => demand.position === position && demand.index === 0);
    if (same !== undefined) {
      const until = await lastToAsk(client, result, placed, write.signal);
      if (now > same.until || same.until < until) return wait(same);
      if (now < until) return { kind: "waiting", until };
    }
    const chunk = { ...call, kind: "output", position, index: same === undefined ? 0 : spareIndex() } as const;
    if (place === undefined) await demandChunk(client, { ...chunk, batch, slot, turn });
    else await demandAfter(client, { ...chunk, shown: place });
    return { kind: "asked", position };
  }
  await confirm?.(position, placed?.until);
  if (place !== undefined) await challengeAfter(client, { ...call, shown: place, position });
  return { kind: "wrong", position };
}

/** Until when asking can be left to others: half the time for an answer before the right to ask ends. Unix seconds. */
async function lastToAsk(
  client: Client,
  { spec, batch }: WithheldResult,
  placed: Asked | undefined,
  signal: AbortSignal | undefined,
): Promise<number> {
  const { answerFloor } = await readContract(client, resolverAt(spec.resolver), "parameters", [], { signal });
  const windowEnd = Number(await readContract(client, "market", "windowEnd", [spec, batch], { signal }));
  // Zero: results are still to come.
  return Math.max(windowEnd || Number.POSITIVE_INFINITY, placed?.until ?? 0) - Math.floor(Number(answerFloor) / 2);
}

/**
 * Takes back what the client's account paid for answers that never came: the result was refuted otherwise, or its
 * resolver is disabled. What other answers left of their payments is taken out too.
 *
 * @returns How many data requests that were.
 * @throws ConunError as `collectDemand`.
 */
export async function refundDataRequests(
  client: Client,
  { spec, ...ref }: AssignmentRef & Pick<WithheldResult, "spec">,
  { isVoid = false, fromBlock, ...write }: Omit<SearchOptions, "truth" | "confirm"> & { readonly isVoid?: boolean },
): Promise<number> {
  const { asked } = await demandsOf(client, { ...ref, spec }, { fromBlock, signal: write.signal });
  const open = asked.filter(({ state, own }) => own && state === "open");
  const end = isVoid ? cancelDemand : collectDemand;
  for (const { demand } of open) await end(client, { asked: demand, resolver: spec.resolver, ...write });
  const held = asked.filter(({ state, own }) => own && state === "held" && !isVoid);
  for (const { demand } of held) await closeDemand(client, { asked: demand, spec, resolver: spec.resolver, ...write });
  if (asked.some(({ own }) => own)) await takeBackRest(client, { resolver: spec.resolver, ...write });
  return open.length;
}

/** Data requests for outputs of a result, and the paths that answers to them showed. */
async function demandsOf(
  client: Client,
  { spec, jobId, batch, slot, turn }: AssignmentRef & Pick<WithheldResult, "spec">,
  span: { readonly fromBlock: number | undefined; readonly signal: AbortSignal | undefined },
): Promise<{ readonly asked: readonly Asked[]; readonly shown: readonly ShownPath[] }> {
  const { resolver } = spec;
  const { signal, fromBlock = client.deployment.block } = span;
  const asked: Asked[] = [];
  const shown: ShownPath[] = [];
  for await (const demand of eventsNamed(client, ["ChunkDemanded"], { resolver, jobId, fromBlock, signal })) {
    if (demand.kind !== "output" || demand.batch !== batch || demand.slot !== slot || demand.turn !== turn) continue;
    const { state, until, demander } = await getDemandStatus(client, { id: demand.id, resolver, signal });
    asked.push({ demand, own: sameAddress(demander, client.address), state, until });
    if (state === "open") continue;
    for await (const answer of eventsNamed(client, ["ChunkShown"], { resolver, id: demand.id, fromBlock, signal })) {
      const path = shownPath(demand, spec, answer.shown);
      if (path !== undefined) shown.push(path);
    }
  }
  return { asked, shown };
}

/** Paths of a result's tree that openings in games about it have shown, whoever played them. */
export async function openedPaths(
  client: Client,
  ref: AssignmentRef,
  options: { readonly resolver?: Address; readonly count: number; readonly signal?: AbortSignal | undefined },
): Promise<ShownPath[]> {
  const { resolver, count, signal } = options;
  const shown: ShownPath[] = [];
  for await (const challenged of eventsNamed(client, ["PositionChallenged"], { resolver, jobId: ref.jobId, signal })) {
    const { id, batch, slot, turn, log } = challenged;
    if (batch !== ref.batch || slot !== ref.slot || turn !== ref.turn) continue;
    const position = Number(challenged.position);
    const span = { resolver, id, fromBlock: log.blockNumber, signal };
    for await (const { leaf, path } of eventsNamed(client, ["PositionOpened"], span)) {
      const node = position < count ? leafNode(resultLeafOf(leaf)) : EMPTY_NODE;
      shown.push({ position, node, path });
    }
  }
  return shown;
}
