import { randomBytes } from "node:crypto";
import { inputRegion, type TaskInput, toHex } from "@conun/vm";
import { trapName } from "@conun/vm/internal";
import pLimit from "p-limit";
import type { Client } from "../../client/client.ts";
import { signing } from "../../client/write.ts";
import { failure } from "../../errors/failure.ts";
import { hasCode } from "../../errors/has-code.ts";
import { holdFiles } from "../../files/holds.ts";
import { isLost, undelivered } from "../../files/stored-output.ts";
import { exampleOf, LOG_WARNINGS, type LogWarnings } from "../../logs/warnings.ts";
import { LAB_OUTAGE_SECONDS } from "../../outages/limit.ts";
import { isOutage } from "../../outages/retry.ts";
import type { JobId } from "../../protocol/primitives.ts";
import type { MapOptions } from "../../requester/options.ts";
import { searchedInputs } from "../../requester/plan/input-secrets.ts";
import { type TaskInputs, toTask } from "../../requester/plan/inputs.ts";
import { chooseSeed } from "../../requester/plan/job-seed.ts";
import type { LoadedProgram } from "../../requester/plan/program.ts";
import { resolveOptions } from "../../requester/plan/resolve.ts";
import { withDetails } from "../../requester/pools/details.ts";
import { warn } from "../../requester/request/accept.ts";
import type { StreamResult } from "../../requester/streams/types.ts";
import { collectFiles } from "../../requester/submit/input-files.ts";
import { JobSession } from "../../scheduler/job-session.ts";
import { type Obstacle, type Resources, type TaskResult, WITHDRAWN } from "../../scheduler/messages.ts";
import { keptUntil, Payloads } from "../../scheduler/payloads.ts";
import { shortLine } from "../../short-text.ts";
import { steadyNow } from "../../steady-time.ts";
import { httpStorage } from "../../storage/http/http-storage.ts";
import { deriveSeed, type JobSeed } from "../../storage/publish/seeds.ts";
import type { Storage } from "../../storage/storage.ts";
import { SchedulerLink } from "./link.ts";
import { termsOf, type Work } from "./task-terms.ts";

export interface ScheduledJobParts {
  /** From `schedulerOf`. */
  readonly validator: string;
  readonly client: Client;
  readonly program: LoadedProgram;
  /** The signal cancels the job. */
  readonly options: MapOptions;
  /** Gets each task's result once, unless the task was withdrawn. */
  readonly onResult: (result: StreamResult) => Promise<void>;
}

/** A task with a program and limits of its own. Its files must be in storage, and held for the job. */
export interface OwnTask extends Work {
  readonly input: TaskInput;
  /** Gets the reason why the task cannot start. The task is withdrawn, and the job goes on. */
  readonly onRefused: (error: unknown) => void;
}

/** Inputs are read only while the server has stored all but this many of them. */
const MAX_UNACCEPTED = 1_024;
const DELIVERIES_AT_ONCE = 8;
/** How long a cancelled job waits for the server's confirmation. */
const CANCELLING_MS = 5_000;
const MAX_DETAIL = 600;

/** A job of a lab's scheduler, on its user's side: docs/design/scheduler.md. Tasks are numbered as they are added. */
export class ScheduledJob {
  readonly id = toHex(randomBytes(32)) as JobId;
  /** Resolves after the last result. Rejects with what has cancelled the job. */
  readonly done: Promise<void>;
  /** The thread-microseconds that its results have cost so far. */
  micros = 0;
  readonly #parts: ScheduledJobParts;
  readonly #storage: Storage;
  readonly #payloads: Payloads;
  readonly #resources: Resources;
  readonly #seed: JobSeed;
  readonly #cancelled = new AbortController();
  readonly #ended = Promise.withResolvers<void>();
  readonly #delivering = pLimit(DELIVERIES_AT_ONCE);
  readonly #warned = new Set<string>();
  /** The scheduler's indexes have no gaps for refused tasks. Both maps hold the tasks whose results are wanted. */
  readonly #indexes = new Map<number, number>();
  readonly #numbers = new Map<number, number>();
  readonly #own = new Map<number, OwnTask>();
  #session: JobSession | undefined;
  #link: SchedulerLink | undefined;
  /** Resolves when all earlier messages are with the session. */
  #sending: Promise<unknown>;
  #delivered: Promise<unknown> = Promise.resolve();
  #onAccepted = (): void => undefined;
  #count = 0;
  #downSince: number | undefined;

  constructor(parts: ScheduledJobParts) {
    const { validator, options } = parts;
    this.#parts = parts;
    this.#storage = httpStorage({ url: `${validator}/storage` });
    this.#payloads = new Payloads(this.#storage);
    this.#seed = chooseSeed(undefined, options);
    this.#resources = termsOf(parts).resources;
    this.#sending = this.#orCancel(this.#open());
    this.done = this.#run();
    this.done.catch(() => undefined);
  }

