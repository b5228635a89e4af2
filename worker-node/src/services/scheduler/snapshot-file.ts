import { randomUUID } from "node:crypto";
import { mkdir, readFile, rm } from "node:fs/promises";
import { join } from "node:path";
import { describeError } from "@conun/sdk";
import { decodeMessage, type Execution, encodeMessage } from "@conun/sdk/internal";
import { writeAtomic } from "@conun/sdk/internal/node";
import type { LocalCheckpoint } from "@conun/sdk/internal/pools";
import { readCheckpoint } from "@conun/vm/internal";
import { z } from "zod";

const headSchema = z.object({
  type: z.literal("snapshot"),
  /** The task for which `seconds` have not been billed yet. */
  key: z.string(),
  seconds: z.number().min(0),
  /** Running time in all jobs. */
  progress: z.number().min(0),
});

/** A WebAssembly task's checkpoint, with the running time that it holds. */
export interface Snapshot extends Pick<z.infer<typeof headSchema>, "progress" | "seconds"> {
  readonly checkpoint: Uint8Array;
}

type Name = Pick<LocalCheckpoint, "name" | "secret">;

export const snapshotFolderIn = (dataDir: string): string => join(dataDir, "snapshots");

/** The file through which the snapshots of one run go to storage, and come from it. */
export class SnapshotFile implements AsyncDisposable {
  readonly #folder: string;
  readonly #path: string;
  readonly #name: Name;
  readonly #execution: Execution;
  #hasWarned = false;

  constructor(folder: string, name: Name, execution: Execution) {
    this.#folder = folder;
    this.#path = join(folder, randomUUID());
    this.#name = name;
    this.#execution = execution;
  }

  /** The furthest snapshot in storage. @throws HostFailure if storage may have one, and does not answer. */
  async fetch(): Promise<Snapshot | undefined> {
    const { checkpoints, key, signal } = this.#execution;
    await mkdir(this.#folder, { recursive: true });
    const request = { ...this.#name, after: -1, before: Number.POSITIVE_INFINITY, path: this.#path, signal };
    if (!(await checkpoints?.fetch(request))) return undefined;
    const { said, payload } = decodeMessage(await readFile(this.#path));
    const head = headSchema.parse(said);
    readCheckpoint(payload);
    // An earlier job has been billed for its time.
    return { checkpoint: payload, progress: head.progress, seconds: head.key === key ? head.seconds : 0 };
  }

  /** The task goes on if its snapshot cannot be written, as on a full disk. */
  async offer({ checkpoint, progress, seconds }: Snapshot): Promise<void> {
    const { checkpoints, key = "", onLog } = this.#execution;
    try {
      await mkdir(this.#folder, { recursive: true });
      const bytes = encodeMessage({ type: "snapshot", key, seconds, progress }, checkpoint);
      await writeAtomic(this.#path, bytes, { mode: 0o600, flush: false });
      checkpoints?.offer({ ...this.#name, path: this.#path, progress });
    } catch (error) {
      if (this.#hasWarned) return;
      this.#hasWarned = true;
      onLog?.(Buffer.from(`conun: a checkpoint could not be written. ${describeError(error).message}\n`));
    }
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await rm(this.#path, { force: true }).catch(() => undefined);
  }
}
