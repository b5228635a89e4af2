/** Reads the signed results that a trusted lab's machines send to a job's mailbox. */

import { toHex } from "@conun/vm";
import { decodeBase64 } from "ethers";
import { sleep } from "../../abort.ts";
import type { Client } from "../../client/client.ts";
import { signerOfMessage } from "../../files/protocol.ts";
import { fetchStreamed, type MailboxJob } from "../../mailbox/http.ts";
import { LEASE_SECONDS, resultMessage, type SignedResult } from "../../mailbox/protocol.ts";
import { getPoolWorkers, type PoolWorker } from "../../pools/workers.ts";
import { untouched } from "../../protocol/batch.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { type ResultRoot, sameAddress } from "../../protocol/primitives.ts";
import { bundleTree, decodeOutputsBundle } from "../../storage/codec/outputs-bundle.ts";
import { taskResults } from "./outputs.ts";
import type { StreamedBatch } from "./trusted-lab.ts";

/** Results that arrive in quick succession share a request. */
const PAUSE_MS = 100;

interface StreamedJob extends MailboxJob {
  readonly client: Client;
  readonly spec: JobSpec;
}

/** Ends only with the signal's reason. Whatever fails here comes from the chain instead. */
export async function* receiveResults(
  job: StreamedJob,
  pool: number,
  signal: AbortSignal,
): AsyncGenerator<StreamedBatch, never, undefined> {
  let workers: readonly PoolWorker[] | undefined;
  for (let cursor = 0; ; await sleep(PAUSE_MS, signal)) {
    try {
      workers ??= await getPoolWorkers(job.client, { pool, signal });
      const page = await fetchStreamed(job, cursor, signal);
      cursor = page.cursor;
      for (const result of page.results) {
        const batch = verified(job, result, workers);
        if (batch !== undefined) yield batch;
      }
    } catch {
      await sleep(1000 * LEASE_SECONDS.renewal, signal);
    }
  }
}

/** Undefined unless it is a whole batch that one of these workers has signed. */
function verified(job: StreamedJob, signed: SignedResult, workers: readonly PoolWorker[]): StreamedBatch | undefined {
  try {
    const batch = untouched(job.spec, BigInt(signed.batch));
    const bundle = decodeOutputsBundle(decodeBase64(signed.bundle));
    if (bundle.firstTask !== Number(batch.firstTask) || bundle.results.length !== batch.count) return undefined;
    const root = toHex(bundleTree(bundle).root) as ResultRoot;
    const signer = signerOfMessage(resultMessage(job.id, signed.batch, root), signed.signature);
    const member = workers.find(({ operator }) => sameAddress(operator, signer))?.owner;
    const candidate = { batch, root, final: false };
    return member && { ...candidate, member, published: taskResults(candidate, bundle.results) };
  } catch {
    return undefined;
  }
}
