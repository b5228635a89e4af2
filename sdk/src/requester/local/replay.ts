import { trapName } from "@conun/vm/internal";
import type { DisputeSource } from "../../dispute/source.ts";
import { failure } from "../../errors/failure.ts";
import { partsOf } from "../../files/attachments.ts";
import { decodeFileList, filesOf, isOutputPath } from "../../files/file-list.ts";
import type { JobSpec } from "../../protocol/market.ts";
import type { JobId } from "../../protocol/primitives.ts";
import type { Executable } from "../../runtimes/runtime.ts";
import { ownWords } from "../../scripts/places.ts";
import { totalSize } from "../../sizes.ts";
import { runTask } from "./runtime.ts";

/** What a task of a job came to when it was run here. */
export interface Replay {
  /** Index in the job. */
  readonly task: number;
  readonly kind: "halted" | "trapped";
  /** Exit code, or number of the trap. */
  readonly code: number;
  /** Name of the trap; undefined if it halted. */
  readonly trap: string | undefined;
  readonly steps: bigint;
  readonly output: Uint8Array;
  /** The size of a container's output of more than 10 MiB. Such an output is not kept, so `output` is empty. */
  readonly largeOutputBytes?: number;
  /** What it wrote to standard error, which workers keep only for failed container tasks; cut at 64 KiB. */
  readonly log: Uint8Array;
}

/** Runs one task of a job. Throws what the source throws; the signal's reason. */
export async function replayOf(
  source: DisputeSource,
  jobId: JobId,
  task: number,
  load: (program: Uint8Array) => Promise<Executable>,
  signal?: AbortSignal,
): Promise<Replay> {
  const material = await source.job(jobId, { signal });
  const [input] = await material.inputs.tasks(task, task + 1, { signal });
  if (input === undefined) throw failure("SPEC_MISMATCH", `There is no input of task ${task}.`);
  return replayRegion(material, await load(material.program), task, input.region, signal);
}

/** Runs one input region of a job, and disposes of the executable. */
export async function replayRegion(
  material: { readonly program: Uint8Array; readonly spec: Pick<JobSpec, "programId" | "limits"> },
  executable: Executable,
  task: number,
  region: Uint8Array,
  signal: AbortSignal | undefined,
): Promise<Replay> {
  // Not `using`, which needs a symbol that some browsers lack.
  const ended = await runTask(executable, material.spec, region, signal).finally(() => executable[Symbol.dispose]());
  const parts = executable.traits.isDeterministic ? undefined : partsOf(ended);
  const { kind, code, output } = parts ?? ended;
  const list = decodeFileList(parts?.attachments.output ?? "", isOutputPath);
  const large = list && { largeOutputBytes: totalSize(filesOf(list)) };
  const log = await ownWords(ended.log, material.program);
  return {
    task,
    kind,
    code,
    trap: kind === "trapped" ? trapName(code) : undefined,
    steps: ended.steps,
    output,
    ...large,
    log,
  };
}
