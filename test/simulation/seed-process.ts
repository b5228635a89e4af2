// Plays the seeds that its parent sends, one at a time, and replies with each verdict.
import { describePlan, planOf } from "./plan.ts";
import { runSeed } from "./run-seed.ts";
import type { Verdict } from "./seed-player.ts";

process.on("message", async (seed: number) => {
  const verdict: Verdict = await runSeed(seed).then(
    (faults) => ({ isPassed: true, text: describePlan({ ...planOf(seed), faults }) }),
    ({ message, folder }) => ({ isPassed: false, text: message, folder }),
  );
  process.send?.(verdict);
});
