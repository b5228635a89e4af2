// The requests of docs/reference/storage.md, "Files of jobs".
import {
  type Claim,
  claimMessage,
  decodeBlocks,
  FILE_REQUEST,
  type FileOwner,
  freeMessage,
  NO_JOB,
  signerOfMessage,
} from "@conun/sdk/internal/pools";
import { parseCid, SIGNATURE_HEADER, storageError } from "@conun/sdk/internal/storage";
import type { Hex } from "@conun/vm";
import * as z from "zod/mini";
import { PART } from "../group-interface.ts";
import { type Call, limitedList, parseBody, readBody } from "../http-call.ts";
import { jobOf, whole } from "../job-routes.ts";

const MAX_LIST_BYTES = 256 * 1024;
/** How far the time of a request to free may be from the service's. */
const CLOCK_SECONDS = 600;

/** Holds the files that a stranger adds to a posted job, so that they do not use its allowance. */
const UNFUNDED_JOB: Hex = `0x${"0".repeat(64)}`;

const count = z.int().check(z.nonnegative());
const filesRequest = z.object({ files: limitedList(FILE_REQUEST.items, z.object({ cid: z.string(), size: count })) });
const holdRequest = z.extend(filesRequest, { until: count });
const freeRequest = z.object({ jobs: limitedList(FILE_REQUEST.items, z.string()), time: count });

function accountOf({ req }: Call): string {
  const owner = req.query("owner") ?? "";
  if (/^0x[0-9a-f]{40}$/.test(owner)) return owner;
  throw storageError("STORAGE_BAD_INPUT", `"${owner.slice(0, 80)}" is not an account in lower case.`);
}

const jobOrNone = (text = ""): string => (text === NO_JOB ? text : jobOf(text));
const ownerOf = (c: Call): FileOwner => ({ owner: accountOf(c), job: jobOrNone(c.req.query("job")) });

function claimOf(c: Call): Claim & { readonly signer: Hex | undefined } {
  const claim = { batch: whole(c.req.query("batch"), "batch"), slot: whole(c.req.query("slot"), "slot") };
  return { ...claim, signer: signerOfMessage(claimMessage(ownerOf(c), claim), c.req.header(SIGNATURE_HEADER) ?? "") };
}

/** In place of the token, a worker shows that it has claimed a batch of the job. */
export async function requireClaim(c: Call): Promise<void> {
  const owner = ownerOf(c);
  const { signer, ...claim } = claimOf(c);
  await c.env.uploads.admitFiles({ ...claim, jobId: jobOf(owner.job) }, signer, c.env.signal);
}

export async function findMissing(c: Call): Promise<Response> {
  const { files } = parseBody(await readBody(c, MAX_LIST_BYTES), filesRequest, "list of files");
  const missing: (number | null)[] = [];
  for (const file of files) missing.push(await c.env.node.jobFiles.missingBytes(file, c.env.signal));
  return c.json({ missing });
}

export async function checkRoom(c: Call): Promise<Response> {
  await c.env.node.jobFiles.requireRoom(whole(c.req.query("bytes"), "byte"));
  return c.json({});
}

export async function takeBlocks(c: Call): Promise<Response> {
  const owner = ownerOf(c);
  const named = c.req.query("file");
  const file = named ? parseCid(named).toString() : "";
  await c.env.node.jobFiles.upload(owner, file, decodeBlocks(await readBody(c, FILE_REQUEST.bytes)));
  return c.json({}, 201);
}

export async function takeHold(c: Call): Promise<Response> {
  const owner = { owner: accountOf(c), job: jobOf(c.req.query("job") ?? "") };
  const { files, until } = parseBody(await readBody(c, MAX_LIST_BYTES), holdRequest, "hold");
  // With a token, the job's registration decides how long a worker's files stay.
  const wanted = isByClaim(c) ? 0 : until;
  const worker = c.req.query("batch") === undefined ? undefined : claimOf(c);
  if ((await c.env.group?.funding?.mayAddFiles(owner.job, worker)) === false) owner.job = UNFUNDED_JOB;
  return c.json({ isComplete: await c.env.node.jobFiles.hold(owner, files, wanted, c.env.signal) });
}

export const isByClaim = ({ env, req }: Call): boolean => env.token !== undefined && req.query("batch") !== undefined;

export function listHolds(c: Call): Response {
  return c.json(c.env.node.jobFiles.list(accountOf(c)), 200, { "cache-control": "no-store" });
}

export function requireFunding<Funding>(funding: Funding | undefined): Funding {
  if (funding !== undefined) return funding;
  throw storageError("STORAGE_NOT_FOUND", "Only a group that reads the chain takes releases of checkpoints.");
}

export async function freeHolds(c: Call): Promise<Response> {
  const owner = accountOf(c);
  const { jobs, time } = parseBody(await readBody(c, MAX_LIST_BYTES), freeRequest, "request");
  const signature = c.req.header(SIGNATURE_HEADER) ?? "";
  if (jobs.some((job) => PART.test(job))) {
    // Its time does not matter: a release is never taken back.
    await requireFunding(c.env.group?.funding).release({ parts: jobs, time, signature });
    return c.json({ bytes: 0 });
  }
  if (signerOfMessage(freeMessage(jobs.map(jobOrNone), time), signature) !== owner) {
    throw storageError("STORAGE_DENIED", `Only ${owner} can free its files.`, undefined, "Sign with that account.");
  }
  if (Math.abs(time - Date.now() / 1000) > CLOCK_SECONDS) {
    const message = `The request's time is more than ${CLOCK_SECONDS} s from the storage service's.`;
    throw storageError("STORAGE_DENIED", message, undefined, "Set the clocks of both machines.");
  }
  let bytes = 0;
  for (const job of jobs) {
    bytes += await c.env.node.jobFiles.free({ owner, job });
    bytes += (await c.env.checkpoints?.copies.free(owner, { job })) ?? 0;
  }
  return c.json({ bytes });
}
