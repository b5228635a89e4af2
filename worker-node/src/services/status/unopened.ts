import { Component } from "../../component.ts";
import { type Unshown, unshownOf } from "../../strategy/duty.ts";
import { batchKey } from "../../strategy/view.ts";
import type { BatchClocks } from "../duties/batch-clocks.ts";
import type { OpenCommitments } from "../duties/open-commitments.ts";
import type { Service, Shared } from "../service.ts";

/** Knows what hangs on the commitments that have no opening here, and how long there is to find one. */
export class Unopened
  extends Component<
    Pick<Shared, "account" | "clock"> & {
      readonly commitments: Pick<OpenCommitments, "orphans">;
      readonly clocks: BatchClocks;
    }
  >
  implements Service
{
  /** As of the last round. */
  all: readonly Unshown[] = [];
  #isReading = false;

  async round(): Promise<void> {
    const { account, clock, clocks, commitments } = this.parts;
    const parameters = await account.parameters();
    this.all = commitments.orphans.map(({ job, batch }) => {
      const key = batchKey(job.id, batch.batch);
      const times = clocks.get(key, batch);
      if (times === undefined) this.#read(() => clocks.read(key, job, batch));
      return unshownOf({ spec: job.spec, batch, clock: times, parameters, now: clock.mined() });
    });
  }

  /** One at a time, and no round waits for it: until the chain answers, the time to act is "at once". */
  #read(read: () => Promise<void>): void {
    if (this.#isReading) return;
    this.#isReading = true;
    const done = () => {
      this.#isReading = false;
    };
    void read().then(done, done);
  }
}
