import type { Hex } from "../../../protocol/primitives.ts";
import type { Job } from "../../job.ts";

/** The key of the job that runs tasks of another one again: there is one at most, whoever comes back to it. */
export const repostKey = ({ id }: Pick<Job, "id">): string => `repost:${id}`;

/** The key of a trial, which is posted before its job has an id. Attempts are numbered from 0. */
export const trialKey = (salt: Hex, attempt: number): string => `trial:${salt}:${attempt}`;

/** The key of a job that checks tasks of another one. They are numbered from 0. */
export const checksKey = ({ id }: Pick<Job, "id">, number: number): string => `checks:${id}:${number}`;
