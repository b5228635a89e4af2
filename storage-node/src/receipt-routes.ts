import { parseCid, storageError } from "@conun/sdk/storage/parts";
import type { Hex } from "@conun/vm";
import * as z from "zod/mini";
import { type Call, readJsonBody, sendJson } from "./http-call.ts";
import { jobDomain, jobOf, whole } from "./job-routes.ts";

const receiptRequest = z.strictObject(jobDomain);

/** `PUT /v0/receipts/JOB/BATCH/CID`: the keeper's signature over the root of outputs that it holds. */
export async function signOutputs({ options: { keeper }, request, response, rest }: Call): Promise<void> {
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
  const parsed = receiptRequest.safeParse(await readJsonBody(request));
  if (!parsed.success) throw storageError("STORAGE_BAD_INPUT", `Malformed request: ${z.prettifyError(parsed.error)}`);
  const { chainId, market } = parsed.data;
  const place = {
    chainId,
    market: market.toLowerCase() as Hex,
    jobId: jobOf(job),
    batch: BigInt(whole(batch, "batch")),
  };
  const { resultRoot, signature } = await keeper.sign(
    place,
    parseCid(cid).toString(),
    request.socket.remoteAddress ?? "",
  );
  sendJson(response, 200, { resultRoot, signature });
}

/** `GET /v0/results/ROOT`: the bundle with this root that was signed for, here or in the group. */
export async function findOutputs(call: Call): Promise<void> {
  const { options, response, rest, signal } = call;
  const isElsewhere = /^0x[0-9a-f]{64}$/.test(rest) && options.keeper?.find(rest as Hex) === undefined;
  if (options.group === undefined || !isElsewhere) return findOwnOutputs(call);
  sendJson(response, 200, { cid: await options.group.findResult(rest, signal) });
}

/** `GET /v0/group/results/ROOT`: the same, where nobody else is asked. */
export function findOwnOutputs({ options, response, rest }: Call): void {
  const cid = options.keeper?.find(rest as Hex);
  if (cid === undefined) throw storageError("STORAGE_NOT_FOUND", `No outputs with the root ${rest} are kept here.`);
  sendJson(response, 200, { cid });
}
