// What a requester states on the chain about a long run (docs/design/formats.md, section 15). It is stored as the requester's
// CON allowance for an address that nobody controls, so it needs no contract of its own and only the requester can change it.

import { toHex } from "@conun/vm";
import { concat, keccak, toBytes } from "@conun/vm/internal";
import { approve, getAllowance } from "../../client/actions/token.ts";
import type { ReadOptions } from "../../client/read.ts";
import { failure } from "../../errors/failure.ts";
import { type Address, address, type JobId } from "../../protocol/primitives.ts";
import type { SegmentJob } from "../types/long-run.ts";

export interface RunRecord {
  readonly account: Address;
  readonly maxUnconfirmed: number;
  readonly cancelled: boolean;
}

type FirstJob = Pick<SegmentJob, "id" | "spec" | "client">;

/** A second allowance says that segments are confirmed: b15f5527 reads any further bit of the record as a cancellation. */
const CONFIRMS = "conun/v1/long-run/confirms";
const NO_RELAY = "conun/v1/long-run/no-relay";

function spenderOf(id: JobId, label = "conun/v1/long-run"): Address {
  return address(toHex(keccak(concat([new TextEncoder().encode(label), toBytes(id)])).subarray(12)));
}

/** The record of the run that starts with a job; undefined if there is none. */
export async function readRecord({ client, id, spec }: FirstJob, options: ReadOptions): Promise<RunRecord | undefined> {
  const word = await getAllowance(client, { ...options, owner: spec.requester, spender: spenderOf(id) });
  if (word === 0n) return undefined;
  return {
    account: address(`0x${BigInt.asUintN(160, word).toString(16).padStart(40, "0")}`),
    maxUnconfirmed: Number(BigInt.asUintN(16, word >> 160n)),
    cancelled: word >> 176n !== 0n,
  };
}

/** Whether a second owner confirms the run's segments. This is decided before its record is written. */
export async function readConfirms({ client, id, spec }: FirstJob, options: ReadOptions): Promise<boolean> {
  return (await getAllowance(client, { ...options, owner: spec.requester, spender: spenderOf(id, CONFIRMS) })) !== 0n;
}

export async function writeConfirms({ client, id }: FirstJob, signal?: AbortSignal): Promise<void> {
  await approve(client, { spender: spenderOf(id, CONFIRMS), amount: 1n, signal });
}

/** Whether the requester keeps the run key, and with it the run's money, from every relay. */
export async function readNoRelay({ client, id, spec }: FirstJob, options: ReadOptions): Promise<boolean> {
  return (await getAllowance(client, { ...options, owner: spec.requester, spender: spenderOf(id, NO_RELAY) })) !== 0n;
}

/** Throws `ARGUMENT_INVALID` if it is too late for that. */
export async function writeNoRelay(job: FirstJob, signal?: AbortSignal): Promise<void> {
  if (await readNoRelay(job, { signal })) return;
  if ((await readRecord(job, { signal })) !== undefined) {
    throw failure("ARGUMENT_INVALID", `The long run ${job.id} has started, and a relay may have its key already.`, {
      hint: "Cancel it, and post a new job without a relay.",
    });
  }
  await approve(job.client, { spender: spenderOf(job.id, NO_RELAY), amount: 1n, signal });
}

/** Writes the record with the signer of the job's client, which must be its requester. */
export async function writeRecord({ client, id }: FirstJob, record: RunRecord, signal?: AbortSignal): Promise<void> {
  const amount = BigInt(record.account) | (BigInt(record.maxUnconfirmed) << 160n) | (BigInt(record.cancelled) << 176n);
  await approve(client, { spender: spenderOf(id), amount, signal });
}
