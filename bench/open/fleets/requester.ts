// The jobs of a run, posted by `conun job map --final`, which returns when the results are final.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Wallet } from "ethers";
import { run } from "../../../cli/src/run.ts";
import { ORDINARY_STEPS } from "../../../sdk/src/protocol/speeds.ts";
import { counterInput, counterOutput, runCounter } from "../../../test/lib/simulation/counter-program.ts";
import { inputOf, outputOf, type SimulatedProgram, waitingTask } from "../../../test/lib/simulation/waiting-program.ts";
import { LOCAL_THREADS, mapArguments, type Services } from "../../scale/command.ts";
import { durationsOf } from "../../scale/scenario.ts";
import { waitingRuntime } from "../../scale/waiting-runtime.ts";

export const SHORT_SECONDS = 10;
/** Three segments of the default length. */
const LONG_STEPS = 360n * ORDINARY_STEPS;
/** A job of long tasks has no default budget. */
const LONG_BUDGET = "100";

/** What every honest machine computes. */
export const program: SimulatedProgram = (region, limits) => waitingTask(region, limits) ?? runCounter(region, limits);

interface Task {
  readonly input: string;
  readonly output: string;
}

export class Requester {
  /** Whether its own checks take no time. After one wrong result they can take an hour, which is costly to simulate. */
  isInstant = false;
  readonly #wallet: Wallet;
  readonly #services: Services;
  readonly #folder: string;

  constructor(wallet: Wallet, services: Services, folder: string) {
    this.#wallet = wallet;
    this.#services = services;
    this.#folder = join(folder, wallet.address);
  }

  /** @returns The number of wrong output files. */
  mapShort(count: number): Promise<number> {
    const durations = durationsOf({ seconds: SHORT_SECONDS }, count);
    return this.#map(durations.map((ms, task) => ({ input: inputOf(`${task}`, ms), output: outputOf(`${task}`) })));
  }

  /** @returns The number of wrong output files. */
  async mapLong(count: number): Promise<number> {
    const tasks = Array.from({ length: count }, (_, task) => ({
      input: counterInput(task, LONG_STEPS),
      output: counterOutput(task, LONG_STEPS),
    }));
    return count === 0 ? 0 : this.#map(tasks, "--budget", LONG_BUDGET);
  }

  async #map(tasks: readonly Task[], ...flags: string[]): Promise<number> {
    const out = join(this.#folder, "results");
    const inputs = tasks.map(({ input }) => input);
    const args = [
      ...mapArguments(this.#services, this.#wallet, this.#folder, inputs),
      "--out",
      out,
      "--final",
      ...flags,
    ];
    const code = await run(args, { runtime: waitingRuntime(LOCAL_THREADS, program, () => this.isInstant) });
    if (code !== 0) throw new Error(`job map has exited with ${code}`);
    const files = readdirSync(out)
      .filter((name) => name.endsWith(".out"))
      .sort((a, b) => Number.parseInt(a, 10) - Number.parseInt(b, 10));
    return tasks.filter(({ output }, task) => readFileSync(join(out, `${files[task]}`), "utf8") !== output).length;
  }
}
