import {
  listOf,
  MAX_JOINED_BUNDLE,
  outputsHeadSize,
  type StoredBundle,
  storageError,
  storeJoined,
  streamOutputsHead,
  within,
} from "@conun/sdk/internal/storage";
import { FormatError } from "@conun/vm/internal";
import pLimit from "p-limit";
import * as z from "zod/mini";
import { openBundle } from "./bundle-root.ts";
import { type Call, parseBody, REQUEST_TIMEOUT, readBody, streamed } from "./http-call.ts";

const whole = z.int().check(z.nonnegative());
const joinRequest = z.strictObject({
  taskCount: z.int().check(z.gte(1)),
  chunkTasks: z.int().check(z.gte(1)),
  firstTask: whole,
  seeding: z.optional(z.literal("derived")),
  seed: z.optional(z.string().check(z.refine((text) => /^\d{1,78}$/.test(text) && BigInt(text) < 2n ** 256n))),
  args: listOf(z.string()),
  bundles: listOf(z.string()),
  inputs: listOf(z.tuple([whole, z.int().check(z.gte(1))])).check(z.minLength(1)),
});
/** Names of bundles and the outputs of each task: that many come at once. */
const MAX_JOIN_BYTES = 16 * 2 ** 20;

/** One join runs at a time: it holds a chunk of up to 256 MiB in memory. */
const inTurn = pLimit(1);

/** `GET /v0/outputs/CID`: what a bundle says of its outputs, and their roots. */
export async function describeOutputs(c: Call): Promise<Response> {
  const bundle = await open(c, c.req.param("rest"));
  const headers = { "content-type": "application/octet-stream", "content-length": `${outputsHeadSize(bundle.count)}` };
  return c.body(streamed(c, streamOutputsHead(bundle)), 200, headers);
}

/** `POST /v0/inputs`: chunks of a job's inputs, made of outputs that are here. */
export async function joinOutputs(c: Call): Promise<Response> {
  const join = parseBody(await readBody(c, MAX_JOIN_BYTES), joinRequest, "inputs");
  if (!Number.isInteger(Math.log2(join.chunkTasks)) || join.firstTask % join.chunkTasks !== 0) {
    throw storageError("STORAGE_BAD_INPUT", "chunkTasks is a power of two, and firstTask begins a chunk.");
  }
  const store = (signal: AbortSignal) =>
    storeJoined(join, c.env.node, { signal }, (cid) => open(c, cid, signal)).catch((error: unknown) => {
      if (!(error instanceof FormatError || error instanceof RangeError)) throw error;
      throw storageError("STORAGE_BAD_INPUT", `Malformed inputs: ${error.message.slice(0, 500)}`, error);
    });
  return c.json({ chunks: await inTurn(() => within("Joining outputs", REQUEST_TIMEOUT, c.env.signal, store)) }, 201);
}

function open({ env }: Call, cid: string, signal: AbortSignal = env.signal): Promise<StoredBundle> {
  return openBundle(env.node, cid, { maxBytes: MAX_JOINED_BUNDLE, signal });
}
