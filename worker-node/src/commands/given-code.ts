import { createReadStream } from "node:fs";
import { addAbortSignal, type Readable } from "node:stream";
import { askHidden, hasTerminal } from "@conun/cli-kit";
import { describeError } from "@conun/sdk";
import { workerError } from "../errors.ts";

/** No code is longer, however many hubs it names. */
const MOST_CHARACTERS = 8192;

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
    (await (hasTerminal() ? askHidden("Join code (conun://...):", { signal }) : firstLine(process.stdin, signal)));
  if (code.trim() !== "") return code;
  throw workerError(
    "JOIN_CODE_WRONG",
    "No code was given: not on standard input, by --code-file or in CONUN_JOIN_CODE.",
  );
}

/** Does not wait for the stream's end: whoever starts a seat may leave it open. */
async function firstLine(stream: Readable, signal: AbortSignal): Promise<string> {
  let text = "";
  for await (const part of addAbortSignal(signal, stream).setEncoding("utf8")) {
    text += part;
    if (text.includes("\n") || text.length > MOST_CHARACTERS) break;
  }
  return text.split("\n", 1)[0] as string;
}
