import type { TaskInput } from "@conun/vm";
import type { ExecutedTask } from "@conun/vm/internal/pool";
import { createPool, type PoolOptions } from "@conun/vm/pool";
import { readJoinCode } from "../../src/fleet/join-code.ts";
import { Seat } from "../../src/fleet/seat.ts";
import type { SeatPool } from "../../src/fleet/seat-tasks.ts";
import { createLog } from "../../src/log.ts";

/** An output as a machine with bad memory gives it. */
export function spoiled<T extends { readonly output: Uint8Array }>(result: T): T {
  return { ...result, output: Uint8Array.from(result.output, (byte, at) => (at === 0 ? byte ^ 1 : byte)) };
}

/** Inputs for the program `echo`. */
export function echoInputs(count: number): TaskInput[] {
  return Array.from({ length: count }, (_, i) => ({ stdin: Buffer.from(`task ${i}`) }));
}

/** A real seat in this process, whose memory can be made to fail. */
export class TestSeat {
  readonly name: string;
  /** Tasks that it has answered. */
  answers = 0;
  isWrong = false;
  /** What it last said of itself. */
  state = "";
  readonly #stop = new AbortController();
  readonly #over: Promise<void>;

  constructor(joinCode: string, name: string, stateDir: string) {
    this.name = name;
    const id = Buffer.from(name.padEnd(8)).toString("hex");
    const seat = new Seat({
      ...{ code: readJoinCode(joinCode), id, name, group: "default", stateDir },
      log: createLog("silent"),
      machine: () => {
        throw new Error("these seats always compute");
      },
      onState: (text) => {
        this.state = text;
      },
      openPool: (options) => this.#pool(options),
    });
    this.#over = seat.run(this.#stop.signal);
  }

  async leave(): Promise<void> {
    this.#stop.abort();
    await this.#over;
  }

  #pool(options: PoolOptions): SeatPool {
    const pool = createPool({ ...options, cache: undefined });
    const run = pool.run.bind(pool);
    pool.run = async (...asked): Promise<ExecutedTask> => {
      const result = await run(...asked);
      this.answers++;
      return this.isWrong ? spoiled(result) : result;
    };
    return pool;
  }
}
