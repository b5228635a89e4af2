import { backoffDelay, sleep } from "@conun/sdk/internal";
import { computed, signal } from "@preact/signals";
import type { Statement, Terms } from "../../../../../worker-node/src/fleet/public/protocol.ts";
import { Computer } from "../../../compute/computer.ts";
import { type Hold, memoryFor, type Seed, withSeed } from "../../../core/compute.ts";
import { startedFor } from "../../../data/coordinators.ts";
import { network } from "../../../data/network.ts";
import { inOneWindow } from "../../../data/one-window.ts";
import { type Key, type Pocket, pocketFor, unlock } from "../../../wallet/pocket.ts";
import { hold } from "../power.ts";
import { type Ending, runSession, type SessionOptions } from "./session.ts";

/** Why there is no connection. `elsewhere`: another window has it. `keyless`: the key could not be made or read. */
export type Offline = Ending | "connecting" | "elsewhere" | "keyless";

const RETRY_MS = { first: 2_000, longest: 60_000 } as const;

/** Connecting again would not help, or would take the key's place from another machine. */
export const isFinal = (offline: Offline | undefined): boolean =>
  offline === "excluded" || offline === "replaced" || offline === "foreign" || offline === "keyless";

/** This browser as a node of a public fleet. A paused node stays connected, so that its earnings stay current. */
export class BrowserNode {
  readonly offline = signal<Offline | undefined>("connecting");
  readonly pause = computed<Hold | "off" | undefined>(() => (startedFor.value === this.#url ? hold.value : "off"));
  readonly isBusy = signal(false);
  readonly seeds = signal<readonly Seed[]>([]);
  readonly pocket = signal<Pocket | undefined>(undefined);
  readonly terms = signal<Terms | undefined>(undefined);
  readonly statement = signal<Statement | undefined>(undefined);
  readonly #url: string;

  constructor(url: string) {
    this.#url = url;
  }

  /** Stays connected until the signal fires. All windows share one key, so the newest one takes over. */
  async run(stop: AbortSignal): Promise<void> {
    const wait = (): void => {
      this.offline.value = "elsewhere";
    };
    try {
      await inOneWindow("conun node", true, (over) => this.#stayConnected(over), wait, stop);
    } catch {
      if (!stop.aborted) this.offline.value = "keyless";
    }
  }

  async #stayConnected(over: AbortSignal): Promise<void> {
    this.offline.value = "connecting";
    const pocket = await pocketFor("node");
    this.pocket.value = pocket;
    const key = await unlock(pocket, "");
    for (let failures = 0; !over.aborted; failures++) {
      const began = Date.now();
      const ending = await runSession(this.#sessionFor(key), over).catch(() => "away" as const);
      if (over.aborted) return;
      this.offline.value = ending;
      if (isFinal(ending)) return;
      if (Date.now() - began > RETRY_MS.longest) failures = 0;
      // At random, so that a restarted coordinator does not get all its nodes at once.
      const delay = backoffDelay(failures, RETRY_MS.first, RETRY_MS.longest) * (1 - Math.random() / 2);
      await sleep(delay, over).catch(() => undefined);
    }
  }

  #sessionFor(key: Key): SessionOptions {
    return {
      url: this.#url,
      key,
      chainId: network().chainId,
      pause: this.pause,
      computer: new Computer(),
      memoryBytes: memoryFor((navigator as { readonly deviceMemory?: number }).deviceMemory),
      onTerms: (terms) => {
        this.terms.value = terms;
      },
      onStatement: (statement) => {
        this.statement.value = statement;
        this.offline.value = statement.excluded === undefined ? undefined : "excluded";
      },
      onBusy: (isBusy) => {
        this.isBusy.value = isBusy;
      },
      // A node is not told the job, so the program gives the colour.
      onResult: (program, seconds) => {
        this.seeds.value = withSeed(this.seeds.value, program, seconds);
      },
    };
  }
}
