/** Seconds without an answer, beside two looks at the chain, before that is told. */
const PATIENCE = 8;

export const SILENT = "The network is not responding. Retrying; the job and the results already written are safe.";

/**
 * Tells when the chain stops answering, and when it is back. After `pause`, no answer is expected until the next one.
 *
 * @param secondMs How long a second is.
 */
export function watchSilence(
  pollingMs: number,
  note: (line: string) => void,
  secondMs = 1_000,
): Disposable & Readonly<Record<"heard" | "pause", () => void>> {
  const limit = PATIENCE + Math.ceil((2 * pollingMs) / 1_000);
  // Ticks, not the time: while this thread computes a task it hears nothing.
  let ticks = 0;
  const timer = setInterval(() => {
    if (++ticks === limit) note(SILENT);
  }, secondMs);
  return {
    heard: () => {
      if (ticks >= limit) note("The network is responding again.");
      ticks = 0;
    },
    pause: () => {
      ticks = Number.NEGATIVE_INFINITY;
    },
    [Symbol.dispose]: () => clearInterval(timer),
  };
}
