// The proof that each task of a job has an input of the first job, or a checkpoint of an earlier one (docs/design/formats.md, section 15).

import { type Hex, type ResultLeaf, resultTree, toHex, verifyTask } from "@conun/vm";
import { concat, FormatError, isSuspended, linkRoots, tasksRoot, toBytes } from "@conun/vm/internal";
import * as z from "zod/mini";
import type { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { MILLION } from "../../protocol/amounts.ts";
import type { JobSpec } from "../../protocol/market.ts";
import type { JobId, ResultRoot } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import type { JobAnnotations } from "../../storage/codec/annotations.ts";
import { checkJsonSize, listOf } from "../../storage/codec/json.ts";
import { parseManifestUri } from "../../storage/manifest-uri.ts";
import type { Storages } from "../../storage/storages.ts";
import type { SegmentJob } from "../types/long-run.ts";
import type { Owner } from "./tally.ts";

const MAX_LINKS_BYTES = 16 * 2 ** 20;
/** The fields in which a later job differs from the first. All others must be equal. */
const OWN_FIELDS: readonly string[] = [
  ...["requester", "salt", "tasksRoot", "taskCount"],
  ...["budget", "postingDeadline", "terms", "manifestDigest"],
];

/** The only audit rate that a later job may have instead of the first one's. */
export const ALWAYS_AUDITED: number = Number(MILLION);

const whole = z.int().check(z.nonnegative());
const words = z.templateLiteral(["0x", z.string().check(z.regex(/^[0-9a-f]*$/))]);
const leafSchema = z.tuple([z.enum(["halted", "trapped"]), whole, words, whole, whole]);
const checks = z.optional(listOf(z.strictObject({ jobId: words, task: whole })));
const linksSchema = z.strictObject({
  kind: z.literal("conun/links"),
  version: z.literal([1, 2]),
  confirmer: z.optional(words),
  batches: listOf(z.strictObject({ jobId: words, firstTask: whole, leaves: listOf(leafSchema) })),
  links: listOf(
    z.union([
      z.strictObject({ batch: whole, position: whole, parts: words, checks }),
      z.strictObject({ task: whole, inputRoot: words, path: listOf(words), checks }),
    ]),
  ),
});

/** A task of an earlier job with the same input. */
export interface EarlierResult {
  readonly jobId: JobId;
  readonly task: number;
}

/** A checkpoint that a task continues. */
interface CheckpointLink {
  /** The job that produced it, and the leaves of its batch. */
  readonly jobId: JobId;
  readonly leaves: readonly ResultLeaf[];
  readonly position: number;
  /** Its `checkpointParts`. */
  readonly parts: Hex;
}

/** An input of the first job, with its Merkle proof. */
interface StartLink {
  readonly task: number;
  readonly inputRoot: Hex;
  readonly path: readonly Hex[];
}

export type Link = (CheckpointLink | StartLink) & { readonly checks?: readonly EarlierResult[] };

export interface LinkedResult {
  readonly jobId: JobId;
  readonly root: ResultRoot;
  readonly leaves: readonly ResultLeaf[];
}

export interface VerifiedLinks {
  /** For each task, the output root of the checkpoint that it continues, or the index of the first job's task that it starts. */
  readonly checkpoints: readonly (Hex | number)[];
  /** For each task, its proof. */
  readonly links: readonly Link[];
  /** The batches with these checkpoints. */
  readonly results: readonly LinkedResult[];
  /** The owner that was drawn, if the job confirms segments. */
  readonly confirmer: Owner | undefined;
  /** Owners whose results in the job do not count. */
  readonly excluded: ReadonlySet<Owner>;
  /** CIDs of the job's manifest and of its links. */
  readonly stored: readonly string[];
}

/** Uses the lowest version that can hold them. */
export function encodeLinks(links: readonly Link[], confirmer?: Owner): Uint8Array {
  const isSame = (a: CheckpointLink, b: CheckpointLink): boolean => a.jobId === b.jobId && a.leaves === b.leaves;
  const resumed = links.filter((link) => "parts" in link);
  const distinct = resumed.filter((link, at) => resumed.findIndex((other) => isSame(link, other)) === at);
  const document: z.infer<typeof linksSchema> = {
    kind: "conun/links",
    version: confirmer === undefined && resumed.length === links.length ? 1 : 2,
    confirmer: confirmer as Hex | undefined,
    batches: distinct.map(({ jobId, leaves }) => ({
      jobId,
      firstTask: leaves[0]?.taskIndex ?? 0,
      leaves: leaves.map((leaf) => [
        leaf.kind,
        leaf.code,
        toHex(leaf.outputRoot),
        leaf.outputLength,
        Number(leaf.steps),
      ]),
    })),
    links: links.map((link) => {
      const checks = link.checks?.length ? [...link.checks] : undefined;
      if ("task" in link) return { task: link.task, inputRoot: link.inputRoot, path: [...link.path], checks };
      const batch = distinct.findIndex((other) => isSame(link, other));
      return { batch, position: link.position, parts: link.parts, checks };
    }),
  };
  return new TextEncoder().encode(JSON.stringify(document));
}

async function fetchLinks(cid: string, { storage, providers }: Storages, signal?: AbortSignal): Promise<string> {
  const bytes = await storage.get(cid, { providers, maxBytes: MAX_LINKS_BYTES, signal });
  checkJsonSize(bytes);
  return new TextDecoder().decode(bytes);
}

/** The results that a task is meant to confirm, as its job's poster claims. */
export async function checkedResults(
  { continues }: JobAnnotations,
  task: number,
  storages: Storages,
  signal: AbortSignal,
): Promise<readonly EarlierResult[]> {
  if (continues === undefined) return [];
  const { links } = linksSchema.parse(JSON.parse(await fetchLinks(continues.links, storages, signal)));
  return (links[task]?.checks ?? []) as EarlierResult[];
}

/**
 * Checks that a job has the terms of the first one, and that each of its tasks has an input of that job, or resumes a checkpoint
 * that was revealed in an earlier job.
 *
 * @param earlier The states of the run's earlier jobs.
 * @throws ConunError `SEGMENT_FORGED`; StorageError if its manifest or its links cannot be read.
 */
export async function verifyLinks(
  job: SegmentJob,
  first: SegmentJob,
  earlier: (jobId: JobId) => JobState | undefined,
  { storage, providers: known }: Storages,
  signal: AbortSignal | undefined,
): Promise<VerifiedLinks> {
  const forged = (why: string, cause?: unknown): ConunError =>
    failure("SEGMENT_FORGED", `Job ${job.id} does not continue the long run ${first.id}: ${why}.`, {
      cause,
      details: { jobId: job.id },
    });
  const changed = changedField(job.spec, first.spec);
  if (changed !== undefined) throw forged(`its ${changed} differs from that of the first job`);
  const { continues, exclude } = await job.manifest({ signal });
  if (continues?.run !== first.id) throw forged("its manifest names no links");
  const manifest = parseManifestUri(job.hint);
  const providers = [...new Set([...manifest.providers, ...known])];
  const text = await fetchLinks(continues.links, { storage, providers }, signal);
  try {
    const parsed = linksSchema.safeParse(JSON.parse(text));
    if (!parsed.success) throw forged("its links are malformed", parsed.error);
    const { batches, links, confirmer } = parsed.data;
    const results = batches.map(({ jobId, firstTask, leaves: rows }) => {
      const leaves = rows.map(([kind, code, root, outputLength, steps], at): ResultLeaf => {
        return { taskIndex: firstTask + at, kind, code, outputRoot: toBytes(root), outputLength, steps: BigInt(steps) };
      });
      const root = toHex(resultTree(leaves).root) as ResultRoot;
      const { timeline = [] } = earlier(jobId as JobId) ?? {};
      if (timeline.some((event) => event.name === "ResultRevealed" && event.resultRoot === root)) {
        return { jobId: jobId as JobId, root, leaves };
      }
      throw forged(`no earlier job of the run has revealed the result ${root}`);
    });
    const roots = links.map((link, task) => {
      if ("task" in link) {
        if (isInputOf(first.spec, link)) return { checkpoint: link.task, inputRoot: toBytes(link.inputRoot), link };
        throw forged(`its task ${task} has another input than task ${link.task} of the first job`);
      }
      const { batch, position, parts } = link;
      const result = results[batch];
      const leaf = result?.leaves[position];
      if (result === undefined || leaf === undefined || !isSuspended(leaf))
        throw forged(`its task ${task} follows no suspended segment`);
      const { outputRoot, inputRoot } = linkRoots(leaf.outputLength, toBytes(parts));
      const proof = { jobId: result.jobId, leaves: result.leaves, position, parts };
      if (toHex(outputRoot) === toHex(leaf.outputRoot))
        return { checkpoint: toHex(outputRoot), inputRoot, link: proof };
      throw forged(`its task ${task} starts from another checkpoint than the one that was revealed`);
    });
    const isComplete = BigInt(roots.length) === job.spec.taskCount;
    if (!isComplete || toHex(tasksRoot(concat(roots.map(({ inputRoot }) => inputRoot)))) !== job.spec.tasksRoot) {
      throw forged("its inputs are not the checkpoints that its links name");
    }
    const checkpoints = roots.map(({ checkpoint }) => checkpoint);
    const proofs = roots.map(({ link }) => link as Link);
    return {
      checkpoints,
      links: proofs,
      results,
      confirmer,
      excluded: new Set(exclude),
      stored: [manifest.cid, continues.links],
    };
  } catch (error) {
    const isMalformed = [SyntaxError, RangeError, FormatError].some((kind) => error instanceof kind);
    throw isMalformed ? forged("its links are malformed", error) : error;
  }
}

function isInputOf(spec: JobSpec, { task, inputRoot, path }: StartLink): boolean {
  return verifyTask({
    tasksRoot: toBytes(spec.tasksRoot),
    taskCount: Number(spec.taskCount),
    index: task,
    inputRoot: toBytes(inputRoot),
    path: path.map((sibling) => toBytes(sibling)),
  });
}

function changedField(spec: JobSpec, first: JobSpec): string | undefined {
  const flat = ({ limits, asksInTurn: _, ...fields }: JobSpec): Record<string, unknown> => ({
    ...fields,
    ...Object.fromEntries(Object.entries(limits).map(([name, value]) => [`limits.${name}`, value])),
  });
  const own = flat(spec);
  const wanted = flat(spec.auditRate === ALWAYS_AUDITED ? { ...first, auditRate: ALWAYS_AUDITED } : first);
  const differs = (name: string): boolean => String(own[name]).toLowerCase() !== String(wanted[name]).toLowerCase();
  return Object.keys(own).find((name) => !OWN_FIELDS.includes(name) && differs(name));
}
