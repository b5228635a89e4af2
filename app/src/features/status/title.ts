import type { JobReport } from "@conun/sdk/internal/status";
import { roleWords, statusWords as t } from "../../text/status.ts";

/** What a lab's pages call a job. A check or retry is called by its role, because it has the name of its job. */
export function titleOf({
  role,
  name,
  isPrivate,
}: Pick<JobReport, "role" | "name"> & { readonly isPrivate?: boolean }): string {
  if (role !== undefined) return roleWords[role];
  return name ?? (isPrivate === true ? t.privateJob : t.unnamed);
}
