import { createStore, get, set } from "idb-keyval";
import type { Findings } from "../core/findings.ts";
import type { Posted } from "../core/posted.ts";

/** What this browser knows of jobs, and the network does not. Private windows may refuse: then it knows what strangers do. */
const store = createStore("conun-posted", "jobs");
const keep = (key: string, value: unknown): Promise<void> => set(key, value, store).catch(() => undefined);
const recall = <T>(key: string): Promise<T | undefined> => get<T>(key, store).catch(() => undefined);

export const keepPosted = (job: string, posted: Posted): Promise<void> => keep(job, posted);

/** Undefined for a job that was not posted in this browser. */
export const recallPosted = (job: string): Promise<Posted | undefined> => recall(job);

/** The newest findings of each job that is being written. */
const unwritten = new Map<string, Findings>();

/** Findings change with every result: those that are outdated before their turn are skipped. */
export async function keepFindings(job: string, findings: Findings): Promise<void> {
  const isWriting = unwritten.has(job);
  unwritten.set(job, findings);
  if (isWriting) return;
  for (let written: Findings | undefined; written !== unwritten.get(job);) {
    written = unwritten.get(job);
    await keep(`${job} findings`, written);
  }
  unwritten.delete(job);
}

export const recallFindings = (job: string): Promise<Findings | undefined> => recall(`${job} findings`);
