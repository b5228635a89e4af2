// The requests of docs/reference/storage.md, "Checkpoints of containers".
import {
  CHECKPOINT_LIMITS,
  checkpointFreeMessage,
  checkpointIdSchema,
  checkpointNameSchema,
  checkpointPartsMessage,
  checkpointRecordSchema,
  signerOfCheckpoint,
  signerOfMessage,
} from "@conun/sdk/internal/pools";
import { SIGNATURE_HEADER, storageError } from "@conun/sdk/internal/storage";
import type * as z from "zod/mini";
import { type Call, parseBody, readBody } from "../http-call.ts";
import { optionsOf } from "../http-options.ts";
import { jobOf, whole } from "../job-routes.ts";
import type { Checkpoints } from "./checkpoints.ts";

const NO_STORE = { "cache-control": "no-store" } as const;

function checkpointsOf(c: Call): Checkpoints {
  const { checkpoints } = optionsOf(c);
  if (checkpoints?.isOffered) return checkpoints;
  const hint = "That needs a connection to the chain, and a closed network.";
  throw storageError("STORAGE_NOT_FOUND", "This service keeps no checkpoints of containers.", undefined, hint);
}

const jobIn = (c: Call): string => jobOf(c.req.param("rest"));

function lastSegment({ req }: Call, schema: z.ZodMiniType<string>): string {
  const { data } = schema.safeParse(req.path.split("/").at(-1));
  if (data === undefined) throw storageError("STORAGE_BAD_INPUT", "The path names no checkpoint.");
  return data;
}

/** @returns The job's requester. */
function admit(c: Call, operator: string | undefined): Promise<string> {
  const requester = /^0x[\da-f]{40}$/.exec(c.req.query("requester")?.toLowerCase() ?? "")?.[0];
  return checkpointsOf(c).admit(jobIn(c), requester ?? whole(c.req.query("block"), "block"), operator);
}

const signerOf = ({ req }: Call, message: string): string | undefined =>
  signerOfMessage(message, req.header(SIGNATURE_HEADER) ?? "");

export async function takeCopyPart(c: Call): Promise<Response> {
  const [job, id] = [jobIn(c), lastSegment(c, checkpointIdSchema)];
  const owner = await admit(c, signerOf(c, checkpointPartsMessage(job, id)));
  const [at, size] = [whole(c.req.query("at"), "offset"), whole(c.req.query("size"), "size")];
  await checkpointsOf(c).copies.write({
    id,
    job,
    owner,
    at,
    size,
    bytes: await readBody(c, CHECKPOINT_LIMITS.partBytes),
  });
  return c.json({});
}

export async function sendCopyPart(c: Call): Promise<Response> {
  const part = await checkpointsOf(c).copies.read(
    lastSegment(c, checkpointIdSchema),
    whole(c.req.query("at"), "offset"),
  );
  return c.body(part as Uint8Array<ArrayBuffer>, 200, { ...NO_STORE, "content-type": "application/octet-stream" });
}

export async function takeCheckpoint(c: Call): Promise<Response> {
  const record = parseBody(await readBody(c), checkpointRecordSchema, "checkpoint record");
  if (record.job !== jobIn(c) || record.name !== lastSegment(c, checkpointNameSchema)) {
    throw storageError("STORAGE_BAD_INPUT", "The record is of another job or checkpoint than the path.");
  }
  await admit(c, signerOfCheckpoint(record));
  await checkpointsOf(c).copies.complete(record);
  return c.json({});
}

export function listCheckpoints(c: Call): Response {
  const copies = checkpointsOf(c).copies.list(lastSegment(c, checkpointNameSchema));
  return c.json<object>({ copies: copies.slice(0, CHECKPOINT_LIMITS.listed) }, 200, NO_STORE);
}

export async function freeCheckpoints(c: Call): Promise<Response> {
  const name = lastSegment(c, checkpointNameSchema);
  const owner = await admit(c, signerOf(c, checkpointFreeMessage(jobIn(c), name)));
  return c.json({ bytes: await checkpointsOf(c).copies.free(owner, { name }) });
}
