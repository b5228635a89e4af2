import { setTimeout as sleep } from "node:timers/promises";
import { describeHosts } from "./network.ts";

/** Longer than blocks are apart where nobody sends anything. */
const STANDSTILL_SECONDS = 25;

describeHosts("four hosts, of which two fail", ({ hosts, start, job, amidJobs, standsStill }) => {
  it("goes on when a member is killed; stands still when a second is, until they are back", () =>
    amidJobs(async () => {
      hosts().kill(0);
      await job();
      const last = job();
      last.catch(() => undefined);
      await sleep(3_000);
      hosts().kill(1);
      await standsStill(STANDSTILL_SECONDS);
      for (const host of [0, 1]) start(host);
      await last;
    }));
});
