import { Component } from "../../component.ts";
import type { Soundness } from "../../runtime/self-test/soundness.ts";
import type { Service, Shared } from "../service.ts";
import type { Preparer } from "./preparer.ts";

/** While this machine is known to compute wrongly, gives back all that is not committed to. */
export class StandDown
  extends Component<
    Pick<Shared, "drafts" | "market"> & {
      readonly preparer: Pick<Preparer, "known">;
      readonly soundness: Pick<Soundness, "hold" | "look">;
    }
  >
  implements Service
{
  round(): void {
    const { drafts, market, preparer, soundness } = this.parts;
    soundness.look();
    if (soundness.hold === undefined) return;
    for (const draft of drafts.all) {
      if (draft.stage === "running" || draft.stage === "computed") draft.drop("this machine computed a wrong result");
    }
    // Results of samples would go into batches after the repair.
    for (const job of market.jobs) preparer.known(job)?.known.clear();
  }
}
