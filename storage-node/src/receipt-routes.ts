import { parseCid, storageError } from "@conun/sdk/internal/storage";
import type { Hex } from "@conun/vm";
import * as z from "zod/mini";
import { type Call, parseBody, readBody } from "./http-call.ts";
import { jobDomain, jobOf, whole } from "./job-routes.ts";

const receiptRequest = z.strictObject(jobDomain);

/** `PUT /v0/receipts/JOB/BATCH/CID`: the keeper's signature over the root of outputs that it holds. */
export async function signOutputs(c: Call): Promise<Response> {
  const [{ keeper, client }, rest] = [c.env, c.req.param("rest")];
  if (keeper === undefined) {
    throw storageError(
      "STORAGE_DENIED",
      "This service signs no receipts.",
      undefined,
      "Ask the job's storage attester.",
    );
  }
  const [job = "", batch, cid = "", ...more] = rest.split("/");
  if (more.length > 0) throw storageError("STORAGE_BAD_INPUT", `There is no /v0/receipts/${rest}.`);
  const { chainId, market } = parseBody(await readBody(c), receiptRequest, "request");
  const place = {
    chainId,
    market: market.toLowerCase() as Hex,
    jobId: jobOf(job),
    batch: BigInt(whole(batch, "batch")),
  };
  const { resultRoot, signature } = await keeper.sign(place, parseCid(cid).toString(), client);
  return c.json({ resultRoot, signature });
}

/** `GET /v0/results/ROOT`: the bundle with this root that was signed for, here or in the group. */
export async function findOutputs(c: Call): Promise<Response> {
  const [{ group, keeper, signal }, rest] = [c.env, c.req.param("rest")];
  const isElsewhere = /^0x[0-9a-f]{64}$/.test(rest) && keeper?.find(rest as Hex) === undefined;
  return group !== undefined && isElsewhere ? c.json({ cid: await group.findResult(rest, signal) }) : findOwnOutputs(c);
}

/** `GET /v0/group/results/ROOT`: the same, where nobody else is asked. */
export function findOwnOutputs(c: Call): Response {
  const rest = c.req.param("rest");
  const cid = c.env.keeper?.find(rest as Hex);
  if (cid === undefined) throw storageError("STORAGE_NOT_FOUND", `No outputs with the root ${rest} are kept here.`);
  return c.json({ cid });
}
