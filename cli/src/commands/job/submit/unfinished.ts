import { createHash } from "node:crypto";
import { readdir, readFile, rm } from "node:fs/promises";
import { join, resolve } from "node:path";
import { ConunError, type JobId, type LoadedProgram } from "@conun/sdk";
import { writePrivate } from "@conun/sdk/internal/node";
import { idOf, type PostingStore, type StoredPosting, workIdOf } from "@conun/sdk/internal/request";
import { type Conun, conunPaths } from "@conun/sdk/node";
import { estimateOptions, type JobOptions } from "../options.ts";
import type { Seed } from "../record/seed.ts";

const folder = () => join(conunPaths().data, "maps");
const SCHEDULED = ".scheduled.json";
const BIGINT = /^\d+n$/;

/** A job of a lab's scheduler, with the fingerprint of its inputs. */
export interface ScheduledPosting {
  readonly jobId: JobId;
  readonly stamp: string;
}

interface Store<Posting> {
  read(): Promise<Posting | undefined>;
  /** @returns What is stored, which is another command's if that came first. */
  add(posting: Posting): Promise<Posting>;
}

/** All that makes a command the same. */
export interface PostingCommand {
  readonly program: Pick<LoadedProgram, "id" | "name" | "bytes">;
  readonly inputs: { readonly place: string };
  readonly options: JobOptions;
  readonly out: string | undefined;
}

export function commandOf({ program, inputs, options, out }: PostingCommand): unknown[] {
  // A retry inherits this setting from its job, so it is no part of the command.
  const settings = estimateOptions({ ...options, likeStoresFiles: undefined });
  return [workIdOf(program), program.name, inputs.place, out === undefined ? null : resolve(out), settings];
}

function nameOf({ chainId, deployment, address }: Conun["client"], command: PostingCommand): string {
  const text = toText([chainId, deployment.market, address, commandOf(command)]);
  return createHash("sha256").update(text).digest("hex").slice(0, 32);
}

/** The seeds with which a command that names none has unfinished jobs. */
export async function unfinishedSeeds(client: Conun["client"], command: PostingCommand): Promise<bigint[]> {
  const pattern = new RegExp(`^${nameOf(client, command)}(?:\\.(\\d+))?(?:\\.scheduled)?\\.json$`);
  const matches = (await readdir(folder()).catch(() => [])).map((name) => pattern.exec(name));
  return matches.flatMap((match) => (match === null ? [] : BigInt(match[1] ?? 0)));
}

/**
 * What a command has posted, kept on this machine until its results are there: the same command, run again, goes on with
 * the same job, and nothing is paid twice.
 */
export function postingStore(client: Conun["client"], command: PostingCommand, seed: Seed): PostingStore {
  return { ...storeAt<StoredPosting>(`${stemOf(client, command, seed)}.json`), remove: forgetJob };
}

/** The same for a command whose job a lab's scheduler runs. */
export function scheduledStore(client: Conun["client"], command: PostingCommand, seed: Seed): Store<ScheduledPosting> {
  return storeAt(stemOf(client, command, seed) + SCHEDULED);
}

function stemOf(client: Conun["client"], command: PostingCommand, seed: Seed): string {
  const chosen = command.options.seed === undefined && seed !== 0n ? `.${seed}` : "";
  return join(folder(), `${nameOf(client, command)}${chosen}`);
}

function storeAt<Posting>(path: string): Store<Posting> {
  return {
    read: () => readJob(path),
    add: async (posting) => {
      try {
        await writePrivate(path, toText(posting), false);
        return posting;
      } catch (error) {
        const isTaken = error instanceof ConunError && error.code === "KEYSTORE_EXISTS";
        const first = isTaken ? await readJob<Posting>(path) : undefined;
        if (first === undefined) throw error;
        return first;
      }
    },
  };
}

/** Forgets a job that is finished or given up: the command that posted it posts another one when it is run again. */
export async function forgetJob(jobId: string): Promise<void> {
  for (const path of await postingsOf(jobId)) await rm(path, { force: true });
}

export const isUnfinished = async (jobId: string): Promise<boolean> => (await postingsOf(jobId)).length > 0;

/** The posting of an unfinished job, if it was made for this client's network. */
export async function unfinishedOn(client: Conun["client"], jobId: string): Promise<StoredPosting | undefined> {
  const [path] = await postingsOf(jobId);
  const posting = path === undefined || path.endsWith(SCHEDULED) ? undefined : await readJob(path);
  return posting && idOf(client, posting.spec) === jobId ? posting : undefined;
}

async function postingsOf(jobId: string): Promise<string[]> {
  const names = await readdir(folder()).catch(() => []);
  const found: string[] = [];
  for (const name of names.filter((each) => each.endsWith(".json"))) {
    const path = join(folder(), name);
    if ((await readJob(path))?.jobId === jobId) found.push(path);
  }
  return found;
}

async function readJob<Posting = StoredPosting>(path: string): Promise<Posting | undefined> {
  const text = await readFile(path, "utf8").catch(() => undefined);
  return text === undefined ? undefined : (JSON.parse(text, fromText) as Posting);
}

function toText(value: unknown): string {
  return JSON.stringify(value, (_, each: unknown) => (typeof each === "bigint" ? `${each}n` : each));
}

function fromText(_: string, value: unknown): unknown {
  return typeof value === "string" && BIGINT.test(value) ? BigInt(value.slice(0, -1)) : value;
}
