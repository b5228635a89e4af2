import { closeSync, fstatSync, openSync, type Stats, unlinkSync } from "node:fs";
import { Socket } from "node:net";
import { join } from "node:path";
import { WarningScanner } from "../../logs/warnings.ts";
import { writeStdin } from "./input-folder.ts";
import { LogFile, type LogSink } from "./log-file.ts";
import type { OutputLimits } from "./output-spool.ts";
import { OutputSpool } from "./output-spool.ts";
import { type Pipe, readWaiting, takePipes } from "./pipes.ts";

const MAX_LOG_BYTES = 65_536;
/** The most that an unprivileged process can make a pipe hold. */
const MAX_PIPE_BYTES = 2 ** 20;
const scratch = Buffer.allocUnsafe(MAX_PIPE_BYTES);

/**
 * A container's standard streams. Input is a deleted file and the outputs are real pipes, because a program cannot
 * open /dev/stdin or /dev/stdout if they are sockets, as Node's pipes are.
 */
export class Streams {
  /** That of the running task. */
  stdout: OutputSpool;
  /** The end of standard error. */
  log: Buffer = Buffer.alloc(0);
  /** Searches the whole log of the running task for a line that fails it. */
  failures: WarningScanner = new WarningScanner("failures");
  /** Gets the standard error of the running task. */
  onLog: LogSink | undefined;
  readonly input: Stats;
  /** The container's ends, until {@link handOver}. */
  readonly descriptors: readonly [number, number, number];
  readonly #logFile: LogFile;
  readonly #readers: Socket[] = [];
  readonly #closed: Promise<unknown>[] = [];
  readonly #drains: (() => void)[] = [];
  readonly #spoolPath: string;
  #error: Error | undefined;

  private constructor(folder: string, limits: OutputLimits, { output, errors }: Record<"output" | "errors", Pipe>) {
    this.#spoolPath = join(folder, "spool");
    this.stdout = new OutputSpool(this.#spoolPath, limits);
    this.#logFile = new LogFile(join(folder, "tmp"), (bytes, skipped) => this.#addToLog(bytes, skipped));
    const stdin = openSync(join(folder, "stdin"), "r");
    const stdout = this.#pipe(output, (chunk) => {
      try {
        this.stdout.write(chunk);
      } catch (error) {
        this.#error = error as Error;
      }
    });
    const stderr = this.#pipe(errors, (chunk) => {
      this.#logFile.read({ ifComplete: true });
      this.#addToLog(chunk);
    });
    this.input = fstatSync(stdin);
    this.descriptors = [stdin, stdout, stderr];
  }

  static async create(folder: string, stdin: Uint8Array | string, limits: OutputLimits): Promise<Streams> {
    await writeStdin(join(folder, "stdin"), stdin);
    const streams = new Streams(folder, limits, await takePipes(folder, "output", "errors"));
    unlinkSync(join(folder, "stdin"));
    return streams;
  }

  #addToLog(bytes: Uint8Array, skipped?: number): void {
    this.log = Buffer.concat([this.log, bytes]).subarray(-MAX_LOG_BYTES);
    this.failures.write(bytes);
    this.onLog?.(bytes, skipped);
  }

  /** Passes on the standard error that has been written so far. */
  pollLog(): void {
    const [, drainStderr] = this.#drains;
    drainStderr?.();
    this.#logFile.read();
  }

  /** Brings all that has been printed into `stdout`, and returns its length. */
  settleOutput(): number {
    const [drainStdout] = this.#drains;
    drainStdout?.();
    return this.stdout.bytes;
  }

  #pipe({ reader: fd, writer }: Pipe, onData: (chunk: Buffer) => void): number {
    const deliver = (length: number): boolean => {
      if (length > 0) onData(Buffer.from(scratch.subarray(0, length)));
      return true;
    };
    const reader = new Socket({ fd, writable: false, onread: { buffer: scratch, callback: deliver } });
    reader.on("error", (error) => {
      this.#error = error;
    });
    this.#readers.push(reader);
    this.#drains.push(() => {
      try {
        if (!reader.destroyed) deliver(readWaiting(fd, scratch));
      } catch (error) {
        this.#error = error as Error;
      }
    });
    this.#closed.push(new Promise((resolve) => reader.once("close", resolve)));
    return writer;
  }

  /** Closes this process's copies of the container's ends. */
  handOver(): void {
    for (const descriptor of this.descriptors) closeSync(descriptor);
  }

  /** Standard output, once every writer has closed both outputs. */
  async finish(): Promise<OutputSpool> {
    await Promise.all(this.#closed);
    return this.drain();
  }

  /** Ends standard output with all that has been written so far. */
  drain(): OutputSpool {
    for (const drain of this.#drains) drain();
    this.#logFile.read();
    if (this.#error !== undefined) throw this.#error;
    this.stdout.close();
    return this.stdout;
  }

  /** Begins another task, and discards what has been written so far. */
  restart(limits: OutputLimits, onLog: LogSink | undefined): void {
    for (const drain of this.#drains) drain();
    this.#logFile.clear();
    this.#reset(limits);
    this.onLog = onLog;
  }

  /** Discards the outputs of the task that has ended. */
  forgetTask(): void {
    this.onLog = undefined;
    if (this.log.length > 0) this.#logFile.clear();
    this.#reset({ outputBytes: 0 });
  }

  #reset(limits: OutputLimits): void {
    this.stdout.remove();
    this.stdout = new OutputSpool(this.#spoolPath, limits);
    if (this.log.length === 0) return;
    this.log = Buffer.alloc(0);
    this.failures = new WarningScanner("failures");
  }

  destroy(): void {
    for (const reader of this.#readers) reader.destroy();
    this.stdout.close();
  }
}
