import type { Hex } from "../../protocol/primitives.ts";
import type { JobView } from "../types/job-view.ts";

/** The key of the job that runs tasks of another one again: there is one at most, whoever comes back to it. */
export const repostKey = ({ id }: Pick<JobView, "id">): string => `repost:${id}`;

/** The key of a trial, which earlier releases posted before its job had an id. Attempts are numbered from 0. */
export const trialKey = (salt: Hex, attempt: number): string => `trial:${salt}:${attempt}`;

/** The key of a job that checks tasks of another one. They are numbered from 0. */
export const checksKey = ({ id }: Pick<JobView, "id">, number: number): string => `checks:${id}:${number}`;

/** The key of a later job of a long run, under the run's own account. They are numbered from 0. */
export const segmentsKey = (run: Hex, number: number): string => `segments:${run}:${number}`;

/** Blocks before a job in which its trial is looked for. */
export const TRIAL_BLOCKS = 100_000;

/** A trial that failed was repeated by another member. */
export const TRIAL_ATTEMPTS = 2;

/** The key of a job that restores expired outputs of a pipeline's step. They are numbered from 1. */
export const againKey = (stepKey: string, number: number): string => `${stepKey} again ${number}`;

/** The key of a job that finishes a cancelled step of a pipeline. They are numbered from 1. */
export const retryKey = (stepKey: string, number: number): string => `${stepKey} retry ${number}`;
