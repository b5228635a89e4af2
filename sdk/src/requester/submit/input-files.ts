import { failure } from "../../errors/failure.ts";
import { filesOf, inputFilesOf } from "../../files/file-list.ts";
import type { StoredFile } from "../../files/stored-file.ts";
import { totalSize } from "../../sizes.ts";
import type { Storage } from "../../storage/storage.ts";
import { argsOf, type TaskInput, type TaskInputs } from "../plan/inputs.ts";
import type { LoadedProgram } from "../plan/program.ts";

export interface InputsWithFiles {
  readonly inputs: TaskInputs;
  /** The files of the inputs that were read so far. */
  readonly files: () => StoredFile[];
  /** Uploads those that are on this machine. */
  readonly upload: (storage: Storage, signal: AbortSignal | undefined) => Promise<unknown>;
}

/**
 * Collects the input files of a job's tasks. Reading the inputs throws `ARGUMENT_INVALID` if they do not fit the program.
 *
 * @param isPrivate Left out for a scheduled job that is not private, which takes files with and without keys.
 */
export async function collectFiles(
  { traits, uploadFiles }: LoadedProgram,
  given: TaskInputs,
  isPrivate?: boolean,
): Promise<InputsWithFiles> {
  const found = new Map<string, StoredFile>();
  const files = (): StoredFile[] => [...found.values()];
  const upload: InputsWithFiles["upload"] = async (storage, signal) => uploadFiles?.(storage, files(), signal);
  const note = (input: TaskInput): TaskInput => {
    const list = inputFilesOf(argsOf(input));
    if (list === undefined) return input;
    if (totalSize(filesOf(list)) > (traits.inputBytes ?? -1)) {
      throw failure(
        "ARGUMENT_INVALID",
        "A task has the input files of another job, and the program does not take them.",
        {
          hint: "Use that job's program, or name the local files again.",
        },
      );
    }
    if (isPrivate !== undefined && filesOf(list).some(({ key }) => (key !== undefined) !== isPrivate)) {
      const message = `The input files were stored for a ${isPrivate ? "public" : "private"} job, and this one is not.`;
      throw failure("ARGUMENT_INVALID", message, { hint: "Post a new job from the local files." });
    }
    for (const file of filesOf(list)) found.set(file.cid, file);
    return input;
  };
  if (traits.isDeterministic) return { inputs: given, files, upload };
  if (uploadFiles !== undefined || Array.isArray(given)) {
    const inputs: TaskInput[] = [];
    for await (const input of given) inputs.push(note(input));
    return { inputs, files, upload };
  }
  async function* noting(): AsyncGenerator<TaskInput> {
    for await (const input of given) yield note(input);
  }
  return { inputs: noting(), files, upload };
}