  /** Adds this many tasks, which may have files. They are read as the server stores them. */
  addAll(given: TaskInputs, count: number): void {
    const { client, program, options } = this.#parts;
    const { signal } = this.#cancelled;
    let number = this.#count;
    this.#count += count;
    this.#inTurn(async (session) => {
      const { inputs, files, upload } = await collectFiles(program, searchedInputs(given, options), false);
      await upload(this.#storage, signal);
      await holdFiles(client, this.#storage, { jobId: this.id, until: keptUntil() }, files(), signal);
      for await (const input of inputs) {
        const task = toTask(input, program.name);
        const index = await this.#submit(session, number++, typeof task === "function" ? await task() : task);
        while (index - session.accepted > MAX_UNACCEPTED && !signal.aborted) {
          await new Promise<void>((resolve) => {
            this.#onAccepted = resolve;
          });
        }
      }
    });
  }

  add(input: TaskInput): void {
    const number = this.skip();
    this.#inTurn((session) => this.#submit(session, number, input));
  }

  /** Its program must have been published. @returns Its number. */
  addOwn(task: OwnTask): number {
    const number = this.skip();
    this.#own.set(number, task);
    this.#inTurn((session) =>
      this.#submit(session, number, task.input).catch((error: unknown) => this.#refuse(number, error)),
    );
    return number;
  }

  /** Takes the next number without adding a task. */
  skip(): number {
    return this.#count++;
  }

  withdraw(number: number): void {
    this.#inTurn((session) => {
      const index = this.#indexes.get(number);
      this.#own.delete(number);
      if (index === undefined) return;
      this.#take(index);
      session.withdraw(index);
    });
  }

  /** No further task comes. */
  end(): void {
    this.#inTurn((session) => session.end());
  }

  #describe(work: Work): Promise<Uint8Array> {
    const { outputBytes, storesFiles } = termsOf(work);
    const head = { type: "job", requester: signing(this.#parts.client).address, outputBytes, storesFiles } as const;
    return this.#payloads.encode(head, work.program.bytes, this.#cancelled.signal);
  }

  async #open(): Promise<void> {
    const { validator, program, options } = this.#parts;
    const { signal } = this.#cancelled;
    await program.publish?.(this.#storage, { ...options, signal });
    const description = await this.#describe(this.#parts);
    signal.throwIfAborted();
    this.#session = new JobSession({
      name: this.id,
      description,
      onAccepted: () => this.#onAccepted(),
      onResult: (result, output) => this.#receive(result, output),
      onBlocked: (obstacle, detail, index) => void this.#orCancel(this.#unblock(obstacle, detail, index)),
      onEnd: (outcome) => {
        if ("refusal" in outcome) this.#cancel(failure("QUOTA_EXCEEDED", shortLine(outcome.refusal, MAX_DETAIL)));
        else if (outcome.isCancelled) this.#cancel(failure("INVITATION_REFUSED", "The server has cancelled the job."));
        this.#ended.resolve();
      },
    });
    const onOpen = (): void => {
      this.#downSince = undefined;
    };
    this.#link = new SchedulerLink(validator, this.#session, { onOpen, onError: (error) => this.#noteError(error) });
  }

  async #run(): Promise<void> {
    const { signal } = this.#parts.options;
    const onAbort = (): void => this.#cancel(signal?.reason);
    signal?.addEventListener("abort", onAbort);
    if (signal?.aborted) onAbort();
    await this.#ended.promise;
    await Promise.all([this.#link?.[Symbol.asyncDispose](), this.#delivered]);
    signal?.removeEventListener("abort", onAbort);
    this.#cancelled.signal.throwIfAborted();
  }

  #cancel(reason: unknown): void {
    if (this.#cancelled.signal.aborted) return;
    this.#cancelled.abort(reason);
    this.#onAccepted();
    this.#session?.cancel();
    if (this.#session === undefined) this.#ended.resolve();
    else setTimeout(this.#ended.resolve, CANCELLING_MS).unref();
  }

  #orCancel(work: Promise<unknown>): Promise<unknown> {
    return work.catch((error: unknown) => this.#cancel(error));
  }

  #inTurn(send: (session: JobSession) => unknown): void {
    const next = (): unknown => this.#cancelled.signal.aborted || send(this.#session as JobSession);
    this.#sending = this.#orCancel(this.#sending.then(next));
  }

  async #submit(session: JobSession, number: number, input: TaskInput): Promise<number> {
    const region = inputRegion({ ...input, seed: input.seed ?? deriveSeed(input, number, this.#seed) });
    const own = this.#own.get(number);
    const description = own && (await this.#describe(own));
    const head = { type: "input", descriptionBytes: description?.length } as const;
    const bytes = description === undefined ? region : Buffer.concat([description, region]);
    const payload = await this.#payloads.encode(head, bytes, this.#cancelled.signal);
    const index = session.submit(payload, this.#resourcesOf(number));
    this.#indexes.set(number, index);
    this.#numbers.set(index, number);
    return index;
  }

  #resourcesOf(number: number): Resources {
    const own = this.#own.get(number);
    return own === undefined ? this.#resources : termsOf(own).resources;
  }

  #refuse(number: number, error: unknown): void {
    this.#own.get(number)?.onRefused(error);
    this.withdraw(number);
  }

  /** @returns The number of a task whose result was wanted until now. */
  #take(index: number): number | undefined {
    const number = this.#numbers.get(index);
    this.#numbers.delete(index);
    if (number !== undefined) this.#indexes.delete(number);
    return number;
  }

  #receive(result: TaskResult, encoded: Uint8Array): void {
    this.micros += result.micros;
    const number = this.#take(result.index);
    if (number === undefined || result.code === WITHDRAWN || this.#cancelled.signal.aborted) return;
    const deliver = async (): Promise<void> => this.#parts.onResult(await this.#resultOf(number, result, encoded));
    const delivery = this.#orCancel(this.#delivering(deliver));
    this.#delivered = this.#delivered.then(() => delivery);
  }

  async #resultOf(index: number, { code, micros }: TaskResult, encoded: Uint8Array): Promise<StreamResult> {
    const { validator, program } = this.#parts;
    const steps = BigInt(Math.round(micros / this.#resourcesOf(index).threads));
    this.#own.delete(index);
    const resultWith = (kind: StreamResult["kind"], output: Uint8Array): StreamResult => {
      const trap = kind === "trapped" ? trapName(code) : undefined;
      return {
        index,
        kind,
        code,
        trap,
        output,
        steps,
        check: "unchecked",
        text: () => new TextDecoder().decode(output),
      };
    };
    try {
      const { head, bytes } = await this.#payloads.decode("result", encoded, this.#cancelled.signal);
      const source = { storage: this.#storage, providers: [`${validator}/storage`] };
      const result = withDetails(resultWith(head.kind, bytes), program.traits, source);
      if (result.kind === "halted" && result.code === 0) this.#warnOf(index, head.warnings);
      return result;
    } catch (error) {
      if (!isLost(error)) throw error;
      return undelivered(resultWith("trapped", new Uint8Array(0)));
    }
  }

  #warnOf(number: number, warnings: LogWarnings = {}): void {
    for (const [kind, line] of Object.entries(warnings)) {
      if (!Object.hasOwn(LOG_WARNINGS, kind) || this.#warned.has(kind)) continue;
      this.#warned.add(kind);
      warn(
        this.#parts.options,
        `task ${number} succeeded, but logged ${LOG_WARNINGS[kind]?.what}: "${exampleOf(line)}"`,
      );
    }
  }

  /** Tasks start in order, so one with its own program fails instead of holding up the others. */
  async #unblock(obstacle: Obstacle | null, detail: string | undefined, index = -1): Promise<void> {
    const number = this.#numbers.get(index) ?? -1;
    const own = this.#own.get(number);
    if (own === undefined) {
      if (this.#numbers.has(index)) await this.#explain(this.#parts, obstacle, detail);
    } else if (obstacle === "machine" && detail !== undefined) {
      this.#refuse(number, failure("POOL_UNFIT", `No machine accepts the task (${shortLine(detail, MAX_DETAIL)}).`));
    } else await this.#explain(own, obstacle, detail).catch((error: unknown) => this.#refuse(number, error));
  }

  /** @throws If waiting cannot help. */
  async #explain(work: Work, obstacle: Obstacle | null, detail: string | undefined): Promise<void> {
    const { client } = this.#parts;
    const { program, options } = work;
    if (obstacle === "quota") {
      const { threads, seconds } = termsOf(work).resources;
      const hours = Number(((threads * seconds) / 3_600).toPrecision(2));
      throw failure(
        "QUOTA_EXCEEDED",
        `A task may use ${hours} thread-hours, which is more than is left of your quota.`,
        {
          hint: "Lower its time limit with --seconds, or ask the lab's administrator for a larger quota.",
        },
      );
    }
    if (obstacle !== "machine") return;
    await resolveOptions(client, program.traits, options).catch((error: unknown) => {
      if (hasCode(error, "POOL_UNFIT")) throw error;
    });
    const why = detail === undefined ? "" : ` (${shortLine(detail, MAX_DETAIL)})`;
    warn(options, `the job waits, because no machine can run its next task now${why}`);
  }

  #noteError(error: Error): void {
    this.#downSince ??= steadyNow();
    if (!isOutage(error) || steadyNow() - this.#downSince > 1000 * LAB_OUTAGE_SECONDS) this.#cancel(error);
  }
}
