import { batchCount } from "@conun/sdk";
import { MAILBOX_LIMITS, streamOfSalt, trustedPoolIn } from "@conun/sdk/internal/pools";
import { isCoordinator } from "../../config/policy.ts";
import type { Material } from "../../runtime/library.ts";
import type { JobView } from "../../strategy/view.ts";
import type { LabShared } from "../directory-watch.ts";

/** A seal that excludes members is no check. */
export const isCheck = ({ spec }: JobView, { manifest }: Material): boolean =>
  (manifest.exclude ?? []).length > 0 && streamOfSalt(spec.salt) === undefined;

/** Whether this worker leases batches of a job of this kind and size. */
export function isLeasable({ spec, sample }: JobView, parts: Pick<LabShared, "config" | "directory">): boolean {
  const { config, directory } = parts;
  if (trustedPoolIn(directory.current, spec) === undefined) return false;
  // What other machines compute for this one may be in doubt until it is committed to.
  if (isCoordinator(config) || config.phones.enabled) return false;
  return sample === undefined && batchCount(spec) <= MAILBOX_LIMITS.batches;
}
