import type { Coalition } from "./coalition.ts";
import type { Lapse } from "./lapse.ts";
import type { Work } from "./work.ts";

/** What all parts of one run share. */
export interface Setting {
  readonly work: Work;
  readonly lapse: Lapse;
  readonly coalition: Coalition;
  readonly random: () => number;
}
