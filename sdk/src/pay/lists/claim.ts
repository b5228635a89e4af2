import * as z from "zod/mini";
import type { Client } from "../../client/client.ts";
import { withoutCredentials } from "../../credentials.ts";
import { ContractError } from "../../errors/contracts.ts";
import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import type { Hex } from "../../protocol/primitives.ts";
import { readJson } from "../../storage/http/requests.ts";
import { isHttpAddress } from "../../storage/manifest-uri.ts";
import type { TxReceipt } from "../../transactions/record.ts";
import { payError } from "../errors.ts";
import { listsContract } from "./chain.ts";
import type { ListClaim, ListSource } from "./source.ts";

/** Claims of one transaction. Those of the longest list take 100 kB, and nodes pass on no more than 128. */
export const BATCH_ROWS = 64;
const RELAY_MS = 120_000;

/** What came of claims so far. */
export interface ClaimedRows {
  /** Rows that these transactions paid; not those for which somebody else was quicker. */
  readonly rows: number;
  readonly amount: bigint;
  readonly receipts: readonly TxReceipt[];
  /** Rows that the token did not pay, as it does not where its issuer has blocked an address. */
  readonly refused: readonly number[];
}

export interface ClaimOptions {
  /** Called after each transaction. */
  readonly onProgress?: ((soFar: ClaimedRows) => void) | undefined;
  readonly signal?: AbortSignal | undefined;
}

/** The call that pays some rows. */
export function claimCall(client: Client, claims: readonly ListClaim[]): [name: string, args: readonly unknown[]] {
  const all = claims.map(({ terms, row, siblings }) => [terms, row, siblings]);
  const [only] = all;
  if (only !== undefined && all.length === 1) return ["claim", only];
  return ["multicall", [all.map((args) => listsContract(client).encode("claim", args))]];
}

/** Whether a claim was refused, and not by the list itself. */
function isOfToken(error: unknown): boolean {
  if (!(error instanceof ConunError)) return false;
  if (error.code === "PAY_REVERTED") return !["ListEmpty", "RowInvalid"].includes(String(error.details.errorName));
  return error.code === "CONTRACT_REVERTED" || error instanceof ContractError;
}

/** Pays rows to their receivers, batch after batch. A row that the token refuses holds up no other. */
export async function claimRows(
  client: Client,
  source: ListSource,
  indexes: readonly number[],
  { onProgress, signal }: ClaimOptions,
): Promise<ClaimedRows> {
  const contract = listsContract(client);
  const done = { rows: 0, amount: 0n, receipts: [] as TxReceipt[], refused: [] as number[] };
  const send = async (claims: readonly ListClaim[]): Promise<void> => {
    const receipt = await contract.write(...claimCall(client, claims), { signal }).catch((error: unknown) => {
      if (!isOfToken(error)) throw error;
    });
    if (receipt === undefined) {
      if (claims.length === 1) return void done.refused.push(...claims.map(({ row }) => row.index));
      await send(claims.slice(0, claims.length >> 1));
      return send(claims.slice(claims.length >> 1));
    }
    for (const log of receipt.logs) {
      if (log.address.toLowerCase() !== contract.address.toLowerCase()) continue;
      done.rows++;
      done.amount += contract.codec.decodeEventLog("ListClaimed", log.data, log.topics).amount;
    }
    done.receipts.push(receipt);
    onProgress?.(done);
  };
  for (let first = 0; first < indexes.length; first += BATCH_ROWS) {
    const claims: ListClaim[] = [];
    for (const index of indexes.slice(first, first + BATCH_ROWS)) claims.push(await source.claimOf(index, signal));
    const refusedBefore = done.refused.length;
    await send(claims);
    if (done.refused.length - refusedBefore < BATCH_ROWS) continue;
    const message = `Token ${source.head.terms.token} has refused ${BATCH_ROWS} rows one after the other.`;
    throw payError("LIST_TOKEN_UNFIT", message, { hint: "It may be paused: claim again later." });
  }
  return done;
}

const refusal = z.object({ error: z.object({ message: z.string() }) });

/** Asks a hub to send a claim and pay its gas. Only the chain tells whether it has. @throws ConunError `LIST_RELAY_REFUSED`. */
export async function askRelay(hub: string, id: Hex, claim: ListClaim, signal?: AbortSignal): Promise<void> {
  if (!isHttpAddress(hub))
    throw failure(
      "ARGUMENT_INVALID",
      `hub: "${withoutCredentials(hub)}" is not an http(s) address. It cannot have a user name, password or query.`,
    );
  const response = await fetch(`${hub.replace(/\/+$/, "")}/lists/claims`, {
    method: "POST",
    headers: { "content-type": "application/json" },
    body: JSON.stringify(claim, (_, value) => (typeof value === "bigint" ? `${value}` : value)),
    redirect: "error",
    signal: AbortSignal.any([AbortSignal.timeout(RELAY_MS), ...(signal === undefined ? [] : [signal])]),
  }).catch((cause: unknown) => {
    signal?.throwIfAborted();
    throw payError("LIST_RELAY_REFUSED", `${hub} does not answer.`, { cause });
  });
  const said = refusal.safeParse(await readJson(response).catch(() => undefined)).data?.error.message;
  if (response.ok) return;
  const why = said?.slice(0, 300).replace(/\p{C}+/gu, " ") ?? `It answers with status ${response.status}.`;
  throw payError("LIST_RELAY_REFUSED", `${hub} has not sent row ${claim.row.index} of list ${id}. ${why}`);
}
