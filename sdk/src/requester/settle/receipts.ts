import { sleep } from "../../abort.ts";
import { deliver } from "../../client/actions/market/delivery.ts";
import type { Client } from "../../client/client.ts";
import type { WriteOptions } from "../../client/write.ts";
import { mapAtOnce } from "../../concurrent.ts";
import { keeperOf } from "../../protocol/keeper.ts";
import type { Address } from "../../protocol/primitives.ts";
import type { JobState } from "../../protocol/state.ts";
import { steadyNow } from "../../steady-time.ts";
import { StorageError } from "../../storage/errors.ts";
import { fetchReceipt } from "../../storage/http/keeper.ts";
import type { Receipt } from "../../storage/outputs/receipt.ts";
import { byFirstUri } from "../../storage/read/objects.ts";
import type { Storages } from "../../storage/storages.ts";
import { keeperUrls } from "../track/delivered-outputs.ts";
import { settledOutputs } from "../track/outputs.ts";

/** Receipts in one transaction, and those that are asked for at the same time. */
const BROUGHT_AT_ONCE = 20;
const ASKED_AT_ONCE = 4;
/** Milliseconds for which outputs are waited for that the keeper lacks: those of votes are stored after their quorum. */
const PATIENCE_MS = 5_000;
const AGAIN_MS = 1_000;

/** What bringing receipts takes. */
interface Bringing {
  readonly client: Client;
  readonly storages: Storages | undefined;
  /** The job's state at a block or later. */
  readonly stateSince: (block: number) => Promise<JobState>;
}

type Accepted = ReturnType<typeof settledOutputs>[number];

/**
 * Has the workers of accepted results paid whose outputs are with the keeper, and who have not brought its receipt.
 * Pay for outputs that the keeper lacks stays withheld.
 *
 * @returns The state that tells of it.
 */
export async function bringReceipts(
  { client, storages, stateSince }: Bringing,
  from: JobState,
  options: WriteOptions,
): Promise<JobState> {
  const { spec } = from;
  const keeper = keeperOf(spec);
  if (keeper === undefined) return from;
  const until = steadyNow() + PATIENCE_MS;
  for (let state = from; ; state = await stateSince(0)) {
    const owed = undelivered(state);
    const urls = keeperUrls(state, storages);
    const asked = await mapAtOnce(ASKED_AT_ONCE, owed, (one) => receiptFor(client, from, keeper, urls, one, options));
    // Workers may have been faster meanwhile.
    if (owed.length > 0) state = await stateSince(0);
    const still = new Set(undelivered(state).map(({ candidate }) => candidate.batch.batch));
    const receipts = asked.flat().filter(({ batch }) => still.has(batch));
    for (let at = 0; at < receipts.length; at += BROUGHT_AT_ONCE) {
      const sent = await deliver(client, { spec, receipts: receipts.slice(at, at + BROUGHT_AT_ONCE), ...options });
      state = await stateSince(sent.receipt.blockNumber);
    }
    if (receipts.length === still.size || steadyNow() >= until) return state;
    await sleep(AGAIN_MS, options.signal);
  }
}

function undelivered(state: JobState): Accepted[] {
  return settledOutputs(state).filter(({ candidate }) =>
    candidate.batch.assignments.some(({ status, delivered }) => status === "paid" && !delivered),
  );
}

/** The receipt for any bundle that a result's workers name; none if the keeper signs for none of them. */
async function receiptFor(
  { chainId, deployment: { market } }: Client,
  { jobId }: JobState,
  keeper: Address,
  urls: readonly string[],
  { candidate: { batch, root }, hints }: Accepted,
  { signal }: WriteOptions,
): Promise<Receipt[]> {
  const wanted = { chainId, market, jobId, batch: batch.batch, keeper, resultRoot: root };
  for (const url of urls) {
    try {
      return [await byFirstUri("A receipt", hints, (cid) => fetchReceipt(url, { ...wanted, cid }, { signal }), signal)];
    } catch (error) {
      if (!(error instanceof StorageError)) throw error;
    }
  }
  return [];
}
