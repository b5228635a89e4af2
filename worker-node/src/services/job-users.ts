import { isStoppedByAdministrator } from "@conun/sdk/internal/pools";
import { Component } from "../component.ts";
import type { LabShared } from "./directory-watch.ts";
import type { Service } from "./service.ts";

/** Notes in the market view whose jobs they are on a closed network, and which ones its administrator has stopped. */
export class JobUsers extends Component<Pick<LabShared, "directory" | "market">> implements Service {
  round(): void {
    const { directory, market } = this.parts;
    const { current } = directory;
    if (current === undefined) return;
    for (const job of market.jobs) {
      market.annotate(job.id, {
        user: current.closed ? directory.userOf(job.spec.requester)?.name : undefined,
        isStoppedByAdministrator: isStoppedByAdministrator(current, job),
      });
    }
  }
}
