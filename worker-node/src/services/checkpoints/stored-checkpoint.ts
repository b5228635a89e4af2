import { describeError } from "@conun/sdk";
import { abortable, steadyNow, throughOutage } from "@conun/sdk/internal";
import type { CheckpointService } from "@conun/sdk/internal/node";
import {
  type CheckpointRecord,
  type CheckpointRequest,
  type CheckpointStore,
  type LocalCheckpoint,
  signerOfCheckpoint,
} from "@conun/sdk/internal/pools";
import { HostFailure } from "@conun/vm";
import { Component } from "../../component.ts";
import type { Shared } from "../service.ts";

/** An upload follows the previous one after this multiple of that one's duration, within this range. */
const UPLOAD_PAUSE = { factor: 200, leastMs: 10_000, mostMs: 600_000 } as const;
/** For how long a task waits for storage that is known to have checkpoints. Otherwise it may lose days. */
const OUTAGE_SECONDS = 1_800;
/** For how long a failed task's result waits for its last copy. */
const FLUSH_MS = 120_000;
const FREE_MS = 30_000;

export interface StoredCheckpointParts extends Pick<Shared, "log" | "signal"> {
  readonly job: { readonly id: string };
  /** Whether the job continues an earlier one, as a retry does. */
  readonly continues: (earlier: string) => boolean;
  readonly task: number;
  readonly service: () => Promise<CheckpointService>;
  /** In lower case. */
  readonly operators: () => Promise<ReadonlySet<string>>;
  /** Whether storage has copies of the requester's tasks; undefined if it has not said. */
  readonly hasAny: () => boolean | undefined;
  /** Writes a line to the task's log. */
  readonly tell: (line: string) => void;
}

/** One task's copies in storage. */
export class StoredCheckpoint extends Component<StoredCheckpointParts> implements CheckpointStore {
  /** Set once storage has a copy of the task. */
  name: string | undefined;
  #offered: LocalCheckpoint | undefined;
  #storedProgress = -1;
  #uploading: Promise<void> | undefined;
  #dueAt = steadyNow() + UPLOAD_PAUSE.leastMs;
  #isFailing = false;

  /** Whether this machine has a newer copy, which storage is expected to take. */
  get isBehind(): boolean {
    return this.#hasNewer && !this.#isFailing;
  }

  /** The running time of the copy in storage that the task has started from, or has last uploaded. */
  get savedSeconds(): number | undefined {
    return this.#storedProgress < 0 ? undefined : this.#storedProgress;
  }

  get isEmpty(): boolean {
    return this.name === undefined && this.parts.hasAny() === false;
  }

  async fetch(request: CheckpointRequest): Promise<boolean> {
    const { hasAny, log, job } = this.parts;
    const isExpected = this.name !== undefined || hasAny();
    if (isExpected === false) return false;
    const seconds = isExpected ? OUTAGE_SECONDS : 0;
    try {
      return await throughOutage(() => this.#download(request), request.signal, { seconds });
    } catch (cause) {
      request.signal?.throwIfAborted();
      const error = describeError(cause);
      log.debug({ job: job.id, error }, "no checkpoint could be downloaded");
      if (!isExpected && this.name === undefined) return false;
      throw new HostFailure("host-broken", `A checkpoint cannot be downloaded: ${error.message}`, { cause });
    }
  }

  offer(copy: LocalCheckpoint): void {
    this.#offered = copy;
  }

  /** @param isUrgent Whether another machine may take the task over soon. */
  uploadIfDue(isUrgent: boolean): void {
    if (steadyNow() >= this.#dueAt || (isUrgent && !this.#isFailing)) void this.#upload();
  }

  async flush(signal: AbortSignal = AbortSignal.timeout(FLUSH_MS)): Promise<void> {
    const done = Promise.resolve(this.#uploading).then(() => this.#upload());
    await abortable(done, signal).catch(() => undefined);
  }

  /** Nothing further is uploaded. Resolves when the running upload has ended. */
  async end(): Promise<void> {
    this.#offered = undefined;
    await this.#uploading;
  }

  /** Deletes the task's copies in storage. It never rejects. */
  async free(): Promise<void> {
    const { job, log, service } = this.parts;
    try {
      await this.end();
      if (this.name !== undefined) await (await service()).free(this.name, AbortSignal.timeout(FREE_MS));
    } catch (error) {
      log.debug({ job: job.id, error: describeError(error) }, "a checkpoint was not freed, and will expire");
    }
  }

  get #hasNewer(): boolean {
    return this.#offered !== undefined && this.#offered.progress > this.#storedProgress;
  }

  async #download(request: CheckpointRequest): Promise<boolean> {
    const { name, after, before, signal } = request;
    const service = await this.parts.service();
    const records = (await service.list(name, signal)).filter((record) => this.#isOwn(record));
    const operators = records.length === 0 ? undefined : await this.parts.operators();
    for (const record of records.filter((one) => operators?.has(signerOfCheckpoint(one) ?? ""))) {
      this.name = name;
      if (record.progress >= before) continue;
      const isNewer = record.progress > after;
      if (isNewer && !(await this.#tryDownload(service, record, request))) continue;
      this.#storedProgress = record.progress;
      return isNewer;
    }
    return false;
  }

  /** @returns False if the copy is damaged, or was replaced meanwhile. */
  async #tryDownload(
    service: CheckpointService,
    record: CheckpointRecord,
    request: CheckpointRequest,
  ): Promise<boolean> {
    try {
      await service.download(record, request);
      return true;
    } catch (cause) {
      const { code, message } = describeError(cause);
      if (code !== "STORAGE_CORRUPT" && code !== "STORAGE_NOT_FOUND") throw cause;
      this.parts.tell(`conun: a stored checkpoint is skipped. ${message}`);
      return false;
    }
  }

  /** An equal task of an unrelated job may be meant as an independent run. */
  #isOwn(record: CheckpointRecord): boolean {
    const { continues, job, task } = this.parts;
    return record.job === job.id ? record.task === task : continues(record.job);
  }

  #upload(): Promise<void> | undefined {
    if (this.#uploading === undefined && this.#offered !== undefined && this.#hasNewer) {
      this.#uploading = this.#send(this.#offered).finally(() => {
        this.#uploading = undefined;
      });
    }
    return this.#uploading;
  }

  async #send(copy: LocalCheckpoint): Promise<void> {
    const { job, log, service, signal, task, tell } = this.parts;
    const began = steadyNow();
    try {
      await (await service()).upload(task, copy, signal);
      if (this.name === undefined) tell("conun: a checkpoint is stored, so another machine can continue the task.");
      this.name = copy.name;
      this.#storedProgress = copy.progress;
      this.#isFailing = false;
      log.debug({ job: job.id, task, seconds: copy.progress }, "a checkpoint was uploaded");
    } catch (cause) {
      const error = describeError(cause);
      if (!this.#isFailing && this.#offered !== undefined && !signal.aborted) {
        log.info({ job: job.id, task, error }, "a checkpoint could not be uploaded");
        tell(`conun: the checkpoint is only on this machine for now. ${error.message}`);
      }
      this.#isFailing = true;
    }
    const { factor, leastMs, mostMs } = UPLOAD_PAUSE;
    const pauseMs = (this.#isFailing ? 1 : factor) * (steadyNow() - began);
    this.#dueAt = steadyNow() + Math.min(mostMs, Math.max(leastMs, pauseMs));
  }
}
