import type { Hex } from "@conun/vm";
import * as z from "zod/mini";
import { storageError } from "../errors.ts";
import { type Receipt, type ReceiptPlace, signerOfReceipt } from "../outputs/receipt.ts";
import { DEFAULT_TIMEOUT, within } from "../signals.ts";
import type { GetOptions } from "../storage.ts";
import { type HttpRequest, readJson, send } from "./requests.ts";

type Waiting = Pick<GetOptions, "signal" | "timeout">;

/** What a receipt is asked for. */
export interface WantedReceipt extends ReceiptPlace {
  /** Whom the job names. */
  readonly keeper: Hex;
  /** The outputs bundle, which the keeper holds, and its root. */
  readonly cid: string;
  readonly resultRoot: Hex;
}

const receiptSchema = z.object({
  resultRoot: z.string(),
  signature: z.templateLiteral(["0x", z.string().check(z.regex(/^[0-9a-f]{130}$/))]),
});
const keptSchema = z.object({ cid: z.string() });

/**
 * Has a storage service sign that it keeps a bundle. What it answers is checked: the market will take it.
 *
 * @throws StorageError `STORAGE_NOT_FOUND` if it does not hold the bundle, `STORAGE_WRONG_ROOT` if that has another root,
 * `STORAGE_DENIED` if it is not the keeper, or does not sign.
 */
export async function fetchReceipt(url: string, wanted: WantedReceipt, options: Waiting = {}): Promise<Receipt> {
  const { chainId, market, jobId, batch, cid, resultRoot, keeper } = wanted;
  const request = {
    ...({ method: "PUT", path: `v0/receipts/${jobId}/${batch}/${cid}` } as const),
    ...{ headers: { "content-type": "application/json" }, body: JSON.stringify({ chainId, market }) },
  };
  const told = await ask(url, request, receiptSchema, options);
  if (told.resultRoot !== resultRoot.toLowerCase()) {
    throw storageError("STORAGE_WRONG_ROOT", `${url} says that ${cid} does not hash to ${resultRoot}.`);
  }
  const receipt = { batch, resultRoot, signature: told.signature };
  if (signerOfReceipt(wanted, receipt)?.toLowerCase() === keeper.toLowerCase()) return receipt;
  const hint = "Only the job's storage attester can sign its receipts.";
  throw storageError("STORAGE_DENIED", `The receipt of ${url} is not signed by ${keeper}.`, undefined, hint);
}

/** CID of the bundle with a root that a storage service has signed for. Throws StorageError `STORAGE_NOT_FOUND`. */
export async function findKept(url: string, resultRoot: Hex, options: Waiting = {}): Promise<string> {
  return (await ask(url, { path: `v0/results/${resultRoot.toLowerCase()}` }, keptSchema, options)).cid;
}

async function ask<T>(
  url: string,
  request: Omit<HttpRequest, "signal">,
  schema: z.ZodMiniType<T>,
  { signal, timeout = DEFAULT_TIMEOUT }: Waiting,
): Promise<T> {
  const answer = await within(url, timeout, signal, async (limited) =>
    readJson(await send({ url }, { ...request, signal: limited })),
  );
  const parsed = schema.safeParse(answer);
  if (parsed.success) return parsed.data;
  throw storageError("STORAGE_UNREACHABLE", `${url} is not a storage attester.`, parsed.error);
}
