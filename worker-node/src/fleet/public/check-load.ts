/** A `probation` node has its answers checked by the coordinator alone. A `newcomer` has most of its answers checked. */
export type Group = "probation" | "newcomer" | "established";

/** What a node's task means for the coordinator. */
export interface TaskLoad {
  /** The own cores that its checks keep busy, on average. */
  readonly cores: number;
  readonly group: Group;
}

/** The share of the cores that each group is sure of. Keys are free, so those on probation must not crowd out the others. */
const SURE: Readonly<Record<Group, number>> = { probation: 1 / 8, newcomer: 3 / 8, established: 1 / 2 };

/** The own cores that the checks of running tasks will keep busy. A group may also use what the others leave. */
export class CheckLoad {
  readonly #groups: Record<Group, number> = { probation: 0, newcomer: 0, established: 0 };

  get all(): number {
    const { established, newcomer, probation } = this.#groups;
    return established + newcomer + probation;
  }

  /** @param limit The load of all groups up to which the task may exceed its group's share. */
  allows(task: TaskLoad, cores: number, limit: number = cores): boolean {
    return this.#groups[task.group] < SURE[task.group] * cores || this.all + task.cores <= limit;
  }

  add({ cores, group }: TaskLoad, sign: 1 | -1 = 1): void {
    // Multiples of a power of two add up without rounding errors.
    this.#groups[group] += (sign * Math.ceil(cores * 2 ** 16)) / 2 ** 16;
  }
}
