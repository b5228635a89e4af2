// A stranger's PC: the real client of the public port, with threads that wait instead of computing.
import { setTimeout as sleep } from "node:timers/promises";
import type { TaskResult } from "@conun/vm";
import type { Wallet } from "ethers";
import { msOf } from "../../../test/lib/simulation/waiting-program.ts";
import { newKey, type TaskOrder, TestNode } from "../../../worker-node/test/lib/public-nodes.ts";
import { spoiled } from "../../../worker-node/test/lib/seats.ts";
import { seeded } from "../../../worker-node/test/lib/seeded.ts";
import type { Challenger } from "./challenger.ts";
import { program } from "./requester.ts";
import { isHonest, ROLES, type Role } from "./roles.ts";
import { shortTaskOf, type WorkMeter } from "./work-meter.ts";

/** That it offers to each of its fleets. */
export const THREADS = 4;
/** An honest PC is switched off without warning, much more often than a real one. Cheats stay. */
const MEAN_ON_MS = 600_000;
const OFF_MS = 30_000;

export interface Identity {
  readonly url: string;
  readonly key: Wallet;
  answers: number;
  forgeries: number;
  workedMs: number;
}

interface Setting {
  readonly urls: readonly string[];
  readonly meter: WorkMeter;
  readonly challenger: Challenger;
}

export class Pc {
  readonly role: Role;
  /** All that it has used. */
  readonly identities: Identity[] = [];
  running = 0;
  departures = 0;
  readonly #index: number;
  readonly #setting: Setting;
  readonly #random: () => number;
  #nodes: TestNode[] = [];
  #switchesAt = 0;

  constructor(role: Role, index: number, setting: Setting) {
    this.role = role;
    this.#index = index;
    this.#setting = setting;
    this.#random = seeded(index);
    for (let fleet = 0; fleet < ROLES[role].fleets; fleet++) this.#addIdentity();
  }

  /** Joins or leaves if that is due. */
  async step(): Promise<void> {
    if (this.#nodes.some(({ statement }) => statement?.excluded !== undefined)) await this.#leaveWhereExcluded();
    if (Date.now() < this.#switchesAt) return;
    if (this.#nodes.length > 0) {
      if (!isHonest(this.role)) return;
      if (this.running > 0) this.departures++;
      this.#switchesAt = Date.now() + OFF_MS;
      return this.switchOff();
    }
    this.#switchesAt = Date.now() - MEAN_ON_MS * Math.log(1 - this.#random());
    this.#nodes = this.identities.slice(-ROLES[this.role].fleets).map((identity) => this.#join(identity));
  }

  async switchOff(): Promise<void> {
    await Promise.all(this.#nodes.splice(0).map((node) => node.leave()));
  }

  async #leaveWhereExcluded(): Promise<void> {
    for (const node of this.#nodes) if (node.statement?.excluded !== undefined) await node.leave();
    if (this.role === "identities") this.#nodes = [this.#join(this.#addIdentity())];
  }

  #addIdentity(): Identity {
    const { urls } = this.#setting;
    const url = urls[(this.#index + this.identities.length) % urls.length] as string;
    const identity = { url, key: newKey(), answers: 0, forgeries: 0, workedMs: 0 };
    this.identities.push(identity);
    return identity;
  }

  #join(identity: Identity): TestNode {
    return new TestNode({
      url: identity.url,
      key: identity.key,
      cores: THREADS,
      client: `2001:db8:${this.#index}:${this.identities.indexOf(identity)}::1`,
      run: (order, input, _program, signal) => this.#answer(identity, order, input, signal),
    });
  }

  /** A forgery arrives after the usual time, but costs no computing unless its forger needs the truth for a challenge. */
  async #answer(
    identity: Identity,
    { limits }: TaskOrder,
    input: Uint8Array,
    signal: AbortSignal,
  ): Promise<TaskResult> {
    const truth = program(input, {
      steps: BigInt(limits.steps),
      pages: Number(limits.pages),
      outputBytes: Number(limits.outputBytes),
    });
    if (truth === undefined) throw new Error("a node was given a task that is not the benchmark's");
    const began = Date.now();
    this.running++;
    await sleep(msOf(truth), undefined, { signal }).catch(() => undefined);
    this.running--;
    const task = shortTaskOf(input);
    const turn = { identity: this.identities.length - 1, answers: identity.answers, isSegment: task === undefined };
    const forges = ROLES[this.role].forges(turn);
    const challenges = this.role === "challenger";
    const ms = forges && !challenges ? 0 : Math.min(msOf(truth), Date.now() - began);
    identity.workedMs += ms;
    this.#setting.meter.add(input, ms, this.role);
    signal.throwIfAborted();
    identity.answers++;
    if (!forges) return truth;
    identity.forgeries++;
    const forgery = spoiled(truth);
    if (task !== undefined) this.#setting.challenger.expect(task.index, forgery, challenges ? truth : undefined);
    return forgery;
  }
}
