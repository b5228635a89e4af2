/** Seconds without an answer, beside two looks at the chain, before that is told. */
const PATIENCE = 8;

/**
 * Tells when the chain stops answering, and when it is back. After `pause`, no answer is expected until the next one.
 *
 * The SDK announces only requests that have failed, and one to a host that is switched off takes a minute to fail.
 *
 * @param secondMs How long a second is.
 */
export function watchSilence(
  pollingMs: number,
  { onWait, onEnd }: Readonly<Record<"onWait" | "onEnd", () => void>>,
  secondMs = 1_000,
): Disposable & Readonly<Record<"heard" | "pause", () => void>> {
  const limit = PATIENCE + Math.ceil((2 * pollingMs) / 1_000);
  // Ticks, not the time: while this thread computes a task it hears nothing.
  let ticks = 0;
  const timer = setInterval(() => {
    if (++ticks === limit) onWait();
  }, secondMs);
  return {
    heard: () => {
      if (ticks >= limit) onEnd();
      ticks = 0;
    },
    pause: () => {
      ticks = Number.NEGATIVE_INFINITY;
    },
    [Symbol.dispose]: () => clearInterval(timer),
  };
}
