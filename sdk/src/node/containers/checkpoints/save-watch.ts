// Decides when a running task's files and output are consistent: docs/design/container-checkpoints.md, "When a copy is made".
import { existsSync } from "node:fs";
import { constants } from "node:os";
import { join } from "node:path";
import { isEmpty } from "../folders.ts";
import type { Streams } from "../streams.ts";
import type { WorkingFolder } from "../working-folder.ts";
import { type CopyEntry, entryOf, type Roots } from "./copy-file.ts";
import { listFolder, stampOfListing } from "./listing.ts";
import { OutMark } from "./out-mark.ts";
import { bufferingPythons, FLUSH_SIGNAL, filesBeingWritten, signalHandlers } from "./processes.ts";
import { LONGEST_WAIT_SECONDS, SaveRhythm } from "./save-rhythm.ts";
import type { TaskCheckpoint } from "./task-checkpoint.ts";

/** A program creates this file in /tmp to get a signal before a planned move. */
const NOTIFY_FILE = ".conun-notify";
/** The running time without a change after which a save may have ended. */
const QUIET_SECONDS = 0.04;
/** A copy follows the previous one after this many seconds, and this multiple of the time that that one took. */
const SPACING = { seconds: 2, factor: 50 } as const;
/** A program that exits so soon after the signal to save may have stopped in the middle of its work. */
const LEAVING_SECONDS = 60;
/** The exit code for "saved, start me again", as in HTCondor. */
const SAVED_CODE = 85;
/** If saves have had no copy for so many seconds, the folders are copied as they are. */
const OVERDUE_SECONDS = 600;

export interface SavingTask {
  readonly mounts: Roots & { readonly "/tmp": string };
  readonly out: WorkingFolder;
  readonly streams: Streams;
  /** Its running time. */
  seconds(): number;
  pids(): readonly string[];
  /** Does work while the task's processes are frozen. @returns Undefined if the task has ended meanwhile. */
  frozen<T>(work: () => Promise<T>): Promise<T | undefined>;
}

interface Mark {
  readonly seconds: number;
  readonly stdoutBytes: number;
  readonly out: OutMark;
}

/** The latest change of /checkpoint, until it has a copy. */
interface Save {
  mark?: Mark | undefined;
}

/** Follows the saves of one run of a task, and has them copied. */
export class SaveWatch {
  readonly #task: SavingTask;
  readonly #checkpoint: TaskCheckpoint;
  readonly #rhythm: SaveRhythm;
  #stamp = "";
  #save: Save | undefined;
  /** In running time. */
  #nextCopyAt = 0;
  #overdueAt: number | undefined;
  #nextPollAt = 0;
  /** Since the previous copy. */
  #frozenSeconds = 0;
  #polling: Promise<void> | undefined;
  #isClosed = false;
  /** From the signal to save until the next copy. */
  #request: PromiseWithResolvers<void> | undefined;
  #askedAt: number | undefined;

  constructor(task: SavingTask, checkpoint: TaskCheckpoint) {
    this.#task = task;
    this.#checkpoint = checkpoint;
    this.#rhythm = new SaveRhythm(task.seconds());
  }

  /** What /checkpoint has now is no new save. */
  async skipPresent(): Promise<void> {
    this.#stamp = await this.#readStamp().catch(() => "");
  }

