import { CONTAINER_STEPS_PER_SECOND } from "../../runtimes/container-program.ts";
import {
  CONTAINER_LIMITS,
  type ContainerLimit,
  exceededLimit,
  LOG_TRAILER_BYTES,
  withLog,
} from "../../runtimes/container-result.ts";
import type { Executed, Execution } from "../../runtimes/runtime.ts";
import type { Finished } from "./container.ts";
import type { Ending } from "./ending.ts";
import { appendFolder, type OutFolder } from "./out-archive.ts";
import type { ContainerLimits } from "./run-arguments.ts";

/** So much of a failed task's log is returned even if its output must be cut for it. */
const RESERVED_LOG_BYTES = 4096;

type Completed = Finished & { readonly ending: Exclude<Ending, { kind: "interrupted" }> };

/** The result of a task that has ended, with its files, and with its log if it failed. */
export async function taskResult(run: Completed, limits: ContainerLimits, task: Execution): Promise<Executed> {
  const maxSteps = task.limits.steps;
  const { ending, stdout, seconds, out } = run;
  const isAtLimit = ending.kind === "exceeded" && ending.limit === "memory";
  const peakMemoryBytes = isAtLimit ? limits.memoryBytes : run.peakMemoryBytes;
  let files: OutFolder | undefined;
  if (ending.kind === "exited")
    files = out === undefined ? { output: stdout } : await appendFolder(stdout, out, limits.outputBytes);
  const measured = BigInt(Math.max(1, Math.round(seconds * CONTAINER_STEPS_PER_SECOND)));
  const steps = measured < maxSteps ? measured : maxSteps;
  const failed = (kind: Executed["kind"], code: number, note?: string): Executed => {
    const separator = run.log.length === 0 || run.log.at(-1) === 0x0a ? "" : "\n";
    const added = Buffer.from(note === undefined ? "" : `${separator}${note}\n`);
    task.onLog?.(added);
    const log = Buffer.concat([run.log, added]);
    const room = Math.max(0, limits.outputBytes - LOG_TRAILER_BYTES - Math.min(log.length, RESERVED_LOG_BYTES));
    // An archive that is cut cannot be read, so it is dropped whole.
    const kept = files !== undefined && files.output.length <= room ? files.output : stdout.subarray(0, room);
    return { kind, code, output: withLog(kept, log, limits.outputBytes), steps, log, seconds, peakMemoryBytes };
  };
  if (ending.kind === "exceeded" || files === undefined) {
    const limit = ending.kind === "exceeded" ? ending.limit : "output";
    const { code } = CONTAINER_LIMITS[limit];
    return failed("trapped", code, exceededLimit({ kind: "trapped", code }, describe(limit, limits)));
  }
  if (files.omitted !== undefined) {
    const name = JSON.stringify(`/out/${files.omitted.slice(0, 200)}`);
    const note = `${name} cannot be returned: it is a link or a special file, or its path is too long.`;
    return failed("halted", ending.code || 1, note);
  }
  if (ending.code !== 0) return failed("halted", ending.code);
  return { kind: "halted", code: 0, output: files.output, steps, log: run.log, seconds, peakMemoryBytes };
}

/** The result of a task that cannot be started on any machine. Shells use the same exit code. */
export function unstartedResult(why: string, { limits, onLog }: Execution): Executed {
  const log = Buffer.from(`${why}\n`);
  onLog?.(log);
  return {
    kind: "halted",
    code: 126,
    output: withLog(new Uint8Array(0), log, limits.outputBytes),
    steps: 1n,
    log,
    seconds: 0,
  };
}

function describe(limit: ContainerLimit, limits: ContainerLimits): string {
  if (limit === "time") return `${limits.seconds} s`;
  if (limit === "process") return `${limits.processes} processes and threads`;
  const bytes = limits[`${limit}Bytes`];
  const size = bytes < 2 ** 20 ? `${bytes} bytes` : `${Number((bytes / 2 ** 20).toFixed(1))} MiB`;
  return limit === "output" ? `${size} and 65,535 files` : size;
}
