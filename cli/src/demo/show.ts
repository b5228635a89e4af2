import { setTimeout as sleep } from "node:timers/promises";
import {
  type Client,
  type Evidence,
  getWindowEnd,
  type Hex,
  type Job,
  type Settled,
  storageSource,
  watchDisputeEvents,
  watchMarketEvents,
} from "@conun/sdk";
import type { Conun } from "@conun/sdk/node";
import { windowSeconds } from "@conun/sdk/protocol";
import { httpStorage } from "@conun/sdk/storage";
import type { Worker } from "@conun/worker-node/internal";
import type { Crew } from "../local/crew.ts";
import { deny } from "../local/denial.ts";
import type { Forger } from "../local/forger.ts";
import type { LocalMarket } from "../local/market.ts";
import { Pulse } from "./pulse.ts";
import { beginStory, type Character, type Story } from "./story.ts";
import { beginTrial, type Trial, verdictOf } from "./trial.ts";
import type { View } from "./view.ts";

export interface Play {
  readonly conun: Conun;
  readonly job: Job;
  readonly market: LocalMarket;
  readonly watcher: { readonly name: string; readonly worker: Worker };
  readonly crew: Crew;
  /** Who forges, with its owner's key. */
  readonly liar: { readonly client: Client; readonly forger: Forger };
}

export interface Audience {
  readonly characters: readonly Character[];
  readonly view: View;
  readonly seconds: () => number;
  readonly signal: AbortSignal;
}

const LOOK_MS = 250;
const BEAT_MS = 1_000;

export const batchesOf = ({ spec }: Job): number => Math.ceil(Number(spec.taskCount) / spec.batchSize);

/** Shows a job until all is settled: what was drawn, what it cost, and what shows that the forger was wrong. */
export async function show(
  play: Play,
  { characters, view, seconds, signal }: Audience,
): Promise<{ outputs: Uint8Array[]; settlement: Settled; evidence: Evidence | undefined }> {
  const { conun, job, market, watcher, crew, liar } = play;
  const over = new AbortController();
  const either = AbortSignal.any([signal, over.signal]);
  const story = beginStory(characters, batchesOf(job));
  const trial = beginTrial({ name: watcher.name, address: watcher.worker.operator }, job.spec.batchSize);
  const source = storageSource(conun.client, { storage: httpStorage({ url: market.storage.url }), providers: [] });
  const ended: Evidence[] = [];
  const told = [
    tell(conun, job, story, view, seconds, either),
    report(conun, trial, view, ended, either),
    deny(liar.client, liar.forger, source, either),
    hurry(play, story, ended, view, either),
    feel(() => sightOf(story, trial, watcher.worker), crew, seconds, either),
  ].map((telling) => telling.catch(unless(either)));
  const redraw = setInterval(() => view.update(story, seconds()), 200);
  try {
    // The challenge is left to the watcher.
    const check = { onWrong: (): void => undefined };
    const both = [job.gather({ check, signal: either }), job.settle({ signal: either })] as const;
    const [results, settlement] = await Promise.race([
      Promise.all(both),
      Promise.all(told).then(() => new Promise<never>(() => undefined)),
    ]);
    view.update(story, seconds());
    const evidence = ended.find(({ step }) => step !== null);
    return { outputs: results.map(({ output }) => output), settlement, evidence };
  } finally {
    clearInterval(redraw);
    over.abort();
    await Promise.allSettled(told);
  }
}

const unless = (signal: AbortSignal) => (error: unknown) => {
  if (!signal.aborted) throw error;
};

/** All that changes when something moves. */
const sightOf = ({ settled, deeds }: Story, { moves }: Trial, watcher: Worker): string =>
  [settled, moves, ...deeds.flatMap((one) => Object.values(one)), JSON.stringify(watcher.status().watch)].join();

async function feel(seen: () => string, crew: Crew, seconds: () => number, signal: AbortSignal) {
  const pulse = new Pulse();
  for (;;) {
    const still = pulse.check(seen(), seconds(), () => ({ seen: seen(), ...crew.condition() }));
    if (still !== undefined) throw still;
    await sleep(BEAT_MS, undefined, { signal });
  }
}

async function tell(conun: Conun, job: Job, story: Story, view: View, seconds: () => number, signal: AbortSignal) {
  for await (const { events } of watchMarketEvents(conun.client, { jobId: job.id, signal })) {
    for (const event of events) {
      const line = story.tell(event);
      if (line !== undefined) view.line(line);
    }
    view.update(story, seconds());
  }
}

/** Tells the games, and at each one's end what decided it. */
async function report(conun: Conun, trial: Trial, view: View, ended: Evidence[], signal: AbortSignal) {
  for await (const { events } of watchDisputeEvents(conun.client, { signal })) {
    for (const event of events) {
      const line = trial.tell(event);
      if (line !== undefined) view.line(line);
      if (event.name !== "GameOver") continue;
      const evidence = await conun.collectEvidence(event.id as Hex, { signal });
      ended.push(evidence);
      if (evidence.step === null) continue;
      for (const text of verdictOf(evidence.game.batch, evidence.step)) view.line(text);
    }
  }
}

/** Sets the chain's clock behind the last window, once everything is revealed, looked at and played to its end. */
async function hurry(
  { conun, job, market, watcher }: Play,
  story: Story,
  ended: readonly Evidence[],
  view: View,
  signal: AbortSignal,
) {
  for (;;) {
    await sleep(LOOK_MS, undefined, { signal });
    const { queued, looking } = watcher.worker.status().watch;
    if (ended.length === 0 || story.deeds.every(({ refuted }) => refuted === 0) || queued + looking > 0) continue;
    const { batches } = await job.state({ signal });
    const open = [...batches.values()].filter(({ status }) => status !== "settled");
    const contested = open.some(({ assignments }) =>
      assignments.some(({ status, contests }) => status === "revealed" && contests > 0n),
    );
    if (batches.size < batchesOf(job) || contested || open.some(({ status }) => status !== "revealed")) continue;
    const ends = open.map(({ batch }) => getWindowEnd(conun.client, { spec: job.spec, batch, signal }));
    const last = Math.max(0, ...(await Promise.all(ends)));
    const now = (await conun.client.provider.getBlock("latest"))?.timestamp ?? 0;
    if (last <= now) return;
    const results = open.flatMap(({ assignments }) => assignments);
    const seconds = Math.max(...results.map(({ totalSteps = 0n }) => windowSeconds(job.spec, totalSteps)));
    view.line(`no other result is challenged; the chain's clock is advanced past the challenge window of ${seconds} s`);
    return market.pass(last - now + 1);
  }
}
