import { statSync } from "node:fs";
import { readToml } from "@conun/cli-kit/internal";
import { describeError } from "@conun/sdk";
import { parseConfig } from "../config/load.ts";
import type { ConfigInput } from "../config/schema.ts";
import { workerError } from "../errors.ts";
import { rulesOf } from "../idle/rules.ts";
import type { SeatPolicy } from "./messages.ts";

/** The group of seats that name none. */
export const DEFAULT_GROUP = "default";

/** Keys of a group that stand in section `work` of a worker's own configuration; all others are those of `run`. */
const WORK_KEYS = ["cores", "max_memory_mib"];

/** What seats may do while nobody knows it. */
const NOTHING: SeatPolicy = { rules: rulesOf(parseConfig({ run: { mode: "never" } }).run), cores: 1, memoryMiB: 1 };

type Table = Readonly<Record<string, unknown>>;

/** Groups of seats, and when each may compute: `fleet.toml`. A change holds from the next look on. */
export class Groups {
  readonly #path: string;
  #changedAt = -1;
  #policies: ReadonlyMap<string, SeatPolicy> = new Map([[DEFAULT_GROUP, NOTHING]]);
  #problem: string | undefined;

  constructor(path: string) {
    this.#path = path;
  }

  /** What a group allows; undefined if there is none of that name. */
  policyOf(group: string): SeatPolicy | undefined {
    return this.#policies.get(group);
  }

  /** What is wrong with the file: then what was read before holds on, and without that no seat computes. */
  get problem(): string | undefined {
    return this.#problem;
  }

  /** Reads the file if it changed. Returns whether it did. */
  read(): boolean {
    const changedAt = statSync(this.#path, { throwIfNoEntry: false })?.mtimeMs ?? 0;
    if (changedAt === this.#changedAt) return false;
    this.#changedAt = changedAt;
    try {
      this.#policies = this.#parse();
      this.#problem = undefined;
    } catch (error) {
      this.#problem = describeError(error).message;
    }
    return true;
  }

  #parse(): ReadonlyMap<string, SeatPolicy> {
    const fail = (message: string, cause?: unknown) => workerError("CONFIG_INVALID", message, { cause });
    const { groups = {}, ...others } = readToml(this.#path, { mustExist: false, fail }) ?? {};
    const [unknown] = Object.keys(others);
    if (unknown !== undefined) throw fail(`${this.#path} has groups, as in [groups.vip]; it does not know ${unknown}.`);
    const named = Object.entries({ [DEFAULT_GROUP]: {}, ...(groups as Readonly<Record<string, Table>>) });
    return new Map(named.map(([name, group]) => [name, policyIn(group, `${this.#path}, group ${name}`, fail)]));
  }
}

function policyIn(group: Table, place: string, fail: (message: string, cause?: unknown) => Error): SeatPolicy {
  const isWork = ([key]: readonly [string, unknown]) => WORK_KEYS.includes(key);
  const keys = Object.entries(group);
  // Seats stand where people sit.
  const run = { mode: "auto", ...Object.fromEntries(keys.filter((entry) => !isWork(entry))) };
  try {
    const config = parseConfig({ run, work: Object.fromEntries(keys.filter(isWork)) } as ConfigInput, place);
    const cores = group.cores === undefined ? undefined : config.work.cores;
    return { rules: rulesOf(config.run), cores, memoryMiB: config.work.max_memory_mib };
  } catch (error) {
    throw fail(describeError(error).message, error);
  }
}
