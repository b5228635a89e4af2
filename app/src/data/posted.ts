import { createStore, get, set } from "idb-keyval";
import type { Posted } from "../core/posted.ts";

const store = createStore("conun-posted", "jobs");

/** Private windows may refuse: then the job's page is what strangers see. */
export const keepPosted = (job: string, posted: Posted): Promise<void> =>
  set(job, posted, store).catch(() => undefined);

/** Undefined for a job that was not posted in this browser. */
export const recallPosted = (job: string): Promise<Posted | undefined> =>
  get<Posted>(job, store).catch(() => undefined);
