import type { TriedTask } from "@conun/sdk";
import { signal } from "@preact/signals";

/** By job, tasks that the reader had computed again by hand, and that gave something else than their computer said. */
export const suspicions = signal<ReadonlyMap<string, readonly TriedTask[]>>(new Map());

/** By job, tasks that the reader had computed again by hand, with the same result. */
export const matches = signal<ReadonlyMap<string, readonly number[]>>(new Map());

export function noteMatch(job: string, task: number): void {
  matches.value = new Map(matches.value).set(job, [...(matches.value.get(job) ?? []), task]);
}

/** Has the job's page look at all that this computer has brought. */
export function suspect(job: string, task: TriedTask): void {
  suspicions.value = new Map(suspicions.value).set(job, [...(suspicions.value.get(job) ?? []), task]);
}
