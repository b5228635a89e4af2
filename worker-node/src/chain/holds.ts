import type { Address, AllotmentId } from "@conun/sdk";
import { allotmentsOnHold } from "@conun/sdk/protocol";
import type { JobView } from "../strategy/view.ts";

const known = new WeakMap<JobView, { readonly block: number; readonly allotments: ReadonlySet<AllotmentId> }>();

/** The allotments whose results in a job are on hold. Its batches are read again only after an event. */
export function holdsIn(job: JobView): ReadonlySet<AllotmentId> {
  const last = known.get(job);
  if (last?.block === job.changedAt) return last.allotments;
  const allotments = allotmentsOnHold(job.spec, job.batches.values());
  known.set(job, { block: job.changedAt, allotments });
  return allotments;
}

/** Whether every one of some owners has its results in a job on hold. None of them can be expected to take the job's rest. */
export function areAllOnHold(job: JobView, owners: readonly Address[]): boolean {
  const holds = holdsIn(job);
  const attempts = [...job.batches.values()].flatMap(({ assignments }) => assignments);
  const onHold = new Set(attempts.filter(({ allotmentId }) => holds.has(allotmentId)).map(({ owner }) => owner));
  return owners.every((owner) => onHold.has(owner));
}
