import { hostname } from "node:os";
import { join } from "node:path";
import { asTypedHere } from "@conun/cli-kit/internal";
import { describeError } from "@conun/sdk";
import type { Logger } from "pino";
import { Component } from "../component.ts";
import type { Config } from "../config/schema.ts";
import { Loop } from "../services/loop.ts";
import type { WorkerStatus } from "../services/status/worker-status.ts";
import { readIfThere, writeWhole } from "../store/whole-file.ts";
import { absentSeats, missed } from "./absent-seats.ts";
import { compare, type Entry, type Matter } from "./book.ts";
import { channelsOf } from "./deliver.ts";
import { mattersOf, noChain, stopMatter } from "./matters.ts";
import { AlertOutbox, type Letter } from "./outbox.ts";

const LOOK_MS = { least: 1_000, most: 10_000 } as const;
/** A worker that stops waits no longer than this for its last alert. */
const LAST_MS = 5_000;

/** What outlives the process. */
interface Memory {
  readonly entries: readonly Entry[];
  /** Names of seats that were there. */
  readonly seats: readonly string[];
  readonly letters: readonly Letter[];
}

export interface AlertsParts {
  readonly config: Pick<Config, "alerts" | "gas">;
  readonly dataDir: string;
  readonly log: Logger;
  /** What the worker says of itself; undefined while it has no state. */
  readonly status: () => WorkerStatus | undefined;
}

/** Tells the owner what needs them, beside the worker's own rounds: nothing of the worker ever waits for it. */
export class Alerts extends Component<AlertsParts> {
  readonly #sending = new AbortController();
  readonly #loop = new Loop(() => this.#round(), {
    ...{ name: "alerts", log: this.parts.log },
    ...{ minMs: LOOK_MS.least, maxMs: LOOK_MS.most },
  });
  #outbox = new AlertOutbox(this.parts.config.alerts, this.parts.log, []);
  #entries: readonly Entry[] = [];
  #seats: readonly string[] = [];
  #written = "";
  /** Whether nothing was ever told from this folder. */
  #isFirst = false;
  #started = false;

  /** Whether the worker has begun to look for the chain; a hub that waits for its turn has not. */
  seeksChain = false;

  get #file(): string {
    return join(this.parts.dataDir, "alerts.json");
  }

  async start(): Promise<void> {
    const { config, log } = this.parts;
    if (channelsOf(config.alerts).length === 0) return;
    try {
      const bytes = await readIfThere(this.#file);
      this.#isFirst = bytes === undefined;
      if (bytes !== undefined) {
        const { entries, letters, seats } = JSON.parse(new TextDecoder().decode(bytes)) as Memory;
        [this.#entries, this.#seats] = [entries, seats];
        this.#outbox = new AlertOutbox(config.alerts, log, letters);
      }
    } catch (error) {
      log.warn({ error: describeError(error) }, "the alert history cannot be read: alerts may be repeated");
    }
    this.#started = true;
    this.#loop.start();
  }

  /** @param status The worker's last one; undefined if it never began. @param why What ended it, if nobody asked for that. */
  async stop(status: WorkerStatus | undefined, why: string | undefined): Promise<void> {
    if (!this.#started) return;
    this.#started = false;
    this.#sending.abort();
    await this.#loop.stop();
    const matter = status && stopMatter(status, why);
    if (matter !== undefined) {
      this.#compare([matter], matter.key);
      await this.#outbox.send(AbortSignal.timeout(LAST_MS));
    }
    await this.#write();
  }

  async #round(): Promise<void> {
    const status = this.parts.status();
    if (status !== undefined) this.#look(status);
    else if (this.seeksChain)
      this.#compare([noChain("The worker is starting, but the chain does not answer.")], "chain");
    await this.#write();
    await this.#outbox.send(this.#sending.signal);
    await this.#write();
  }

  #look(status: WorkerStatus): void {
    const { alerts, gas } = this.parts.config;
    const now = Date.now();
    const seats = status.fleet?.seats;
    const absent = absentSeats(seats ? this.#seats : [], seats ?? [], this.#entries, { hours: alerts.seat_hours, now });
    this.#seats = absent.known;
    this.#entries = missed(this.#entries, absent.known);
    const matters = mattersOf(status, gas.min_balance);
    if (this.#isFirst) {
      // What happened before anybody wanted to be told is no news.
      const old = matters.filter(({ over }) => over === undefined);
      this.#entries = [...this.#entries, ...compare([], old, now).entries];
      this.#isFirst = false;
    }
    this.#compare([...matters, ...absent.matters]);
  }

  /** @param only Of this alone something is known. */
  #compare(matters: readonly Matter[], only?: string): void {
    const isKnown = ({ key }: Entry) => only === undefined || key === only;
    const { entries, lines } = compare(this.#entries.filter(isKnown), matters, Date.now());
    this.#entries = [...this.#entries.filter((entry) => !isKnown(entry)), ...entries];
    this.#tell(lines);
  }

  #tell(lines: readonly string[]): void {
    if (lines.length > 0) this.#outbox.add(`CONUN on ${hostname()}: ${asTypedHere(lines.join("\n"))}`);
  }

  /** A full disk is a reason to tell something, not to be silent. */
  async #write(): Promise<void> {
    const memory: Memory = { entries: this.#entries, seats: this.#seats, letters: this.#outbox.letters };
    const text = JSON.stringify(memory);
    if (text === this.#written) return;
    try {
      await writeWhole(this.#file, new TextEncoder().encode(text));
      this.#written = text;
    } catch (error) {
      this.parts.log.warn({ error: describeError(error) }, "the alert history cannot be saved");
    }
  }
}
