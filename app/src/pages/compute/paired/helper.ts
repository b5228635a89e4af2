import { backoffDelay } from "@conun/sdk/internal";
import { effect, signal } from "@preact/signals";
import { remembered } from "../../../browser/remembered.ts";
import { Computer, ComputerError } from "../../../compute/computer.ts";
import { deviceName, memoryFor, type Seed, withSeed } from "../../../core/compute.ts";
import { hold, stayOn } from "../power.ts";
import { Crew, type CrewTask, type Pile, Refused, type Report, type Standing } from "./crew.ts";

/**
 * - `off`: not started.
 * - `waiting`: there is nothing to do, or the worker looks at what was done.
 * - `computing`: `task` says what.
 * - `held`: the page is hidden, or the device runs on its battery.
 * - `away`: the worker does not answer; it is asked again.
 * - `refused`: the worker takes nothing from this device.
 */
export type State = "off" | "waiting" | "computing" | "held" | "away" | "refused";

/** Milliseconds from one request to the next, at least. */
const PAUSE_MS = 10_000;
const LONGEST_PAUSE_MS = 60_000;
/** Outputs that are handed in at once; what is left of the pile comes with the next one. */
const MOST_OUTPUT = 16 * 2 ** 20;
const NOTHING: Report = { pile: 0, answers: [], unfit: undefined };

/** This device at work for the worker that serves the page. */
export class Helper {
  readonly state = signal<State>("off");
  readonly task = signal<CrewTask | undefined>(undefined);
  /** What was done since the page is open, the last ones. */
  readonly seeds = signal<readonly Seed[]>([]);
  readonly standing = signal<Standing | undefined>(undefined);
  /** What the worker said when it refused this device, as an HTTP status. */
  readonly refusal = signal<number | undefined>(undefined);
  readonly #crew: Crew;
  #over: AbortController | undefined;
  #report = NOTHING;
  #joined = false;

  constructor(token: string) {
    this.#crew = new Crew(token, remembered.get("phone"));
  }

  start(): void {
    if (this.#over !== undefined) return;
    const over = new AbortController();
    this.#over = over;
    this.state.value = "waiting";
    stayOn(over.signal);
    addEventListener("pagehide", () => this.#crew.leave(), { signal: over.signal });
    void this.#run(over.signal).catch((error: unknown) => {
      if (over.signal.aborted) return;
      this.stop();
      if (!(error instanceof Refused)) throw error;
      this.refusal.value = error.status;
      this.state.value = "refused";
    });
  }

  stop(): void {
    this.#over?.abort();
    this.#over = undefined;
    this.#report = NOTHING;
    this.#crew.leave();
    this.task.value = undefined;
    this.state.value = "off";
  }

  async #run(over: AbortSignal): Promise<void> {
    const computer = new Computer();
    over.addEventListener("abort", () => computer.close(), { once: true });
    for (let failures = 0; !over.aborted;) {
      await this.#whileHeld(over);
      const rest = new AbortController();
      const end = effect(() => {
        if (hold.value !== undefined) rest.abort();
      });
      const asked = Date.now();
      try {
        const pile = await this.#ask(AbortSignal.any([over, rest.signal]));
        failures = 0;
        await this.#compute(pile, computer, AbortSignal.any([over, rest.signal]));
      } catch (error) {
        if (error instanceof Refused) throw error;
        if (!over.aborted && !rest.signal.aborted) {
          failures++;
          this.state.value = "away";
        }
      } finally {
        end();
        this.task.value = undefined;
      }
      const pause = backoffDelay(Math.max(0, failures - 1), PAUSE_MS, LONGEST_PAUSE_MS);
      await sleep(asked + pause - Date.now(), over);
    }
  }

  /** Hands in what was done and gets more. A worker that has forgotten this device takes it in once more. */
  async #ask(signal: AbortSignal): Promise<Pile> {
    this.state.value = "waiting";
    const crew = this.#crew;
    const ask = async (): Promise<Pile> => {
      if (!this.#joined) {
        const { deviceMemory, userAgent } = navigator as Navigator & { readonly deviceMemory?: number };
        await crew.join(deviceName(userAgent), memoryFor(deviceMemory), signal);
        this.#joined = true;
        remembered.set("phone", crew.phone ?? "");
      }
      return crew.tasks(this.#report, signal);
    };
    const pile = await ask().catch((error: unknown) => {
      if (!(error instanceof Refused && error.status === 410 && this.#joined)) throw error;
      this.#joined = false;
      return ask();
    });
    this.#report = { ...NOTHING, pile: pile.pile };
    if (pile.me !== undefined) this.standing.value = pile.me;
    return pile;
  }

  async #compute({ tasks }: Pile, computer: Computer, signal: AbortSignal): Promise<void> {
    let bytes = 0;
    for (const [task, one] of tasks.entries()) {
      this.state.value = "computing";
      this.task.value = one;
      try {
        if (!computer.has(one.program)) await computer.load(await this.#crew.program(one.program, signal), signal);
        const result = await computer.run(one.program, one.input, one.limits, signal);
        this.#report = { ...this.#report, answers: [...this.#report.answers, { task, result }] };
        this.seeds.value = withSeed(this.seeds.value, one.job, result.seconds);
        bytes += result.output.length;
      } catch (error) {
        // A program that is not needed any more, or a task that does not fit: the worker has the rest back.
        if (error instanceof ComputerError) this.#report = { ...this.#report, unfit: task };
        else if (!(error instanceof Refused)) throw error;
        return;
      }
      if (bytes > MOST_OUTPUT) return;
    }
  }

  async #whileHeld(over: AbortSignal): Promise<void> {
    if (hold.value === undefined) return;
    this.state.value = "held";
    const { promise, resolve } = Promise.withResolvers<void>();
    const end = effect(() => {
      if (hold.value === undefined) resolve();
    });
    over.addEventListener("abort", () => resolve(), { once: true });
    await promise;
    end();
  }
}

async function sleep(ms: number, over: AbortSignal): Promise<void> {
  if (ms <= 0 || over.aborted) return;
  const { promise, resolve } = Promise.withResolvers<void>();
  const timer = setTimeout(resolve, ms);
  over.addEventListener("abort", () => resolve(), { once: true });
  await promise;
  clearTimeout(timer);
}
