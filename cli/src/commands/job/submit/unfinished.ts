import { createHash } from "node:crypto";
import { readdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { ConunError, jobIdOf, type PreparedJob } from "@conun/sdk";
import { writePrivate } from "@conun/sdk/internal/node";
import { type Conun, conunPaths } from "@conun/sdk/node";

/** A job that a command is about to post, or has posted and not seen to its end. */
export interface UnfinishedJob extends Pick<PreparedJob, "spec" | "hint" | "runBudget" | "checkpoints"> {
  readonly jobId: string;
  /** That of all its inputs. */
  readonly stamp: string;
}

const folder = () => join(conunPaths().data, "maps");
const BIGINT = /^\d+n$/;

/**
 * What a command has posted, kept on this machine until its results are there: the same command, run again, goes on with
 * the same job, and nothing is paid twice.
 */
export class UnfinishedMap {
  readonly #path: string;
  readonly #client: Conun["client"];

  /** @param command All that makes a command the same. */
  constructor(client: Conun["client"], command: unknown) {
    const { chainId, deployment, address } = client;
    const text = toText([chainId, deployment.market, address, command]);
    this.#client = client;
    this.#path = join(folder(), `${createHash("sha256").update(text).digest("hex").slice(0, 32)}.json`);
  }

  async read(): Promise<UnfinishedJob | undefined> {
    const job = await readJob(this.#path);
    if (job === undefined) return undefined;
    const { chainId, deployment } = this.#client;
    return jobIdOf({ chainId, market: deployment.market, spec: job.spec }) === job.jobId ? job : undefined;
  }

  /**
   * Keeps a job before it is posted.
   *
   * @returns The job to post: where the same command runs twice at once, both have that of the first one.
   */
  async keep({ spec, hint, runBudget, checkpoints }: PreparedJob, stamp: string): Promise<UnfinishedJob> {
    const { chainId, deployment } = this.#client;
    const job = {
      jobId: jobIdOf({ chainId, market: deployment.market, spec }),
      spec,
      hint,
      runBudget,
      checkpoints,
      stamp,
    };
    try {
      await writePrivate(this.#path, toText(job), false);
      return job;
    } catch (error) {
      const first = error instanceof ConunError && error.code === "KEYSTORE_EXISTS" ? await this.read() : undefined;
      if (first === undefined) throw error;
      return first;
    }
  }

  async forget(): Promise<void> {
    await rm(this.#path, { force: true });
  }
}

/** Forgets a job that is finished or given up: the command that posted it posts another one when it is run again. */
export async function forgetJob(jobId: string): Promise<void> {
  const names = await readdir(folder()).catch(() => []);
  for (const name of names.filter((each) => each.endsWith(".json"))) {
    const path = join(folder(), name);
    if ((await readJob(path))?.jobId === jobId) await rm(path, { force: true });
  }
}

async function readJob(path: string): Promise<UnfinishedJob | undefined> {
  const text = await readFile(path, "utf8").catch(() => undefined);
  return text === undefined ? undefined : (JSON.parse(text, fromText) as UnfinishedJob);
}

function toText(value: unknown): string {
  return JSON.stringify(value, (_, each: unknown) => (typeof each === "bigint" ? `${each}n` : each));
}

function fromText(_: string, value: unknown): unknown {
  return typeof value === "string" && BIGINT.test(value) ? BigInt(value.slice(0, -1)) : value;
}
