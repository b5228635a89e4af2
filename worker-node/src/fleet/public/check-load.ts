/** What a node's task means for the coordinator. */
export interface TaskLoad {
  /** The own cores that its checks keep busy, on average. */
  readonly cores: number;
  readonly isNewcomer: boolean;
}

/** The share of the cores up to which newcomers may use what established nodes leave. */
const LENT_UP_TO = 0.875;

/** The own cores that the checks of running tasks will keep busy. Newcomers and established nodes are each sure of half of them. */
export class CheckLoad {
  all = 0;
  #newcomers = 0;

  allows({ isNewcomer }: Pick<TaskLoad, "isNewcomer">, cores: number): boolean {
    if (!isNewcomer) return this.all - Math.max(0, this.#newcomers - cores / 2) < cores;
    return this.all < cores * (this.#newcomers < cores / 2 ? 1 : LENT_UP_TO);
  }

  add({ cores, isNewcomer }: TaskLoad, sign: 1 | -1 = 1): void {
    // Multiples of a power of two add up without rounding errors.
    const load = (sign * Math.ceil(cores * 2 ** 16)) / 2 ** 16;
    this.all += load;
    if (isNewcomer) this.#newcomers += load;
  }
}
