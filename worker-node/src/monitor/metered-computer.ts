import { isOwnFailure } from "../errors.ts";
import type { Computed, Computes, Run } from "../runtime/computer.ts";
import { ComputerAround } from "../runtime/computer-around.ts";
import type { TaskTally } from "../services/status/task-tally.ts";
import type { Counts } from "./counts.ts";

/** Runs batches as another one does, and counts their tasks. */
export class MeteredComputer extends ComputerAround<{
  readonly computer: Computes;
  readonly counts: Pick<Counts, "computed" | "failed">;
  readonly tally: Pick<TaskTally, "add">;
}> {
  async run(run: Run): Promise<Computed> {
    const { computer, counts, tally } = this.parts;
    const onDone = (): void => {
      tally.add();
      run.onDone?.();
    };
    try {
      const computed = await computer.run({ ...run, onDone });
      counts.computed(computed.outcomes, computed.coreSeconds);
      return computed;
    } catch (error) {
      if (!run.signal.aborted && isOwnFailure(error)) counts.failed();
      throw error;
    }
  }
}
