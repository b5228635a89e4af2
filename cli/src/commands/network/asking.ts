import { ask } from "@conun/cli-kit/internal";
import { ConunError } from "@conun/sdk";
import type { Context } from "../../globals.ts";

/** Asks until an answer can be read; what is wrong with one is said at once, and nothing else is lost. */
export async function askUntilRight<T>(
  { out, signal }: Context,
  question: string,
  read: (text: string) => T,
): Promise<T> {
  for (;;) {
    const text = await ask(question, { signal });
    try {
      return read(text);
    } catch (error) {
      if (!(error instanceof ConunError)) throw error;
      out.note(error.message);
    }
  }
}
