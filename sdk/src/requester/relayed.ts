// A long run as a relay drives it: with the run key, and without the requester.
import { Wallet } from "ethers";
import { getJobSpec } from "../client/actions/market/getJobSpec.ts";
import { getJob } from "../client/actions/market/jobs.ts";
import { createClient } from "../client/create.ts";
import { earlierClients } from "../client/earlier.ts";
import { type Address, type Hex, type JobId, sameAddress } from "../protocol/primitives.ts";
import { storageError } from "../storage/errors.ts";
import type { RelayNetwork } from "../storage/service/types.ts";
import type { RelayedRun, Storage } from "../storage/storage.ts";
import { Job } from "./job.ts";
import { Chains } from "./segments/chains.ts";
import { RunJobs } from "./segments/jobs.ts";
import { requireContinuable } from "./segments/long-run.ts";
import { Loop, type LoopOptions } from "./segments/loop.ts";
import { readConfirms, readRecord } from "./segments/record.ts";

export interface OpenedRun {
  readonly requester: Address;
  readonly programId: Hex;
  /** Resolves when the run is over and its money is back. */
  drive(options: Omit<LoopOptions, "stays" | "leaves">): Promise<void>;
  close(): Promise<void>;
}

/**
 * Connects with a run key, and checks on the chain that the job's requester has named its account.
 *
 * @throws StorageError `STORAGE_DENIED` if not; ConunError `CHAIN_UNAVAILABLE`, `ARGUMENT_INVALID`.
 */
export async function openRelayed(
  network: RelayNetwork,
  storage: Storage,
  { key, fromBlock, ...run }: RelayedRun,
  signal: AbortSignal,
): Promise<OpenedRun> {
  const jobId = run.jobId as JobId;
  const denied = (why: string) =>
    storageError("STORAGE_DENIED", why, undefined, "Start the run with the wallet that posted its first job.");
  let signer: Wallet;
  try {
    signer = new Wallet(key);
  } catch {
    throw denied("The run key is not a private key."); // the cause would quote it
  }
  const connected = await createClient({ ...network, signer, signal });
  try {
    const markets = [connected, ...(await earlierClients(connected))];
    const posted = await Promise.all(markets.map((market) => getJob(market, { jobId, signal })));
    const client = markets.find((_, at) => posted[at]?.postedAt !== 0);
    if (client === undefined) throw denied(`Job ${jobId} was not posted on this relay's network.`);
    const storages = { storage, providers: [] };
    const first = new Job(client, storages, await getJobSpec(client, { jobId, fromBlock, signal }));
    const record = await readRecord(first, { signal });
    const account = signer.address as Address;
    if (!sameAddress(record?.account, account)) throw denied(`This is not the key of a long run of job ${jobId}.`);
    requireContinuable(first);
    const confirms = await readConfirms(first, { signal });
    const jobs = new RunJobs(client, first, { account, confirms }, (later) => new Job(client, storages, later));
    return {
      requester: first.spec.requester,
      programId: first.spec.programId,
      drive: (options) => new Loop(jobs, new Chains(storages), storages, { ...options, stays: true }).run(),
      close: () => connected.close(),
    };
  } catch (error) {
    await connected.close();
    throw error;
  }
}
