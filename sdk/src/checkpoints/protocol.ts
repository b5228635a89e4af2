/** What workers and a storage service exchange about checkpoints: docs/reference/storage.md, "Checkpoints of containers". */
import * as z from "zod/mini";
import { signerOfMessage } from "../files/protocol.ts";

export const CHECKPOINT_LIMITS = {
  /** A copy is uploaded and downloaded in parts of this size. */
  partBytes: 4_194_304,
  /** Of one task in one job. */
  copies: 2,
  /** In one answer. */
  listed: 64,
} as const;

const count = z.int().check(z.nonnegative());
const hex = (digits: number): z.ZodMiniString<string> => z.string().check(z.regex(new RegExp(`^[0-9a-f]{${digits}}$`)));

export const checkpointIdSchema: z.ZodMiniType<string> = hex(32);
export const checkpointNameSchema: z.ZodMiniType<string> = hex(64);

export interface CheckpointRecord {
  /** Random. */
  readonly id: string;
  /** A hash of the task's program and input. */
  readonly name: string;
  readonly job: string;
  readonly task: number;
  /** The task's running seconds at the save. */
  readonly progress: number;
  /** Before encryption. */
  readonly size: number;
  readonly storedSize: number;
  /** Of the stored bytes. */
  readonly sha256: string;
  /** Of {@link checkpointMessage}, by the operator that has made the copy. */
  readonly signature: string;
}

export const checkpointRecordSchema: z.ZodMiniType<CheckpointRecord> = z.object({
  id: checkpointIdSchema,
  name: checkpointNameSchema,
  job: z.string().check(z.regex(/^0x[0-9a-f]{64}$/)),
  task: count,
  progress: z.number().check(z.nonnegative()),
  size: count,
  storedSize: count,
  sha256: hex(64),
  signature: z.string().check(z.regex(/^0x[0-9a-f]{130}$/)),
});

export function checkpointMessage(record: Omit<CheckpointRecord, "signature">): string {
  const { id, name, job, task, progress, size, storedSize, sha256 } = record;
  return ["CONUN checkpoint 1", job, task, name, id, progress, size, storedSize, sha256].join(" ");
}

/** In lower case. */
export const signerOfCheckpoint = (record: CheckpointRecord): string | undefined =>
  signerOfMessage(checkpointMessage(record), record.signature);

export const checkpointPartsMessage = (job: string, id: string): string => `CONUN checkpoint parts 1 ${job} ${id}`;
export const checkpointFreeMessage = (job: string, name: string): string => `CONUN checkpoint free 1 ${job} ${name}`;
