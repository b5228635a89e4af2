/** The lines on the standard input of `conun job map --append`. */

import { describeError } from "@conun/sdk";
import { requireNoSecretInput } from "@conun/sdk/internal/node";
import type { TaskInput } from "@conun/vm";
import * as z from "zod/mini";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import type { JobOptions } from "./options.ts";
import { tell } from "./stream-events.ts";
import type { Reader } from "./stream-reader.ts";

const requestSchema = z.union([
  z.strictObject({ stdinBase64: z.base64() }),
  z.strictObject({ cancel: z.int() }),
  z.strictObject({ end: z.literal(true) }),
]);

/** What takes the requests. It numbers the tasks as they are added or refused. */
interface Appendable {
  add(input: TaskInput): unknown;
  refuse(error: unknown): void;
  withdraw(index: number): void;
  end(): void;
}

interface Appending {
  readonly reader: Reader;
  readonly target: Appendable;
  /** The name of the program. */
  readonly name: string;
  /** It is aborted at a line that is not a request. */
  readonly invalid: AbortController;
}

export function readRequests({ reader, target, name, invalid }: Appending, options: JobOptions): void {
  const add = (stdin: Uint8Array): void => {
    try {
      requireNoSecretInput(stdin, options, () => "The call");
    } catch (error) {
      target.refuse(error);
      return;
    }
    target.add({ stdin, args: [name] });
  };
  reader.readLines((line) => {
    try {
      const request = requestSchema.parse(JSON.parse(line));
      if ("end" in request) target.end();
      else if ("cancel" in request) target.withdraw(request.cancel);
      else add(new Uint8Array(Buffer.from(request.stdinBase64, "base64")));
    } catch (cause) {
      invalid.abort(cliError("USAGE", "A line on standard input is not a request of --append.", { cause }));
    }
  });
}

/** Tells the reader that a task gets no result. */
export function tellFailure(context: Context, index: number, cause: unknown): void {
  const { code, message, hint } = describeError(cause);
  void tell(context, { event: "failed", index, error: { ok: false, code, message, hint } });
}
