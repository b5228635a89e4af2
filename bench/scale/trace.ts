// What happens during a run, for whoever looks for lost time.
import { type Logger, pino } from "pino";
import type { Machine } from "../../test/lib/simulation/machine.ts";
import type { ChainLog } from "./chain-log.ts";
import type { Traffic } from "./traffic.ts";

const EVENTS = [
  "BatchClaimed",
  "ResultCommitted",
  "AuditOpened",
  "ResultRevealed",
  "AssignmentReleased",
  "AssignmentRefuted",
  "BatchSettled",
] as const;

export class Trace {
  readonly #isOn: boolean;
  readonly #write = process.stderr.write.bind(process.stderr);
  /** How often the workers have logged each message. */
  readonly #messages = new Map<string, number>();
  #began = Date.now();
  #lastProgress = "";

  /** The log of all workers. */
  readonly log: Logger;

  constructor(isOn: boolean) {
    this.#isOn = isOn;
    const write = (line: string): void => {
      const { msg, error, reason } = JSON.parse(line);
      const kind = `${msg} ${reason ?? error?.code ?? error ?? ""}`.replace(/0x[0-9a-f]+|\d+/gi, "N").slice(0, 140);
      this.#messages.set(kind, (this.#messages.get(kind) ?? 0) + 1);
    };
    this.log = pino({ level: isOn ? "debug" : "silent" }, { write });
  }

  /** From now on, what the commands print carries the time. Without a trace, only their errors show. */
  start(): void {
    this.#began = Date.now();
    process.stderr.write = (text: string | Uint8Array, ...rest: unknown[]): boolean => {
      if (this.#isOn || /^error/i.test(String(text))) this.#say(String(text).trimEnd());
      rest.find((one) => typeof one === "function")?.();
      return true;
    };
  }

  async progress(chain: ChainLog, workers: readonly { readonly machine: Machine }[], prefix = ""): Promise<void> {
    if (!this.#isOn) return;
    await chain.update();
    const busy = workers.reduce((sum, { machine }) => sum + machine.running.size, 0);
    const progress = `${prefix}busy ${busy}, ${EVENTS.map((name) => `${name} ${chain.named(name).length}`).join(", ")}`;
    if (progress !== this.#lastProgress) this.#say(`${progress}; CPU ${Math.round(process.cpuUsage().user / 1e6)} s`);
    this.#lastProgress = progress;
  }

  messages(): void {
    for (const [kind, count] of this.#messages) this.#say(`workers logged ${count} times: ${kind}`);
  }

  summary({ rpc }: Traffic): void {
    if (!this.#isOn) return;
    this.messages();
    for (const [methods, bytes] of rpc) this.#say(`workers' RPC: ${Math.round(bytes / 1000)} kB ${methods}`);
  }

  #say(line: string): void {
    this.#write(`${((Date.now() - this.#began) / 1000).toFixed(1).padStart(7)} ${line}\n`);
  }
}
