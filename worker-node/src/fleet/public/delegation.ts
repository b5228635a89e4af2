// Which work public nodes may have.

import type { JobSpec } from "@conun/sdk";
import { mayHaveSegments } from "@conun/sdk/internal";
import { nodesIn } from "@conun/sdk/internal/pools";
import { decodeExtension, firstSlots, isProvable, lastAttempt } from "@conun/sdk/protocol";
import { WASM_PAGE_BYTES } from "@conun/vm/internal";
import type { Material } from "../../runtime/library.ts";
import type { Delegation } from "../../services/work/delegation.ts";
import type { JobView } from "../../strategy/view.ts";
import { turnaroundSeconds } from "./check-rules.ts";
import type { PublicNode } from "./node.ts";

/** Public WebAssembly with fraud proofs, unless the job exists to verify other results. */
export function isDelegableJob(
  spec: JobSpec,
  { executable, isPrivate, manifest }: Pick<Material, "executable" | "isPrivate" | "manifest">,
): boolean {
  if (isPrivate || decodeExtension(spec).pool !== 0 || !executable.traits.isDeterministic) return false;
  // A confirmation excludes the workers that it checks. Their result is public by then, so a node could copy it.
  const mayConfirm = mayHaveSegments(spec) && (manifest.exclude?.length ?? 0) > 0;
  return isProvable(spec) && firstSlots(spec) === 1 && !mayConfirm;
}

/** Whether this worker's result would verify another's. The same machine may have computed that one in another fleet. */
export function isAudit({ batches, mine }: Pick<JobView, "batches" | "mine">, batch: bigint): boolean {
  const slot = mine.get(batch);
  if (slot !== undefined) return slot > 0;
  const view = batches.get(batch);
  const status = view && lastAttempt(view, 0)?.status;
  return status === "committed" || status === "revealed";
}

export const hasMemoryFor = (node: PublicNode, { limits }: JobSpec): boolean =>
  Number(limits.pages) * WASM_PAGE_BYTES <= node.memoryBytes;

export const DELEGATION: Delegation = {
  isDelegableJob,
  turnaroundSeconds,
  namesNodes: (uri, taskCount) => nodesIn(uri, taskCount) !== undefined,
};
