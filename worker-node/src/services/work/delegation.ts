import type { JobSpec } from "@conun/sdk";
import type { Material } from "../../runtime/library.ts";

/** What every worker must know of public fleets, if only to judge how long another one's coordinator takes. */
export interface Delegation {
  /** Whether public nodes may compute a job. */
  isDelegableJob(spec: JobSpec, material: Material): boolean;
  /** What a task takes on a public node, with its check. */
  turnaroundSeconds(taskSeconds: number, commitTimeout: number): number;
  /** Whether the manifest URI of a result says that public nodes computed it. */
  namesNodes(uri: string | undefined, taskCount: number): boolean;
}
