import { cpus } from "node:os";
import { withLock } from "../lib/lock.ts";
import { at } from "../lib/workspace.ts";
import { InputDigests } from "./digest.ts";
import { type Duration, type Durations, readDurations, writeDurations } from "./durations.ts";
import { resolveCommit } from "./history.ts";
import { allJobsOf, atFullVolume, type TestJob } from "./jobs.ts";
import type { JobResult } from "./run-jobs.ts";
import { forbidSkips } from "./skips.ts";
import { testFiles } from "./suites.ts";
import { isSkippable } from "./unchanged.ts";

/** The run in which a job passed. */
export interface RunFacts {
  readonly commit: string;
  /** Relative to the reference machine. */
  readonly speed: number;
  /** Every job that exists. */
  readonly jobs: readonly TestJob[];
  /** The digest of the job's inputs, if it is skippable and they stayed as they were when the run began. */
  readonly inputs?: string | undefined;
}

/**
 * How many times as fast a processor runs the tests as the reference, a 2 GHz Xeon. AMD EPYC was measured, and stands for
 * all others. A timed calibration loop would be worse: on a shared virtual machine it varies by a factor of two.
 */
const speedOf = (model = ""): number => (/Xeon.* 2\.00GHz/.test(model) ? 1 : 1.5);

const tenths = (seconds: number): number => Math.round(seconds * 10) / 10;

/** A job that fails with another seed must not be skipped on account of an earlier pass. */
function withoutDigest(durations: Durations, name: string): Durations {
  const record = durations[name];
  return record?.inputs === undefined ? durations : { ...durations, [name]: { ...record, inputs: undefined } };
}

/** Adds a result if all tests of its job ran and passed, and drops the records of jobs that no longer exist. */
export function withResult(durations: Durations, result: JobResult, facts: RunFacts): Durations {
  const { job, outcome, seconds, cpu } = result;
  const { commit, speed, jobs, inputs } = facts;
  if (outcome.failed.length > 0) return withoutDigest(durations, job.name);
  const whole = jobs.find(({ name }) => name === job.name);
  if (whole?.files.length !== job.files.length || forbidSkips(job.files[0], outcome).failed.length > 0)
    return durations;
  // Waiting takes as long on every machine.
  const computing = Math.min(cpu ?? seconds, seconds);
  const duration: Duration = {
    seconds: tenths(seconds + computing * (speed - 1)),
    cpu: cpu === undefined ? durations[job.name]?.cpu : tenths(cpu * speed),
    passed: commit,
    ...(inputs !== undefined && { inputs }),
  };
  const names = new Set(jobs.map(({ name }) => name));
  const kept = Object.entries(durations).filter(([name]) => names.has(name));
  return { ...Object.fromEntries(kept), [job.name]: duration };
}

/** Returns a function that saves one result in test/durations.json. */
export async function createRecorder(): Promise<(result: JobResult) => Promise<void>> {
  const usual = allJobsOf(testFiles());
  const jobs = [...usual, ...usual.map(atFullVolume)];
  const facts: RunFacts = { commit: await resolveCommit("HEAD"), speed: speedOf(cpus()[0]?.model), jobs };
  const digests = await InputDigests.open();
  return (result) => {
    const inputs = isSkippable(result.job) ? digests.digestOf(result.job) : undefined;
    return withLock(at("cache", "durations.lock.db"), async () =>
      writeDurations(withResult(readDurations(), result, { ...facts, inputs })),
    );
  };
}
