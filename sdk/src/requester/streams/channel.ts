/** The requester's end of a channel: chooses a worker for each task, and verifies the results. */
import { decodeBase64, type Signer } from "ethers";
import { ChannelLink } from "../../mailbox/channel-link.ts";
import { type ChannelReport, channelReportSchema } from "../../mailbox/channel-protocol.ts";
import { PrivateJob } from "../../private/private-job.ts";
import { isPrivate } from "../../private/spec.ts";
import type { Address } from "../../protocol/primitives.ts";
import { decodeOutputsBundle, type TaskResult as Outcome } from "../../storage/codec/outputs-bundle.ts";
import type { Job } from "../job.ts";
import { channelOf } from "../track/stream-link.ts";
import { labWorkers } from "./lab.ts";
import { Peer } from "./peer.ts";
import type { StreamTask } from "./types.ts";

export interface ChannelHooks {
  /** Without an outcome, the result can come only through a job. */
  onEnded(task: StreamTask, outcome: Outcome | undefined): void;
  /** Its worker no longer holds it unsealed. */
  onGone(task: StreamTask): void;
  onChange(): void;
}

export class Channel {
  /** Owners in lower case whose results were found wrong. They get no further task. */
  readonly dishonest: Set<string> = new Set();
  readonly #first: Job;
  readonly #stepLimit: bigint;
  readonly #hooks: ChannelHooks;
  readonly #link: ChannelLink;
  readonly #bases = new Map<string, PrivateJob | undefined>();
  readonly #peers = new Map<string, Peer>();
  readonly #over = new AbortController();
  #owners: ReadonlyMap<string, Address> = new Map();
  /** A machine that has left the lab still knows the keys of a private stream. */
  #areKeysStale = false;

  constructor(first: Job, stepLimit: bigint, hooks: ChannelHooks) {
    const { client, spec, hint } = first;
    this.#first = first;
    this.#stepLimit = stepLimit;
    this.#hooks = hooks;
    const channel = channelOf(spec) ?? "";
    this.#link = new ChannelLink({ channel, hint, signer: client.signer as Signer, address: spec.requester });
  }

  async open(): Promise<void> {
    await this.refresh();
    void this.#listen();
  }

  /** Reads the lab's workers again. */
  async refresh(): Promise<void> {
    const { client, spec } = this.#first;
    const owners = (await labWorkers(client, this.#over.signal)) ?? this.#owners;
    this.#areKeysStale ||= isPrivate(spec) && [...this.#owners.keys()].some((operator) => !owners.has(operator));
    this.#owners = owners;
  }

  /** Lets workers run tasks with the program and the keys of one of the stream's jobs. */
  async admit(job: Job): Promise<void> {
    const { client, spec } = job;
    const manifest = isPrivate(spec) ? await job.manifest({ signal: this.#over.signal }) : undefined;
    this.#bases.set(job.id, manifest && (await PrivateJob.open(client, spec, manifest)));
  }

  /** Among equals the same worker is chosen again, because its processes are warm. @returns False if none has room. */
  send(task: StreamTask): boolean {
    let best: Peer | undefined;
    for (const [operator, peer] of this.#areKeysStale ? [] : this.#peers) {
      const owner = this.#owners.get(operator)?.toLowerCase();
      if (owner === undefined || this.dishonest.has(owner) || !peer.hasRoom) continue;
      if (best === undefined || peer.idle > best.idle) best = peer;
    }
    best?.assign(task);
    return best !== undefined;
  }

  release(task: StreamTask, isRunning: boolean): void {
    this.#peers.get(task.direct?.holder ?? "")?.release(task, isRunning);
  }

  /** Gives up the tasks of silent workers. */
  expire(): void {
    for (const peer of this.#peers.values()) for (const task of peer.overdue()) this.#hooks.onGone(task);
  }

  async close(): Promise<void> {
    this.#over.abort();
    await Promise.all([...this.#peers.values()].map((peer) => peer.send(true)));
  }

  async #listen(): Promise<void> {
    const reports = this.#link.receive(channelReportSchema, (sender) => this.#owners.has(sender), this.#over.signal);
    for await (const { sender, message } of reports) {
      const peer = this.#peerOf(sender, message);
      await this.#takeResults(peer, message);
      for (const task of peer.hear(message)) this.#hooks.onGone(task);
      this.#hooks.onChange();
    }
  }

  async #takeResults(peer: Peer, { results, held, pending }: ChannelReport): Promise<void> {
    const end = (number: number, outcome: Outcome | undefined): void => {
      const task = peer.tasks.get(number);
      if (task !== undefined) this.#hooks.onEnded(task, outcome);
    };
    for (const { task, bundle } of results) end(task, await this.#outcomeOf(peer, task, bundle).catch(() => undefined));
    // Any of these that is still wanted had its result in a report that was lost.
    const unreported = new Set(pending);
    for (const task of held) if (!unreported.has(task)) end(task, undefined);
  }

  #peerOf(operator: string, report: ChannelReport): Peer {
    const known = this.#peers.get(operator);
    if (known?.session === report.session) return known;
    const parts = { link: this.#link, operator, stepLimit: Number(this.#stepLimit), bases: this.#bases };
    const peer = new Peer(parts, report);
    this.#peers.set(operator, peer);
    for (const task of known?.tasks.values() ?? []) this.#hooks.onGone(task);
    return peer;
  }

  async #outcomeOf({ keys }: Peer, number: number, bundle: string | undefined): Promise<Outcome | undefined> {
    const [published] = bundle === undefined ? [] : decodeOutputsBundle(decodeBase64(bundle)).results;
    if (published === undefined) return undefined;
    const outcome = isPrivate(this.#first.spec) ? await keys?.decryptResult(number, published) : published;
    return outcome !== undefined && outcome.steps <= this.#stepLimit ? outcome : undefined;
  }
}
