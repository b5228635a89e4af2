import { storageError, storeResumed, within } from "@conun/sdk/internal/storage";
import * as z from "zod/mini";
import { openBundle } from "./bundle-root.ts";
import { type Call, parseBody, REQUEST_TIMEOUT, readBody } from "./http-call.ts";
import { jobOf } from "./job-routes.ts";
import { type Relay, runSchema } from "./relay.ts";

const whole = z.int().check(z.nonnegative());
const resumeRequest = z.strictObject({ bundle: z.string(), position: whole, until: z.optional(whole) });

/** `POST /v0/checkpoints`: the inputs chunk that resumes an output. It shares its blocks with the bundle. */
export async function resumeOutput(c: Call): Promise<Response> {
  const { node } = c.env;
  const { bundle, position, until } = parseBody(await readBody(c), resumeRequest, "checkpoint");
  const chunk = await within("Resuming an output", REQUEST_TIMEOUT, c.env.signal, async (signal) =>
    storeResumed(await openBundle(node, bundle, { signal }), position, (pieces) =>
      node.putBlocks(pieces, { until, signal }),
    ),
  );
  return c.json(chunk, 201);
}

/** `PUT /v0/runs/JOB`: the relay drives this run from now on. */
export async function takeRun(c: Call): Promise<Response> {
  const [relay, jobId] = [relayOf(c), jobOf(c.req.param("rest"))];
  await relay.take({ ...parseBody(await readBody(c), runSchema, "run"), jobId }, c.env.signal);
  return c.json({ jobId });
}

/** `GET /v0/runs/JOB`: 404 unless this service drives the run. */
export function describeRun(c: Call): Response {
  const jobId = jobOf(c.req.param("rest"));
  if (relayOf(c).drives(jobId)) return c.json({ jobId });
  throw storageError("STORAGE_NOT_FOUND", `The long run ${jobId} is not driven here.`);
}

function relayOf({ env }: Call): Relay {
  if (env.relay !== undefined) return env.relay;
  throw storageError("STORAGE_NOT_FOUND", "This service has no relay.", undefined, "Start it with --relay.");
}
