import { describeError, fromUnits, getHandBackAllowance } from "@conun/sdk";
import { hasStopRequest } from "@conun/sdk/internal/pools";
import { Component } from "../../component.ts";
import { steadyNow } from "../../steady-time.ts";
import { handBackCost, STOP_SECONDS } from "../../strategy/hand-back.ts";
import { restsOnPool } from "../../strategy/policy.ts";
import type { JobView } from "../../strategy/view.ts";
import type { Service, Shared } from "../service.ts";

const POLL_MS = 2_000;

/** Ends the tasks of a closed container job or private job at its requester's request, unless that would cost stake. */
export class StopWatch
  extends Component<Pick<Shared, "account" | "client" | "clock" | "drafts" | "log" | "signal" | "wake">>
  implements Service
{
  /** When each job's storage is asked next, in steady time. */
  readonly #dueAt = new WeakMap<JobView, number>();

  round(): void {
    const { drafts, log } = this.parts;
    for (const { job, stage } of drafts.all) {
      if (!job.closed || stage !== "running" || !restsOnPool(job.spec)) continue;
      if (steadyNow() < (this.#dueAt.get(job) ?? Number.NEGATIVE_INFINITY)) continue;
      this.#dueAt.set(job, Number.POSITIVE_INFINITY);
      void this.#stopIfRequested(job)
        .catch((error: unknown) => log.debug({ error: describeError(error) }, "a stop request could not be checked"))
        .finally(() => this.#dueAt.set(job, steadyNow() + POLL_MS));
    }
  }

  async #stopIfRequested(job: JobView): Promise<void> {
    const { account, client, clock, drafts, signal, wake } = this.parts;
    const { owner } = account.state;
    if (owner === undefined || !(await hasStopRequest(job, signal))) return;
    const { spec } = job;
    const terms = await account.terms(spec);
    const { fillTimeout } = await account.parameters();
    const allowance = fromUnits(await getHandBackAllowance(client, { owner, signal }));
    const running = drafts.all.filter((draft) => draft.job === job && draft.stage === "running");
    const claims = running.flatMap(({ held }) =>
      held ? [{ spec, terms, turn: held.turn, reserved: spec.budget }] : [],
    );
    if (handBackCost(claims, allowance, clock.now() + STOP_SECONDS + fillTimeout) > 0n) return;
    for (const draft of running) draft.drop("the requester has stopped the job");
    wake();
  }
}
