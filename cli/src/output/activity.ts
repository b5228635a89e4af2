import type { Output } from "./output.ts";
import { liveLine, PATIENCE_MS } from "./progress.ts";
import { remind } from "./reminder.ts";

/** Says what a command is busy with, one thing after another. */
export interface Activity extends Disposable {
  /** @param holdsThread Whether it may keep timers from running for seconds: then a log has it at once. */
  begin(text: string, holdsThread?: boolean): void;
}

/** In a terminal a line that goes away; in a log a line once it has taken two seconds, and again after a silence. */
export function activity({ live, note }: Output, patienceMs = PATIENCE_MS): Activity {
  const line = live ? liveLine("  {text} ...") : undefined;
  let timer: NodeJS.Timeout | undefined;
  let forget: (() => void) | undefined;
  const end = (): void => {
    forget?.();
    clearTimeout(timer);
    line?.end();
  };
  return {
    begin(text, holdsThread = false) {
      end();
      if (line === undefined) forget = remind(note, text);
      if (line !== undefined) line.tell(0, text);
      else if (holdsThread) note(text, "status");
      else timer = setTimeout(() => note(text, "status"), patienceMs);
    },
    [Symbol.dispose]: end,
  };
}

/** Says what is being done, as {@link activity} does, until it is. */
export async function doing<T>(out: Output, text: string, holdsThread: boolean, work: () => Promise<T>): Promise<T> {
  using shown = activity(out);
  shown.begin(text, holdsThread);
  return await work();
}
