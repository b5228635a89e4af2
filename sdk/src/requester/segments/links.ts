// The proof that each task of a job continues a checkpoint of an earlier job (docs/design/formats.md, section 15).
import {
  concat,
  FormatError,
  type Hex,
  isSuspended,
  linkRoots,
  type ResultLeaf,
  resultTree,
  tasksRoot,
  toBytes,
  toHex,
} from "@conun/vm";
import * as z from "zod/mini";
import type { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import type { JobSpec } from "../../protocol/market.ts";
import type { JobId, ResultRoot } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import { checkJsonSize, listOf } from "../../storage/codec/json.ts";
import { parseManifestUri } from "../../storage/manifest-uri.ts";
import type { Storages } from "../../storage/storages.ts";
import type { SegmentJob } from "./types.ts";

const MAX_LINKS_BYTES = 16 * 2 ** 20;
/** The fields in which a later job differs from the first. All others must be equal. */
const OWN_FIELDS: readonly string[] = [
  ...["requester", "salt", "tasksRoot", "taskCount"],
  ...["budget", "postingDeadline", "terms", "manifestDigest"],
];

const whole = z.int().check(z.nonnegative());
const words = z.templateLiteral(["0x", z.string().check(z.regex(/^[0-9a-f]*$/))]);
const leafSchema = z.tuple([z.enum(["halted", "trapped"]), whole, words, whole, whole]);
const linksSchema = z.strictObject({
  kind: z.literal("conun/links"),
  version: z.literal(1),
  batches: listOf(z.strictObject({ jobId: words, firstTask: whole, leaves: listOf(leafSchema) })),
  links: listOf(z.strictObject({ batch: whole, position: whole, parts: words })),
});

/** A checkpoint that a task continues. */
export interface Link {
  /** The job that produced it, and the leaves of its batch. */
  readonly jobId: JobId;
  readonly leaves: readonly ResultLeaf[];
  readonly position: number;
  /** Its `checkpointParts`. */
  readonly parts: Hex;
}

export interface VerifiedLinks {
  /** For each task, the output root of the checkpoint that it continues. */
  readonly checkpoints: readonly Hex[];
  /** The leaves of the batches with these checkpoints. */
  readonly results: ReadonlyMap<ResultRoot, readonly ResultLeaf[]>;
  /** CIDs of the job's manifest and of its links. */
  readonly stored: readonly string[];
}

export function encodeLinks(links: readonly Link[]): Uint8Array {
  const isSame = (a: Link, b: Link): boolean => a.jobId === b.jobId && a.leaves === b.leaves;
  const distinct = links.filter((link, at) => links.findIndex((other) => isSame(link, other)) === at);
  const document: z.infer<typeof linksSchema> = {
    kind: "conun/links",
    version: 1,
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
    links: links.map((link) => ({
      batch: distinct.findIndex((other) => isSame(link, other)),
      position: link.position,
      parts: link.parts,
    })),
  };
  return new TextEncoder().encode(JSON.stringify(document));
}

/** The description in the manifest of a later job, which names its links. */
export const describeLinks = (run: JobId, cid: string): string => `Continues the long run ${run}. Links: ${cid}`;

/**
 * Checks that a job has the terms of the first one, and that each of its tasks resumes a checkpoint that was revealed in an earlier job.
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
  const { description } = await job.manifest({ signal });
  const cid = description.slice(description.lastIndexOf(" ") + 1);
  if (description !== describeLinks(first.id, cid)) throw forged("its manifest names no links");
  const manifest = parseManifestUri(job.hint);
  const providers = [...new Set([...manifest.providers, ...known])];
  const bytes = await storage.get(cid, { providers, maxBytes: MAX_LINKS_BYTES, signal });
  checkJsonSize(bytes);
  try {
    const parsed = linksSchema.safeParse(JSON.parse(new TextDecoder().decode(bytes)));
    if (!parsed.success) throw forged("its links are malformed", parsed.error);
    const { batches, links } = parsed.data;
    const results = batches.map(({ jobId, firstTask, leaves: rows }) => {
      const leaves = rows.map(([kind, code, root, outputLength, steps], at): ResultLeaf => {
        return { taskIndex: firstTask + at, kind, code, outputRoot: toBytes(root), outputLength, steps: BigInt(steps) };
      });
      const root = toHex(resultTree(leaves).root) as ResultRoot;
      const { timeline = [] } = earlier(jobId as JobId) ?? {};
      if (timeline.some((event) => event.name === "ResultRevealed" && event.resultRoot === root)) {
        return [root, leaves] as const;
      }
      throw forged(`no earlier job of the run has revealed the result ${root}`);
    });
    const roots = links.map(({ batch, position, parts }, task) => {
      const leaf = results[batch]?.[1][position];
      if (leaf === undefined || !isSuspended(leaf)) throw forged(`its task ${task} follows no suspended segment`);
      const { outputRoot, inputRoot } = linkRoots(leaf.outputLength, toBytes(parts));
      if (toHex(outputRoot) === toHex(leaf.outputRoot)) return { checkpoint: toHex(outputRoot), inputRoot };
      throw forged(`its task ${task} starts from another checkpoint than the one that was revealed`);
    });
    const isComplete = BigInt(roots.length) === job.spec.taskCount;
    if (!isComplete || toHex(tasksRoot(concat(roots.map(({ inputRoot }) => inputRoot)))) !== job.spec.tasksRoot) {
      throw forged("its inputs are not the checkpoints that its links name");
    }
    const checkpoints = roots.map(({ checkpoint }) => checkpoint);
    return { checkpoints, results: new Map(results), stored: [manifest.cid, cid] };
  } catch (error) {
    const isMalformed = [SyntaxError, RangeError, FormatError].some((kind) => error instanceof kind);
    throw isMalformed ? forged("its links are malformed", error) : error;
  }
}

function changedField(spec: JobSpec, first: JobSpec): string | undefined {
  const flat = ({ limits, asksInTurn: _, ...fields }: JobSpec): Record<string, unknown> => ({
    ...fields,
    ...Object.fromEntries(Object.entries(limits).map(([name, value]) => [`limits.${name}`, value])),
  });
  const [own, wanted] = [flat(spec), flat(first)];
  const differs = (name: string): boolean => String(own[name]).toLowerCase() !== String(wanted[name]).toLowerCase();
  return Object.keys(own).find((name) => !OWN_FIELDS.includes(name) && differs(name));
}
