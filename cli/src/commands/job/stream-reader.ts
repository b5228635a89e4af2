/** The standard input of a command with `--stream`. */
import { stopWaitingOn } from "@conun/sdk/internal";
import { cliError } from "../../errors.ts";
import { mayStay } from "../../resident.ts";

const MAX_LINE_LENGTH = 2 ** 22;

export interface Reader extends Disposable {
  readonly gone: AbortSignal;
  /** Resolves when the reader writes `y`, which at any other time cancels like every byte. */
  approval(signal: AbortSignal): Promise<void>;
  /** From now on, only an empty line cancels. A line that is too long is passed on cut off. */
  readLines(onLine: (line: string) => void): void;
}

/** Hears when the reader wants no more, or has died. A broken pipe does not end this command, which has a job to cancel. */
export function watchReader(): Reader {
  const gone = new AbortController();
  stopWaitingOn(gone.signal);
  const leave = (): void => gone.abort(cliError("INTERRUPTED", "Cancelled through standard input; nothing was spent."));
  let approve: (() => void) | undefined;
  let take = (text: string): void => {
    (text === "y" && approve !== undefined ? approve : leave)();
    approve = undefined;
  };
  const hear = (data: Buffer): void => take(data.toString());
  const readLines: Reader["readLines"] = (onLine) => {
    let rest = "";
    take = (text) => {
      const lines = (rest + text).split("\n");
      rest = rest.length < MAX_LINE_LENGTH ? (lines.pop() ?? "") : "";
      for (const line of lines) (line === "" ? leave : onLine)(line);
    };
  };
  const approval = (signal: AbortSignal): Promise<void> =>
    new Promise((resolve, reject) => {
      signal.throwIfAborted();
      signal.addEventListener("abort", () => reject(signal.reason), { once: true });
      approve = resolve;
    });
  process.stdin.on("data", hear).on("end", leave).on("error", leave).resume();
  if (process.stdin.readableEnded) leave();
  for (const stream of [process.stdout, process.stderr]) stream.removeAllListeners("error").on("error", leave);
  const release = (): void => {
    if (mayStay() && !gone.signal.aborted)
      process.stdin.off("data", hear).off("end", leave).off("error", leave).pause();
    else process.stdin.destroy();
  };
  return { gone: gone.signal, approval, readLines, [Symbol.dispose]: release };
}
