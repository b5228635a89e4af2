import { spawn } from "node:child_process";

/** Bytes of standard output, and of result files, that a native run may produce. */
export const MAX_OUTPUT_BYTES = 2 ** 24;
const MAX_STDERR_CHARACTERS = 2 ** 16;

export interface ProcessOptions {
  readonly cwd: string;
  readonly stdin?: Uint8Array | undefined;
  readonly seconds: number;
  readonly signal?: AbortSignal | undefined;
}

export interface ProcessResult {
  /** "crash" if a signal ended the process. */
  readonly exit: number | "crash";
  readonly stdout: Uint8Array;
  /** The end of it. */
  readonly stderr: string;
  /** The limit at which the process was stopped, if any. */
  readonly exceeded?: "time" | "output" | undefined;
}

/** The sandbox uses UTC and UTF-8. CONUN's own variables may hold keys, which a program has no use for. */
function environment(): NodeJS.ProcessEnv {
  const inherited = Object.entries(process.env).filter(([name]) => !/^(CONUN_|FORCE_COLOR$)/.test(name));
  return { ...Object.fromEntries(inherited), TZ: "UTC", PYTHONUTF8: "1", MPLBACKEND: "agg" };
}

/**
 * Runs a command outside the sandbox, with limits on time and output. Its child processes end with it.
 *
 * @throws The system's error if it cannot be started, and the signal's reason.
 */
export async function runProcess(
  [file = "", ...args]: readonly string[],
  { cwd, stdin, seconds, signal }: ProcessOptions,
): Promise<ProcessResult> {
  signal?.throwIfAborted();
  const hasGroups = process.platform !== "win32";
  const child = spawn(file, args, { cwd, env: environment(), detached: hasGroups });
  const kill = (): void => {
    try {
      if (child.pid !== undefined) process.kill(hasGroups ? -child.pid : child.pid, "SIGKILL");
    } catch {
      // It has already ended.
    }
  };
  let exceeded: ProcessResult["exceeded"];
  const stop = (limit?: ProcessResult["exceeded"]): void => {
    exceeded ??= limit;
    kill();
    // A process that left the group may still hold the pipes.
    child.stdout.destroy();
    child.stderr.destroy();
  };
  const chunks: Buffer[] = [];
  let [bytes, stderr] = [0, ""];
  child.stdout.on("data", (chunk: Buffer) => {
    bytes += chunk.length;
    if (bytes > MAX_OUTPUT_BYTES) stop("output");
    else chunks.push(chunk);
  });
  child.stderr.setEncoding("utf8").on("data", (text: string) => {
    stderr = (stderr + text).slice(-MAX_STDERR_CHARACTERS);
  });
  // A program need not read its input.
  child.stdin.on("error", () => {}).end(stdin);
  const timer = setTimeout(stop, seconds * 1000, "time");
  const abort = (): void => stop();
  signal?.addEventListener("abort", abort);
  try {
    const code = await new Promise<number | null>((resolve, reject) => {
      child.on("error", reject).on("exit", kill).on("close", resolve);
    });
    signal?.throwIfAborted();
    return { exit: code ?? "crash", stdout: Buffer.concat(chunks), stderr, exceeded };
  } finally {
    clearTimeout(timer);
    signal?.removeEventListener("abort", abort);
  }
}
