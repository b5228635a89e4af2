import { steadyNow } from "@conun/sdk/internal";
import { Component } from "../../component.ts";

interface Waiting<Item> {
  readonly item: Item;
  /** When a check is forced, in steady time. */
  readonly dueAt: number;
}

interface BacklogParts<Item> {
  /** Whether the node has tasks, so that more answers will come. */
  readonly isBusy: () => boolean;
  /** Unpredictable numbers from 0 to 1. */
  readonly draw: () => number;
  /** Checks an answer, which vouches for earlier ones. */
  readonly force: (item: Item, earlier: readonly Item[]) => void;
}

/** The share of an answer's wait after which a node without tasks is not waited for. */
const IDLE_SHARE = 1 / 3;

/** The answers of one node that wait for a check of a later one. If none is drawn in time, one is forced. */
export class Backlog<Item> extends Component<BacklogParts<Item>> {
  readonly #waiting: Waiting<Item>[] = [];
  #idle = { afterMs: 0, at: 0 };
  #timer: NodeJS.Timeout | undefined;
  #lookAt = Number.POSITIVE_INFINITY;

  get isEmpty(): boolean {
    return this.#waiting.length === 0;
  }

  add(item: Item, waitMs: number): void {
    const now = steadyNow();
    this.#waiting.push({ item, dueAt: now + waitMs });
    this.#idle = { afterMs: IDLE_SHARE * waitMs, at: now + IDLE_SHARE * waitMs };
    this.#lookBy(this.#idle.at);
  }

  /** Removes all answers. */
  take(): Item[] {
    clearTimeout(this.#timer);
    this.#lookAt = Number.POSITIVE_INFINITY;
    return this.#waiting.splice(0).map(({ item }) => item);
  }

  #lookBy(time: number): void {
    if (time >= this.#lookAt) return;
    clearTimeout(this.#timer);
    this.#lookAt = time;
    this.#timer = setTimeout(() => this.#look(), Math.ceil(time - steadyNow())).unref();
  }

  /** The forced answer is a random one, or a forger would escape by following each forgery with a right answer. */
  #look(): void {
    const { draw, isBusy } = this.parts;
    const waiting = this.#waiting;
    const now = steadyNow();
    this.#lookAt = Number.POSITIVE_INFINITY;
    if (now >= this.#idle.at && !isBusy()) this.#force(waiting.length - 1);
    const due = waiting.findLastIndex(({ dueAt }) => dueAt <= now);
    if (due >= 0) this.#force(due + Math.floor(draw() * (waiting.length - due)));
    if (this.isEmpty) return;
    const idleAt = now < this.#idle.at ? this.#idle.at : now + this.#idle.afterMs;
    this.#lookBy(waiting.reduce((soonest, { dueAt }) => Math.min(soonest, dueAt), idleAt));
  }

  #force(index: number): void {
    const items = this.#waiting.splice(0, index + 1).map(({ item }) => item);
    this.parts.force(items.pop() as Item, items);
  }
}
