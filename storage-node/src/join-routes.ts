import { pipeline } from "node:stream/promises";
import {
  checkJsonSize,
  listOf,
  MAX_JOINED_BUNDLE,
  outputsHeadSize,
  storageError,
  storeJoined,
  streamOutputsHead,
} from "@conun/sdk/storage/parts";
import pLimit from "p-limit";
import * as z from "zod/mini";
import { openBundle } from "./bundle-root.ts";
import { type Call, parseJson, readBody, sendJson } from "./http-call.ts";

const whole = z.int().check(z.nonnegative());
const joinRequest = z.strictObject({
  taskCount: z.int().check(z.gte(1)),
  chunkTasks: z.int().check(z.gte(1)),
  firstTask: whole,
  args: listOf(z.string()),
  bundles: listOf(z.string()),
  inputs: listOf(z.tuple([whole, z.int().check(z.gte(1))])).check(z.minLength(1)),
});
/** Names of bundles and the outputs of each task: that many come at once. */
const MAX_JOIN_BYTES = 16 * 2 ** 20;

/** One join runs at a time: it holds a chunk of up to 256 MiB in memory. */
const inTurn = pLimit(1);

/** `GET /v0/outputs/CID`: what a bundle says of its outputs, and their roots. */
export async function describeOutputs({ node, response, rest, signal }: Call): Promise<void> {
  const bundle = await openBundle(node, rest, { maxBytes: MAX_JOINED_BUNDLE, signal });
  response.writeHead(200, {
    "content-type": "application/octet-stream",
    "content-length": outputsHeadSize(bundle.count),
  });
  await pipeline(streamOutputsHead(bundle), response);
}

/** `POST /v0/inputs`: chunks of a job's inputs, made of outputs that are here. */
export async function joinOutputs({ node, request, response, signal }: Call): Promise<void> {
  const body = await readBody(request, MAX_JOIN_BYTES);
  checkJsonSize(body);
  const parsed = joinRequest.safeParse(parseJson(body));
  if (!parsed.success) throw storageError("STORAGE_BAD_INPUT", `Malformed inputs: ${z.prettifyError(parsed.error)}`);
  const { chunkTasks, firstTask } = parsed.data;
  if (!Number.isInteger(Math.log2(chunkTasks)) || firstTask % chunkTasks !== 0) {
    throw storageError("STORAGE_BAD_INPUT", "chunkTasks is a power of two, and firstTask begins a chunk.");
  }
  const open = (cid: string) => openBundle(node, cid, { maxBytes: MAX_JOINED_BUNDLE, signal });
  sendJson(response, 201, { chunks: await inTurn(() => storeJoined(parsed.data, node, { signal }, open)) });
}
