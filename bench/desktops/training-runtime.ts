// Stands in for Podman on the virtual clock. Its tasks wait, and their checkpoints are copied and restored by the real code.
import { createHash } from "node:crypto";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { type CopyEntry, entryOf } from "../../sdk/src/node/containers/checkpoints/copy-file.ts";
import { listFolder } from "../../sdk/src/node/containers/checkpoints/listing.ts";
import { LONGEST_WAIT_SECONDS } from "../../sdk/src/node/containers/checkpoints/save-rhythm.ts";
import { TaskCheckpoint } from "../../sdk/src/node/containers/checkpoints/task-checkpoint.ts";
import { checkpointName, createDirectory, hasCheckpoint } from "../../sdk/src/node/containers/directory.ts";
import { OutputSpool } from "../../sdk/src/node/containers/output-spool.ts";
import {
  CONTAINER_STEPS_PER_SECOND,
  containerProgramId,
  containerTraits,
  decodeContainerProgram,
} from "../../sdk/src/runtimes/container-program.ts";
import type { Executable, Executed, Execution } from "../../sdk/src/runtimes/runtime.ts";
import { WEEK } from "./schedule.ts";

/** A training saves after each epoch. */
export const EPOCH_SECONDS = 600;
/** For starting its container, importing its packages and loading its state. */
const START_SECONDS = 30;
const TICK_MS = 1000;
const DISK_BYTES = 2 ** 40;

export interface Tally {
  starts: number;
  computedSeconds: number;
  /** The tasks that have ended. */
  readonly finished: Set<string>;
}

/** What a worker uses of `ContainerRuntime`. */
export class TrainingRuntime {
  readonly gpus: readonly never[] = [];
  readonly cpuSeconds = 0;
  readonly maxInputBytes: number = DISK_BYTES;
  readonly canShareThreads = true;
  readonly #directory: string;
  readonly #tally: Tally;
  #isPaused = false;

  private constructor(directory: string, tally: Tally) {
    this.#directory = directory;
    this.#tally = tally;
  }

  static async open(directory: string, tally: Tally): Promise<TrainingRuntime> {
    return new TrainingRuntime(await createDirectory(directory), tally);
  }

  availableBytes = (): number => DISK_BYTES;
  selfTest = async (): Promise<object> => ({ ok: true, detail: "Containers are simulated." });
  askToSave = async (): Promise<void> => undefined;
  close = async (): Promise<void> => undefined;
  hasCheckpoint = (key: string): boolean => hasCheckpoint(this.#directory, key);

  async pause(): Promise<void> {
    this.#isPaused = true;
  }

  async resume(): Promise<void> {
    this.#isPaused = false;
  }

  async load(bytes: Uint8Array): Promise<Executable> {
    const [id, traits] = [containerProgramId(bytes), containerTraits(decodeContainerProgram(bytes))];
    return { id, traits, run: (task) => this.#train(id, task), [Symbol.dispose]: () => undefined };
  }

  async #train(id: string, { key = "", region, signal, checkpoints: store }: Execution): Promise<Executed> {
    const name = createHash("sha256").update(region).digest("hex");
    const folder = join(this.#directory, "checkpoints", checkpointName(key, id));
    const roots = { "/checkpoint": folder, "/out": join(this.#directory, "work") };
    const stdout = new OutputSpool(join(this.#directory, "work", name), { outputBytes: 2 ** 20 });
    const checkpoint = new TaskCheckpoint({
      ...{ folder, key, store, signal },
      ...{ name: () => name, secret: undefined, diskBytes: DISK_BYTES },
    });
    mkdirSync(folder, { recursive: true });
    await checkpoint.find();
    await checkpoint.restore(roots, stdout);
    const resumes = stdout.bytes > 0;
    const state = join(folder, "epoch");
    const firstEpoch = resumes ? Number(readFileSync(state, "utf8")) : 0;
    this.#tally.starts++;
    await this.#run(START_SECONDS, signal);
    let [seconds, ahead] = [checkpoint.earlierSeconds + START_SECONDS, 0];
    for (let epoch = firstEpoch + 1; epoch * EPOCH_SECONDS <= WEEK.taskSeconds; epoch++) {
      await this.#compute(EPOCH_SECONDS - ahead, signal);
      seconds += EPOCH_SECONDS;
      stdout.write(Buffer.from(`${epoch}\n`));
      if (epoch * EPOCH_SECONDS === WEEK.taskSeconds) break;
      writeFileSync(state, `${epoch}`);
      // The worker takes the copy once it is sure that the save has ended.
      ahead = LONGEST_WAIT_SECONDS;
      await this.#compute(ahead, signal);
      const listed = [...(await listFolder(folder))].map((one) => entryOf(roots, "/checkpoint", ...one));
      const entries = (await Promise.all(listed)) as CopyEntry[];
      await checkpoint.draft({ seconds, entries, stdoutBytes: stdout.bytes, warnings: [] }, roots, stdout);
      await checkpoint.keepDraft();
    }
    await checkpoint.remove(false);
    this.#tally.finished.add(name);
    const steps = BigInt(Math.round(seconds * CONTAINER_STEPS_PER_SECOND));
    return { kind: "halted", code: 0, output: stdout.start, log: new Uint8Array(), steps, seconds };
  }

  #compute(seconds: number, signal: AbortSignal | undefined): Promise<void> {
    return this.#run(seconds, signal, (part) => {
      this.#tally.computedSeconds += part;
    });
  }

  async #run(seconds: number, signal: AbortSignal | undefined, onPart?: (seconds: number) => void): Promise<void> {
    for (let left = seconds; left > 0;) {
      const began = Date.now();
      await sleep(TICK_MS, undefined, { signal });
      const part = this.#isPaused ? 0 : Math.min(left, (Date.now() - began) / 1000);
      onPart?.(part);
      left -= part;
    }
  }
}
