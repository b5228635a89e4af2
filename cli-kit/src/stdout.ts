import { type EventEmitter, errorMonitor } from "node:events";
import { fstatSync, writeFileSync } from "node:fs";
import { withHint, writeFailure } from "./errors.ts";

/** The reader has stopped reading, as in `conun job list | head`: the rest of the output is not wanted. */
const isClosedPipe = (error: NodeJS.ErrnoException): boolean => error.code === "EPIPE";

const failed = (cause: unknown): Error =>
  withHint(
    writeFailure("Standard output", cause),
    "The output is incomplete, but the command may have done its work: check before you repeat one that spends money.",
  );

/** Writes to standard output. Throws if the bytes are lost, unless the reader has closed the pipe. */
export function writeStdout(bytes: Uint8Array): Promise<void> {
  return new Promise((resolve, reject) => {
    process.stdout.write(bytes, (error) => (error && !isClosedPipe(error) ? reject(failed(error)) : resolve()));
  });
}

function isFile(descriptor: number): boolean {
  try {
    return fstatSync(descriptor).isFile();
  } catch {
    return false; // Windows cannot describe every kind of handle.
  }
}

let lost: Error | undefined;
let isWatched = false;

/** Records failed writes to standard output for {@link requireCompleteStdout}, instead of crashing or ignoring them. */
export function watchStdout(): void {
  if (isWatched) return;
  isWatched = true;
  const { stdout } = process;
  if (isFile(stdout.fd)) {
    // Node's stream for files ignores a short write, which is how a full disk first shows.
    stdout._write = (chunk: Buffer, _encoding, done) => {
      try {
        writeFileSync(stdout.fd, chunk);
      } catch (error) {
        return done(error as Error);
      }
      done();
    };
  }
  // The monitor still runs when a command replaces the error listeners.
  (stdout as EventEmitter).on(errorMonitor, (error: Error) => {
    if (!isClosedPipe(error)) lost ??= error;
  });
  stdout.on("error", () => undefined);
}

/** Throws if a write to standard output has failed. */
export async function requireCompleteStdout(): Promise<void> {
  // An empty write ends after all earlier ones, and their error events follow in the same turn of the event loop.
  await new Promise((resolve) => process.stdout.write("", () => setImmediate(resolve)));
  if (lost !== undefined) throw failed(lost);
}
