import { MAX_JOINED_BUNDLE, outputsHead, parseCid, storageError, storeJoined } from "@conun/sdk/storage/parts";
import pLimit from "p-limit";
import * as z from "zod/mini";
import { type Call, readJsonBody, sendJson } from "./http-call.ts";

const whole = z.int().check(z.nonnegative());
const joinRequest = z.strictObject({
  taskCount: z.int().check(z.gte(1)),
  chunkTasks: z.int().check(z.gte(1)),
  firstTask: whole,
  args: z.array(z.string()),
  bundles: z.array(z.string()),
  inputs: z.array(z.tuple([whole, z.int().check(z.gte(1))])).check(z.minLength(1)),
});
/** Names of bundles and the outputs of each task: that many come at once. */
const MAX_JOIN_BYTES = 16 * 2 ** 20;

/** Bundles are read one at a time: each may take 256 MiB of memory, and inputs of that size are made of it. */
const inTurn = pLimit(1);

/** `GET /v0/outputs/CID`: what a bundle says of its outputs, and their roots. */
export async function describeOutputs({ node, response, rest, signal }: Call): Promise<void> {
  const cid = parseCid(rest).toString();
  const head = await inTurn(async () => outputsHead(await node.get(cid, { maxBytes: MAX_JOINED_BUNDLE, signal })));
  response.writeHead(200, { "content-type": "application/octet-stream", "content-length": head.length }).end(head);
}

/** `POST /v0/inputs`: chunks of a job's inputs, made of outputs that are here. */
export async function joinOutputs({ node, request, response, signal }: Call): Promise<void> {
  const parsed = joinRequest.safeParse(await readJsonBody(request, MAX_JOIN_BYTES));
  if (!parsed.success) throw storageError("STORAGE_BAD_INPUT", `Malformed inputs: ${z.prettifyError(parsed.error)}`);
  const { chunkTasks, firstTask } = parsed.data;
  if (!Number.isInteger(Math.log2(chunkTasks)) || firstTask % chunkTasks !== 0) {
    throw storageError("STORAGE_BAD_INPUT", "chunkTasks is a power of two, and firstTask begins a chunk.");
  }
  sendJson(response, 201, { chunks: await inTurn(() => storeJoined(parsed.data, node, { signal })) });
}
