import cliProgress from "cli-progress";
import { type Drawn, hasLine, leaveLine, takeLine } from "./last-line.ts";
import type { Output } from "./output.ts";
import { remind, SILENCE_MS } from "./reminder.ts";

/** Milliseconds that anybody waits without hearing what for. */
export const PATIENCE_MS = 2_000;

export interface ProgressBar {
  /**
   * @param share From 0 to 1.
   * @param isMinor Whether a {@link waitingBar} may leave it out of a log that has had a line recently.
   */
  tell(share: number, text: string, isMinor?: boolean): void;
  end(): void;
}

/**
 * A bar in a terminal, lines otherwise.
 *
 * @param pauseMs Least time between two lines, for what may take no time at all: the first waits until somebody wonders.
 */
export function progressBar({ live, note }: Output, pauseMs = 0): ProgressBar {
  if (live) return liveLine("  {bar} {text}");
  let [last, next] = ["", performance.now() + Math.min(pauseMs, PATIENCE_MS)];
  return {
    tell(_, text) {
      if (text === last || performance.now() < next) return;
      [last, next] = [text, performance.now() + pauseMs];
      note(text, "status");
    },
    end: () => undefined,
  };
}

/**
 * A {@link progressBar} for what may stand still: until its end, a log has its last line again after a silence.
 *
 * @param isNamed Whether the wait's end has been named.
 */
export function waitingBar(out: Output, isNamed: () => boolean, silenceMs: number = SILENCE_MS): ProgressBar {
  const bar = progressBar(out);
  if (out.live) return bar;
  let last: { readonly text: string; readonly forget: () => void } | undefined;
  let printedAt = Number.NEGATIVE_INFINITY;
  return {
    tell(share, text, isMinor = false) {
      if (!isMinor || performance.now() - printedAt >= silenceMs) {
        bar.tell(share, text);
        printedAt = performance.now();
      }
      if (text === last?.text) return;
      last?.forget();
      last = { text, forget: remind(out.note, text, isNamed, silenceMs) };
    },
    end() {
      last?.forget();
      last = undefined;
    },
  };
}

/** The terminal's last line, from the first word until its end. */
export function liveLine(format: string): ProgressBar {
  const { stderr: stream } = process;
  const view = new cliProgress.SingleBar({ format, barsize: 24, hideCursor: true, clearOnComplete: true, stream });
  let now = { share: 0, text: "" };
  const drawn: Drawn = { show: () => view.start(1, now.share, { text: now.text }), hide: () => view.stop() };
  return {
    tell(share, text) {
      now = { share, text };
      if (hasLine(drawn)) view.update(share, { text });
      else takeLine(drawn);
    },
    end: () => leaveLine(drawn),
  };
}
