import { type Hex, toHex } from "@conun/vm";
import { keccak, toBytes } from "@conun/vm/internal";
import * as z from "zod/mini";
import type { JobSpec } from "../../protocol/market.ts";
import { parseCid } from "../cid.ts";
import { storageError } from "../errors.ts";
import { annotationFields } from "./annotations.ts";
import { upgradeManifest } from "./earlier-versions.ts";
import { checkJsonSize, listOf } from "./json.ts";

/** Largest job manifest that is read. */
export const MAX_MANIFEST_BYTES = 65_536;
/** Largest inputs' index that is read: room for some 200,000 chunks. */
export const MAX_INDEX_BYTES: number = 32 * 2 ** 20;

const size = z.int().check(z.nonnegative());
const cid = z.string().check(z.refine(isCid, "not the CID of a file"));
const root = z.templateLiteral(["0x", z.string().check(z.regex(/^[0-9a-f]{64}$/))]);
const stored = z.strictObject({ cid, size });

export const MAX_LISTED = 1024;

const jobManifestSchema = z.strictObject({
  kind: z.literal("conun/job"),
  version: z.literal(3),
  name: z.string().check(z.maxLength(200)),
  description: z.string().check(z.maxLength(10_000)),
  program: stored,
  inputs: stored,
  outputs: z.strictObject({
    mediaType: z.string().check(z.maxLength(200)),
    /** Set if a container task's output above the job's output limit is stored as files, instead of failing the task. */
    storesFiles: z.optional(z.literal(true)),
  }),
  /** Further objects that are kept as long as the job, such as the layers of an image. */
  blobs: z.optional(z.array(stored).check(z.maxLength(MAX_LISTED))),
  /** Owners that are asked not to claim the job, in lower case. */
  exclude: z.optional(z.array(z.string().check(z.regex(/^0x[0-9a-f]{40}$/))).check(z.maxLength(MAX_LISTED))),
  /** The encrypted key of a private job: in base64, or as a stored object. */
  envelope: z.optional(z.union([z.string().check(z.regex(/^[A-Za-z0-9+/]+={0,2}$/)), stored])),
  ...annotationFields,
});

const inputsIndexSchema = z
  .strictObject({
    kind: z.literal("conun/inputs"),
    version: z.literal(1),
    taskCount: z.int().check(z.gte(1)),
    chunkTasks: z.int().check(z.gte(1), z.refine(isPowerOfTwo, "not a power of two")),
    chunks: listOf(z.strictObject({ cid, size, root })),
  })
  .check(
    z.refine(({ taskCount, chunkTasks, chunks }) => chunks.length === Math.ceil(taskCount / chunkTasks), {
      error: "taskCount and chunkTasks ask for another number of chunks",
    }),
  );

/** What a job is made of: `docs/design/formats.md`, section 7. */
export type JobManifest = z.infer<typeof jobManifestSchema>;
/** The fields of a job manifest that its writer chooses. */
export type ManifestFields = Omit<JobManifest, "kind" | "version">;
/** Where a job's inputs are: `docs/design/formats.md`, section 7. */
export type InputsIndex = z.infer<typeof inputsIndexSchema>;

/** A job manifest with these fields. Empty lists are left out. */
export function jobManifest({ blobs, exclude, ...fields }: ManifestFields): JobManifest {
  return {
    ...fields,
    kind: "conun/job",
    version: 3,
    ...(blobs?.length ? { blobs: blobs.map(({ cid, size }) => ({ cid, size })) } : {}),
    ...(exclude?.length ? { exclude: exclude.map((owner) => owner.toLowerCase()) } : {}),
  };
}

/** CIDs of the objects that a manifest names directly. */
export function manifestObjects({ program, inputs, blobs = [], envelope }: JobManifest): string[] {
  return [program, inputs, ...blobs, ...(typeof envelope === "object" ? [envelope] : [])].map(({ cid }) => cid);
}

/** Bytes of a manifest, keys in the order of the format. Throws StorageError `STORAGE_BAD_INPUT`. */
export function encodeJobManifest(manifest: ManifestFields): Uint8Array {
  const bytes = encode(check(jobManifestSchema, jobManifest(manifest), "job manifest", "STORAGE_BAD_INPUT"));
  if (bytes.length <= MAX_MANIFEST_BYTES) return bytes;
  const message = `The job manifest has ${bytes.length} bytes; the limit is ${MAX_MANIFEST_BYTES}.`;
  throw storageError("STORAGE_BAD_INPUT", message);
}

/** Bytes of an index, keys in the order of the format. Throws StorageError `STORAGE_BAD_INPUT`. */
export function encodeInputsIndex(index: InputsIndex): Uint8Array {
  return encode(check(inputsIndexSchema, index, "inputs' index", "STORAGE_BAD_INPUT"));
}

/**
 * A job manifest from its bytes, of untrusted origin. One of an earlier version is converted.
 *
 * @param spec The job's. Without it, a converted manifest lacks `outputs.storesFiles`.
 * @throws StorageError `STORAGE_CORRUPT`.
 */
export function decodeJobManifest(bytes: Uint8Array, spec?: Pick<JobSpec, "programId" | "limits">): JobManifest {
  const value = upgradeManifest(decode(bytes, MAX_MANIFEST_BYTES), spec);
  return check(jobManifestSchema, value, "job manifest", "STORAGE_CORRUPT");
}

/** An inputs' index from its bytes, of untrusted origin. Throws StorageError `STORAGE_CORRUPT`. */
export function decodeInputsIndex(bytes: Uint8Array): InputsIndex {
  return check(inputsIndexSchema, decode(bytes, MAX_INDEX_BYTES), "inputs' index", "STORAGE_CORRUPT");
}

/** Roots of an index's chunks, packed. */
export function packedRoots(chunks: InputsIndex["chunks"]): Uint8Array {
  const packed = new Uint8Array(32 * chunks.length);
  chunks.forEach(({ root }, i) => {
    packed.set(toBytes(root), 32 * i);
  });
  return packed;
}

/** Digest of a manifest: the keccak of its bytes. */
export function manifestDigest(bytes: Uint8Array): Hex {
  return toHex(keccak(bytes));
}

// The schemas' parsers put keys in the order in which they are declared above, which is the order of the format.
const encode = (value: unknown): Uint8Array => new TextEncoder().encode(JSON.stringify(value));

function decode(bytes: Uint8Array, maxBytes: number): unknown {
  if (bytes.length > maxBytes) {
    throw storageError("STORAGE_TOO_LARGE", `A manifest of ${bytes.length} bytes is not read: ${maxBytes} at most.`);
  }
  checkJsonSize(bytes);
  try {
    return JSON.parse(new TextDecoder("utf-8", { fatal: true }).decode(bytes));
  } catch (error) {
    throw storageError("STORAGE_CORRUPT", "A manifest is not JSON in UTF-8.", error);
  }
}

function check<T>(
  schema: z.ZodMiniType<T>,
  value: unknown,
  what: string,
  code: "STORAGE_BAD_INPUT" | "STORAGE_CORRUPT",
): T {
  const parsed = schema.safeParse(value);
  if (parsed.success) return parsed.data;
  throw storageError(code, `Not a valid ${what}: ${z.prettifyError(parsed.error).slice(0, 500)}`, parsed.error);
}

function isCid(text: string): boolean {
  try {
    return parseCid(text) !== undefined;
  } catch {
    return false;
  }
}

function isPowerOfTwo(value: number): boolean {
  return 2 ** Math.round(Math.log2(value)) === value;
}
