// What a job's client does when its next task cannot start.
import type { Client } from "../../client/client.ts";
import { failure } from "../../errors/failure.ts";
import { warn } from "../../requester/request/accept.ts";
import { billedThreadsOf, type Obstacle } from "../../scheduler/messages.ts";
import { describeObstacle } from "../../scheduler/obstacles.ts";
import { requireFittingMachine } from "./fitting-machine.ts";
import { paidResourcesOf, type Work } from "./task-terms.ts";

/** Warns that the job waits. @throws If waiting cannot help. */
export async function explainObstacle(
  client: Client,
  work: Work,
  obstacle: Obstacle | null,
  detail: string | undefined,
): Promise<void> {
  if (obstacle === "quota") {
    const resources = paidResourcesOf(work);
    const hours = Number(((billedThreadsOf(resources) * resources.seconds) / 3_600).toPrecision(2));
    throw failure("QUOTA_EXCEEDED", `A task may use ${hours} thread-hours, which is more than is left of your quota.`, {
      hint: "Lower its time limit with --seconds, or ask the lab's administrator for a larger quota.",
    });
  }
  if (obstacle === "machine") await requireFittingMachine(client, work);
  if (obstacle !== null) warn(work.options, describeObstacle(obstacle, detail));
}