  /** Call it often while the task runs. */
  poll(): void {
    if (this.#polling !== undefined || this.#isClosed || performance.now() < this.#nextPollAt) return;
    if (this.#stamp === "" && isEmpty(this.#task.mounts["/checkpoint"])) {
      this.#rhythm.noteNoChange(this.#task.seconds());
      return;
    }
    this.#polling = this.#advance()
      .catch((error: Error) => this.#giveUp(error))
      .finally(() => {
        this.#polling = undefined;
      });
  }

  /** Sends the signal to a program that has asked for it. Resolves once its next save has a copy, or the run is over. */
  async askToSave(): Promise<void> {
    const { mounts, pids } = this.#task;
    const wantsSignal = !this.#isClosed && existsSync(join(mounts["/tmp"], NOTIFY_FILE));
    if (this.#request === undefined && wantsSignal && signalHandlers(pids(), constants.signals.SIGUSR1)) {
      this.#request = Promise.withResolvers();
      this.#askedAt = this.#task.seconds();
      this.#save = undefined;
    }
    await this.#request?.promise;
  }

  /** @param code Set if the program has exited. @returns Whether it has done so because of the signal, and has no result yet. */
  async close(code?: number): Promise<boolean> {
    this.#isClosed = true;
    await this.#polling;
    this.#noteOutput();
    const hasLeft = code !== undefined && this.#isLeaving(code);
    if (hasLeft && (code === 0 || code === SAVED_CODE)) {
      await this.#copyLastSave().catch((error: Error) => this.#giveUp(error));
    }
    this.#request?.resolve();
    return hasLeft;
  }

  #isLeaving(code: number): boolean {
    if (this.#askedAt === undefined) return false;
    return code === SAVED_CODE || this.#request !== undefined || this.#task.seconds() < this.#askedAt + LEAVING_SECONDS;
  }

  async #advance(): Promise<void> {
    const { seconds } = this.#task;
    this.#noteOutput();
    if (seconds() >= (this.#overdueAt ?? Infinity)) return this.#copyOverdue();
    if (await this.#noteChange()) {
      await this.#askToFlush();
      return;
    }
    const save = this.#save;
    const quiet = this.#rhythm.quietSeconds(seconds());
    if (save === undefined || quiet < QUIET_SECONDS) return;
    if (save.mark === undefined) {
      if (quiet < LONGEST_WAIT_SECONDS && (await this.#askToFlush())) return;
      await this.#whileFrozen(() => this.#mark(save));
    } else if (this.#rhythm.hasEnded(seconds()) && (this.#request !== undefined || seconds() >= this.#nextCopyAt)) {
      const { mark } = save;
      if (await this.#whileFrozen(() => this.#copy(mark))) await this.#keep();
    }
  }

  #noteOutput(): void {
    const { mounts, out, streams } = this.#task;
    if (this.#checkpoint.isOutputAccounted || isEmpty(mounts["/checkpoint"])) return;
    if (streams.stdout.bytes > 0 || !out.isUntouched()) this.#checkpoint.noteUncopiedOutput();
  }

  /** A program that never rests, or keeps a file open, gets what a crash at this moment would leave. */
  async #copyOverdue(): Promise<void> {
    const { frozen, out, seconds, streams } = this.#task;
    const began = performance.now();
    this.#overdueAt = seconds() + OVERDUE_SECONDS;
    const isCopied = await frozen(async () => {
      const written = new Set<number>();
      await this.#noteChange();
      const mark = { seconds: seconds(), stdoutBytes: streams.settleOutput(), out: await OutMark.take(out, written) };
      return this.#copy(mark, written);
    });
    this.#frozenSeconds += (performance.now() - began) / 1000;
    if (isCopied) await this.#keep();
  }

  /** @returns Whether any process has not flushed yet. */
  async #askToFlush(): Promise<boolean> {
    return signalHandlers(await bufferingPythons(this.#task.pids()), FLUSH_SIGNAL);
  }

  async #noteChange(): Promise<boolean> {
    const { seconds } = this.#task;
    const stamp = await this.#readStamp();
    if (stamp === this.#stamp) {
      this.#rhythm.noteNoChange(seconds());
      return false;
    }
    this.#stamp = stamp;
    this.#save = {};
    this.#rhythm.noteChange(seconds());
    this.#overdueAt ??= Math.max(seconds(), this.#nextCopyAt) + OVERDUE_SECONDS;
    return true;
  }

  async #readStamp(): Promise<string> {
    const listing = await listFolder(this.#task.mounts["/checkpoint"]);
    // A millisecond for each entry keeps the cost of watching a large folder at a few percent of a core.
    this.#nextPollAt = performance.now() + listing.size;
    return stampOfListing(listing);
  }

  async #whileFrozen<T>(work: () => Promise<T>): Promise<T | undefined> {
    const began = performance.now();
    const done = await this.#task.frozen(async () => ((await this.#noteChange()) ? undefined : work()));
    const ms = performance.now() - began;
    this.#frozenSeconds += ms / 1000;
    this.#nextPollAt = Math.max(this.#nextPollAt, performance.now() + Math.min(10 * ms, 1000));
    return done;
  }

  async #mark(save: Save): Promise<void> {
    const { mounts, out, pids, seconds, streams } = this.#task;
    const written = await filesBeingWritten(pids());
    const isOpen = [...(await listFolder(mounts["/checkpoint"])).values()].some(({ ino }) => written.has(ino));
    if (!isOpen) {
      save.mark = { seconds: seconds(), stdoutBytes: streams.settleOutput(), out: await OutMark.take(out, written) };
      return;
    }
    if (this.#rhythm.quietSeconds(seconds()) >= LONGEST_WAIT_SECONDS) this.#finishSave();
  }

  /** @param written The inodes of the files to treat as being written. @returns False if /out is not ready. */
  async #copy(mark: Mark, written?: ReadonlySet<number>): Promise<boolean> {
    const { mounts, pids, streams } = this.#task;
    streams.pollLog();
    // A run that resumed from this state would not know that it has to fail.
    if (streams.failures.failure !== undefined) throw new Error("the task has logged an error that fails it");
    const out = await mark.out.state(mounts, written ?? (await filesBeingWritten(pids())));
    if (out === undefined) return false;
    const saved: (CopyEntry | undefined)[] = [];
    for (const [name, stats] of await listFolder(mounts["/checkpoint"])) {
      saved.push(await entryOf(mounts, "/checkpoint", name, stats));
    }
    const entries = [...saved.filter((entry) => entry !== undefined), ...out.entries];
    const warnings = out.logs.map((name) => `${quoted("/out", name)} was open, and lacks what was not flushed`);
    const { seconds, stdoutBytes } = mark;
    await this.#checkpoint.draft({ seconds, stdoutBytes, entries, warnings }, mounts, streams.stdout);
    return true;
  }

  async #keep(): Promise<void> {
    await this.#checkpoint.keepDraft();
    this.#finishSave();
    this.#overdueAt = undefined;
    this.#request?.resolve();
    this.#request = undefined;
  }

  #finishSave(): void {
    this.#nextCopyAt = this.#task.seconds() + Math.max(SPACING.seconds, SPACING.factor * this.#frozenSeconds);
    this.#frozenSeconds = 0;
    this.#save = undefined;
  }

  async #copyLastSave(): Promise<void> {
    await this.#noteChange();
    const save = this.#save;
    if (save === undefined) return;
    if (save.mark === undefined) await this.#mark(save);
    if (save.mark !== undefined && (await this.#copy(save.mark))) await this.#keep();
  }

  #giveUp({ message }: Error): void {
    this.#finishSave();
    this.#nextPollAt = performance.now() + 1000;
    this.#checkpoint.warn(`/checkpoint has no current copy, because ${message}`);
  }
}

const quoted = (root: string, name: string): string =>
  JSON.stringify(`${root}/${Buffer.from(name, "latin1").toString().slice(0, 200)}`);
