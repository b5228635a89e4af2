import type { Following } from "@conun/sdk/internal/node";
import type { Context } from "../../globals.ts";
import { type ProgressBar, progressBar } from "../../output/progress.ts";

/** Milliseconds between two lines of a log. */
const PAUSE_MS = 10_000;

/** Shows what is fetched and built for a program: its cost before, and a bar meanwhile. */
export function following({ out, signal }: Pick<Context, "out" | "signal">): Following & Disposable {
  let bar: ProgressBar | undefined;
  return {
    signal,
    onNotice: (text) => {
      bar?.end();
      out.note(text);
    },
    onProgress: (text, share) => {
      bar ??= progressBar(out, PAUSE_MS);
      bar.tell(share, text);
    },
    [Symbol.dispose]: () => bar?.end(),
  };
}
