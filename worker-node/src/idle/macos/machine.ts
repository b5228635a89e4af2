import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { type CpuTimes, LoadMeter } from "../load-meter.ts";
import type { Machine, Reading } from "../reading.ts";
import { seldom } from "../seldom.ts";
import { displayIsKeptAwake, hidIdleSeconds, parseCpuTimes, usesBattery } from "./said.ts";

const run = promisify(execFile);
const TIMEOUT_MS = 2000;

/** What a program of the system says; empty if it fails. */
async function ask(file: string, ...args: readonly string[]): Promise<string> {
  const answer = await run(file, args, { timeout: TIMEOUT_MS }).catch(() => undefined);
  return answer?.stdout ?? "";
}

const cpuTimes: CpuTimes = async (pids) =>
  parseCpuTimes(await ask("/bin/ps", "-o", "pid=,cputime=", "-p", pids.join(",")));

/** Asks IOKit through the programs that macOS brings for it. */
export class MacMachine implements Machine {
  readonly #load = new LoadMeter(cpuTimes);
  /** Each answer starts a program, whose time would count as the load of others. */
  readonly #askSeldom = seldom((own: readonly number[]) =>
    Promise.all([
      ask("/usr/bin/pmset", "-g", "batt"),
      ask("/usr/bin/pmset", "-g", "assertions"),
      this.#load.read([process.pid, ...own]),
    ]),
  );

  async read(own: readonly number[]): Promise<Reading> {
    const [devices, [supply, assertions, otherLoad]] = await Promise.all([
      ask("/usr/sbin/ioreg", "-r", "-d", "1", "-c", "IOHIDSystem"),
      this.#askSeldom(own),
    ]);
    return {
      ...{ inputIdle: hidIdleSeconds(devices), fullScreen: displayIsKeptAwake(assertions) },
      ...{ onBattery: usesBattery(supply), otherLoad, temperature: undefined },
    };
  }

  close(): void {}
}
