import { createReadStream } from "node:fs";
import { askHidden, hasTerminal } from "@conun/cli-kit/internal";
import { describeError } from "@conun/sdk";
import { firstLine } from "@conun/sdk/internal/node";
import { workerError } from "../errors.ts";

/**
 * The code with which this machine joins, from where others do not see it: a file, a variable, or standard input.
 *
 * @throws WorkerError `JOIN_CODE_WRONG` if none is given.
 */
export async function givenCode(file: string | undefined, signal: AbortSignal): Promise<string> {
  if (file !== undefined) {
    return firstLine(createReadStream(file), signal).catch((cause: unknown) => {
      signal.throwIfAborted();
      throw workerError("JOIN_CODE_WRONG", `${file} cannot be read: ${describeError(cause).message}`, { cause });
    });
  }
  const code =
    process.env.CONUN_JOIN_CODE ||
    (await (hasTerminal() ? askHidden("Invitation or join code:", { signal }) : firstLine(process.stdin, signal)));
  if (code.trim() !== "") return code;
  throw workerError(
    "JOIN_CODE_WRONG",
    "No code was given: not on standard input, by --code-file or in CONUN_JOIN_CODE.",
  );
}
