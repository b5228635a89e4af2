// The checkpoints that a storage group holds of one long task. Contracts, relay, storage and program are real; the clocks of the
// chain and of the group jump by a default segment's length for each segment.
import { SEGMENT_SECONDS } from "../../sdk/src/requester/plan/lengths.ts";
import { FundedGroup, segmentsOnDisk } from "../../storage-node/test/funded-group.ts";
import { inputOf } from "../../test/lib/long-runs.ts";
import type { Row } from "../lib/report.ts";

const SEGMENTS = 200;
const MEMBERS = 4;
/** The default on a private network: 210 seconds of notice, and a replay at a third of the speed. */
const WINDOW_SECONDS = 210 + 3 * SEGMENT_SECONDS.usual;

export async function checkpoints(): Promise<Row[]> {
  const site = new FundedGroup();
  const { now } = Date;
  // The relay takes the expiry of its pins from this clock.
  Date.now = site.now;
  try {
    const members = await site.start(MEMBERS, { group: { isOpenNetwork: () => true } });
    const workers = [await site.worker(1, members[1]), await site.worker(2, members[2])] as const;
    const timing = { window: WINDOW_SECONDS, seconds: SEGMENT_SECONDS.usual };
    const { step } = await site.startRun([inputOf(2 * SEGMENTS)], workers, timing);
    let most = 0;
    for (let segment = 0; segment < SEGMENTS; segment++) {
      await step();
      const stored = segmentsOnDisk(members);
      if (stored.at(-1) !== segment) throw new Error(`The checkpoint of segment ${segment} is on no disk.`);
      most = Math.max(most, stored.length);
      await site.catchUp();
    }
    const note = `Distinct checkpoints in the block files of ${MEMBERS} members, counted after each segment's upload. Two owners; segments of ${timing.seconds} s and windows of ${timing.window} s on advanced clocks`;
    return [{ name: "checkpoints_kept", value: most, unit: "checkpoints", goal: 12, note }];
  } finally {
    Date.now = now;
    await site.stop();
  }
}
