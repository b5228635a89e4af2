import { Component } from "../component.ts";
import type { Service, Shared } from "../services/service.ts";
import type { BatchRunner } from "../services/work/batch-runner.ts";
import type { Preparer } from "../services/work/preparer.ts";
import type { PhoneBooks } from "./books.ts";

/** Has results computed again that rest on the word of a phone that was dropped, before anything is committed. */
export class DoubtCheck
  extends Component<
    Pick<Shared, "drafts"> & {
      readonly books: Pick<PhoneBooks, "isDoubtful">;
      readonly preparer: Preparer;
      readonly runner: BatchRunner;
    }
  >
  implements Service
{
  round(): void {
    const { books, drafts, preparer, runner } = this.parts;
    for (const draft of drafts.all) {
      if (draft.stage !== "computed" || !books.isDoubtful(draft.job.id, draft.batch)) continue;
      const prepared = preparer.known(draft.job);
      if (prepared === undefined) draft.drop("a phone that computed it gave wrong answers");
      else void runner.run(draft, prepared);
    }
  }
}
