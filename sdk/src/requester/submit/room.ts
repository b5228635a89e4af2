// Whether a job's data fits the storage that its budget reserves on an open network.
import { mapAtOnce } from "../../concurrent.ts";
import { failure } from "../../errors/failure.ts";
import { FileService } from "../../files/service.ts";
import { formatCon } from "../../protocol/amounts.ts";
import type { JobSpec } from "../../protocol/market.ts";
import { sizeText } from "../../sizes.ts";
import { decodeInputsIndex, MAX_INDEX_BYTES } from "../../storage/codec/manifest.ts";
import { StorageError, storageError } from "../../storage/errors.ts";
import { escrowFor, type Room } from "../../storage/service/room.ts";
import type { Storage, Stored } from "../../storage/storage.ts";
import type { Measurement } from "../local/measure.ts";

/** The jobs that a long run has open at once: its segments within a challenge window, and their confirmations. */
export const OPEN_SEGMENTS = 16n;
/** What an object takes beyond its content, at most: a file's least size on disk. */
const OBJECT_BYTES = 4096;
/** Smaller jobs run without a reservation if need be, so that idle escrows cannot shut them out. */
const SMALL_SHARE = 1 / 64;
const PINS_AT_ONCE = 4;

export interface JobData {
  /** With the whole budget. */
  readonly spec: JobSpec;
  readonly measured: Measurement | undefined;
  readonly index: Stored;
  /** The program and its blobs. */
  readonly objects: readonly Stored[];
  readonly files: readonly Stored[];
}

export const bytesOf = (objects: readonly Pick<Stored, "size">[]): number =>
  objects.reduce((sum, { size }) => sum + size + OBJECT_BYTES, 0);

/** Undefined if the storage has no allowances. A posting has usually just read the status that says so. */
export async function fetchRoom(storage: Storage, signal: AbortSignal | undefined): Promise<Room | undefined> {
  const ask = async (): Promise<Room | undefined> => {
    const endpoint = storage.endpoint?.();
    if (endpoint === undefined || endpoint.hasNoAllowances) return undefined;
    return (await new FileService(endpoint, { signal }).status()).room;
  };
  // A group's client moves on to a service that answers.
  return ask().catch(() => storage.addresses({ signal }).then(ask));
}

/** Wei, rounded up to a millionth of a CON. Undefined if no budget is enough. */
export function budgetFor(bytes: number, room: Room): bigint | undefined {
  const escrow = escrowFor(bytes, room);
  return escrow === Infinity ? undefined : BigInt(Math.ceil(escrow * 1e6)) * 10n ** 12n;
}

function outputBytesOf({ spec, measured }: JobData): number {
  const tried = measured?.results ?? [];
  const mean = tried.reduce((sum, { output }) => sum + output.length / tried.length, 0);
  const tasks = Number(spec.taskCount);
  // A segment reads one checkpoint and writes another.
  const each = measured?.segments === undefined ? mean : 2 * measured.segments.checkpointBytes;
  return Math.ceil(tasks * each) + Math.ceil(tasks / spec.batchSize) * OBJECT_BYTES;
}

/**
 * @returns The least budget that the job must be posted with.
 * @throws ConunError `BUDGET_TOO_SMALL`; StorageError `STORAGE_FULL`.
 */
export async function requireRoom(storage: Storage, job: JobData, signal: AbortSignal | undefined): Promise<bigint> {
  const room = await fetchRoom(storage, signal);
  const { budget } = job.spec;
  // Without a budget, a project's pot pays later.
  if (room === undefined || budget === 0n) return 0n;
  const { chunks } = decodeInputsIndex(await storage.get(job.index.cid, { maxBytes: MAX_INDEX_BYTES, signal }));
  const objects = [job.index, ...job.objects, ...chunks];
  const bytes = bytesOf([...objects, ...job.files]) + outputBytesOf(job);
  const data = `${sizeText(bytes)} of program, inputs and expected outputs`;
  const least = budgetFor(bytes, room);
  const needed = (least ?? 0n) * (job.measured?.segments === undefined ? 1n : OPEN_SEGMENTS);
  const isCovered = least !== undefined && budget >= needed;
  if (isCovered || bytes <= SMALL_SHARE * room.capacityBytes) {
    if (room.isEvicting) await requireStored(storage, objects, signal);
    return isCovered ? least : 0n;
  }
  if (least === undefined) {
    const left = sizeText(Math.max(0, room.capacityBytes - room.reservedBytes));
    throw full(`The job has ${data}, but the network can reserve only ${left} now.`);
  }
  throw failure(
    "BUDGET_TOO_SMALL",
    `The budget of ${formatCon(budget)} CON is below the ${formatCon(needed)} CON that reserves storage for ${data}.`,
    {
      hint: `Give at least ${formatCon(needed)} CON: storage is not charged, and the unspent part is refunded. Or use your own storage service.`,
      details: { budget, needed, suggestedBudget: needed },
    },
  );
}

async function requireStored(storage: Storage, objects: readonly Stored[], signal?: AbortSignal): Promise<void> {
  await mapAtOnce(PINS_AT_ONCE, objects, ({ cid }) => storage.pin(cid, { signal })).catch((error: unknown) => {
    const isGone = error instanceof StorageError && error.code === "STORAGE_NOT_FOUND";
    throw isGone ? full("The network's storage is short of space, and has deleted a part of this upload.") : error;
  });
}

const full = (message: string): Error =>
  storageError("STORAGE_FULL", message, undefined, "Try again later, split the job, or use your own storage service.");
