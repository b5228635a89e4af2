import { parseCid, SIGNATURE_HEADER, storageError } from "@conun/sdk/internal/storage";
import type { Hex } from "@conun/vm";
import * as z from "zod/mini";
import { type Call, limited, parseBody, readBody } from "./http-call.ts";

const HASH = /^0x[0-9a-f]{64}$/;
const ADDRESS = /^0x[0-9a-fA-F]{40}$/;

/** Where a job stands. */
export const jobDomain: { readonly chainId: z.ZodMiniType<number>; readonly market: z.ZodMiniType<string> } = {
  chainId: z.int().check(z.gte(1)),
  market: z.string().check(z.regex(ADDRESS)),
};

const expectRequest = z.strictObject({
  ...jobDomain,
  manifest: z.string(),
  taskCount: z.int().check(z.gte(1)),
  batchSize: z.int().check(z.gte(1)),
  outputBytes: z.int().check(z.nonnegative()),
  ends: z.int().check(z.nonnegative()),
  until: z.int().check(z.nonnegative()),
});

/** `PUT /v0/jobs/JOB`: outputs of this job are taken from now on. */
export async function expectJob(c: Call): Promise<Response> {
  if (c.env.group !== undefined && c.env.token === undefined) {
    // Anybody could rewrite a job, or have content kept beyond the retention by it.
    const hint = "Its workers store their outputs as everybody does.";
    throw storageError("STORAGE_DENIED", "A group without a token keeps no list of jobs.", undefined, hint);
  }
  const jobId = jobOf(c.req.param("rest"));
  const { market, manifest, ...numbers } = parseBody(await readBody(c), expectRequest, "job");
  const job = { ...numbers, jobId, market: market as Hex, manifest: parseCid(manifest).toString() };
  return c.json(await c.env.uploads.expect(job));
}

/** `GET /v0/jobs/JOB`: what was said of it; 404 if its outputs are not taken. */
export async function describeJob(c: Call): Promise<Response> {
  const rest = c.req.param("rest");
  const job = await c.env.uploads.find(jobOf(rest));
  if (job === undefined) throw storageError("STORAGE_NOT_FOUND", `The outputs of job ${rest} are not kept here.`);
  return c.json(job);
}

/** `PUT /v0/jobs/JOB/outputs/BATCH/SLOT/TURN/CID`: the outputs of one assignment, from its operator. */
export async function takeOutputs(c: Call): Promise<Response> {
  const { incoming, maxObjectBytes, signal, uploads } = c.env;
  const [batch, slot, turn, cid = "", ...more] = c.req.param("rest").split("/");
  if (more.length > 0) throw storageError("STORAGE_BAD_INPUT", `There is no ${c.req.path}.`);
  const numbers = { batch: whole(batch, "batch"), slot: whole(slot, "slot"), turn: whole(turn, "turn") };
  const push = { jobId: jobOf(c.req.param("job") ?? ""), ...numbers, cid: parseCid(cid).toString() };
  const signature = c.req.header(SIGNATURE_HEADER) ?? "";
  return c.json(await uploads.take(push, signature, limited(incoming, maxObjectBytes), signal), 201);
}

/** A job id in a path. Throws StorageError `STORAGE_BAD_INPUT`. */
export function jobOf(text: string): Hex {
  if (HASH.test(text)) return text as Hex;
  throw storageError("STORAGE_BAD_INPUT", `"${text.slice(0, 80)}" is not a job id.`);
}

/** A number in a path. Throws StorageError `STORAGE_BAD_INPUT`. */
export function whole(text: string | undefined, what: string): number {
  const value = Number(text);
  if (text !== undefined && /^\d{1,16}$/.test(text) && Number.isSafeInteger(value)) return value;
  throw storageError("STORAGE_BAD_INPUT", `"${text?.slice(0, 80)}" is not a valid ${what} number.`);
}
