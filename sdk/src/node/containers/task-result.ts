import { archiveBytes } from "../../files/archive.ts";
import { STORED_OUTPUT_CODE } from "../../files/stored-output.ts";
import { CONTAINER_STEPS_PER_SECOND } from "../../runtimes/container-program.ts";
import {
  CONTAINER_LIMITS,
  type ContainerLimit,
  exceededLimit,
  LOG_TRAILER_BYTES,
  withLog,
} from "../../runtimes/container-result.ts";
import type { Executed, Execution } from "../../runtimes/runtime.ts";
import { totalSize } from "../../sizes.ts";
import type { Finished } from "./container.ts";
import type { Ending } from "./ending.ts";
import { appendFolder, listOutFolder, type OutFolder } from "./out-folder.ts";
import type { ContainerLimits } from "./run-arguments.ts";
import type { TransferringTask } from "./task-transfers.ts";
import { storeOutput } from "./task-transfers.ts";

/** So much of a failed task's log is returned even if its output must be cut for it. */
const RESERVED_LOG_BYTES = 4096;

const TOO_MANY_FILES = "/out has more than 65,535 entries, or their list exceeds 10 MiB. Pack them into an archive.";

const TOO_LARGE =
  "conun: this output is too large for a failed task, so only the start of what it printed is returned.";

const COPY_ADVICE = "Make a copy instead of a link, or delete it before the task ends";

type Completed = Finished & { readonly ending: Exclude<Ending, { kind: "interrupted" }> };

const withoutLinks = (folder: OutFolder): OutFolder => ({
  ...folder,
  entries: folder.entries.filter(({ isLink }) => !isLink),
});

/** The result of a task that has ended, with its files, and with its log if it failed. */
export async function taskResult(run: Completed, limits: ContainerLimits, task: TransferringTask): Promise<Executed> {
  const maxSteps = task.limits.steps;
  const { ending, stdout, seconds, out } = run;
  const isAtLimit = ending.kind === "exceeded" && ending.limit === "memory";
  const peakMemoryBytes = isAtLimit ? limits.memoryBytes : run.peakMemoryBytes;
  const listed: OutFolder | undefined =
    ending.kind === "exited" && out !== undefined
      ? await listOutFolder(out.path, (name, stats) => out.isSent(name, stats), out.links())
      : { entries: [] };
  const fits = ({ entries }: OutFolder): boolean => stdout.bytes + archiveBytes(entries) <= limits.outputBytes;
  // A failed task's output is never stored, so a link to a large file would cost it all its files.
  const hasFailed = ending.kind !== "exited" || ending.code !== 0 || listed?.omitted !== undefined;
  const folder = listed && hasFailed && !fits(listed) ? withoutLinks(listed) : listed;
  const output = folder && fits(folder) ? await appendFolder(stdout.start, folder) : undefined;
  const measured = BigInt(Math.max(1, Math.round(seconds * CONTAINER_STEPS_PER_SECOND)));
  const steps = measured < maxSteps ? measured : maxSteps;
  const logWith = (note: string | undefined): Buffer => {
    const separator = run.log.length === 0 || run.log.at(-1) === 0x0a ? "" : "\n";
    const added = Buffer.from(note === undefined ? "" : `${separator}${note}\n`);
    task.onLog?.(added);
    return Buffer.concat([run.log, added]);
  };
  const failed = (kind: Executed["kind"], code: number, note?: string): Executed => {
    const log = logWith(note);
    const room = Math.max(0, limits.outputBytes - LOG_TRAILER_BYTES - Math.min(log.length, RESERVED_LOG_BYTES));
    // An archive that is cut cannot be read, so it is dropped whole.
    const kept = output !== undefined && output.length <= room ? output : stdout.start.subarray(0, room);
    return { kind, code, output: withLog(kept, log, limits.outputBytes), steps, log, seconds, peakMemoryBytes };
  };
  const exceeded = (limit: ContainerLimit): Executed => {
    const { code } = CONTAINER_LIMITS[limit];
    return failed("trapped", code, exceededLimit({ kind: "trapped", code }, describe(limit, limits)));
  };
  const quoted = (path: string): string => JSON.stringify(`/out/${path.slice(0, 200)}`);
  const unreturnable = (path: string, why: string): string => `${quoted(path)} cannot be returned: ${why}.`;

  const { storedBytes } = limits;
  if (ending.kind === "exceeded") return exceeded(ending.limit);
  if (output === undefined && storedBytes === undefined) return exceeded("output");
  if (folder === undefined) return failed("halted", ending.code || 1, TOO_MANY_FILES);
  if (folder.omitted !== undefined) {
    const note = unreturnable(
      folder.omitted,
      `it is a special file or a link to no file in /out or /in, or its path is too long. ${COPY_ADVICE}`,
    );
    return failed("halted", ending.code || 1, note);
  }
  if (ending.code !== 0) return failed("halted", ending.code, output === undefined ? TOO_LARGE : undefined);
  const copied = folder.entries.find(({ isLink }) => isLink);
  const warning = [
    folder.renamedLink && unreturnable(folder.renamedLink, "it is a link. Copy the file instead"),
    copied && `${quoted(copied.name.toString())} is a link, and is returned as a copy of its target.`,
  ]
    .flatMap((text) => (text ? `conun: warning: ${text}` : []))
    .join("\n");
  const ended = { steps, log: warning ? logWith(warning) : run.log, seconds, peakMemoryBytes };
  if (output !== undefined) return { kind: "halted", code: 0, output, ...ended };

  // Sparse files and links are larger than the space that they occupy.
  if (stdout.bytes + totalSize(folder.entries) > (storedBytes ?? 0)) return exceeded("disk");
  const list = await storeOutput(stdout, folder, task);
  if (list.length > limits.outputBytes) return failed("halted", 1, TOO_MANY_FILES);
  return { kind: "trapped", code: STORED_OUTPUT_CODE, output: list, ...ended };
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
