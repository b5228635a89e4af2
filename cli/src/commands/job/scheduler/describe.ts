/** What `job describe` says of a scheduler's job. */
import { weiOfThreadMicros } from "@conun/sdk/internal";
import { countScheduledTasks, describeObstacle, shortLine, someNames } from "@conun/sdk/internal/status";
import type { Context } from "../../../globals.ts";
import { scheduledDataText } from "../../../lab/plan.ts";
import { LAB_WORDS } from "../../../lab/words.ts";
import { pairs, timeText } from "../../../output/output.ts";
import { readRecord } from "../record/record.ts";
import { countsText } from "../track/standing.ts";
import type { FoundJob } from "./find.ts";
import { standingOfScheduled } from "./list.ts";
import { SHARED } from "./share.ts";
import { guaranteeFor } from "./source.ts";

export async function describeScheduled({ out }: Context, job: FoundJob): Promise<void> {
  const { id: jobId, title: name, user, createdAt: postedTime, failed, machines, obstacle } = job;
  const { seed } = await readRecord(jobId);
  const state = standingOfScheduled(job);
  const tasks = countScheduledTasks(job);
  const spent = weiOfThreadMicros(job.micros);
  const value = { jobId, name, seed, user, postedTime, state, tasks, failed, machines, obstacle, spent };
  out.result(
    { ok: true, ...value, guarantee: guaranteeFor(job) },
    pairs([
      ["job", jobId],
      ["name", shortLine(name, 80) || undefined],
      ["user", user],
      ["posted", timeText(postedTime)],
      ["state", obstacle === undefined ? state : describeObstacle(obstacle, job.detail)],
      ["progress", `${countsText(tasks) || "no tasks"}${failed === 0 ? "" : `; ${failed} failed`}`],
      ["machines", someNames(machines.map((machine) => `${machine.tasks} on ${machine.name}`)) || undefined],
      ["used", LAB_WORDS.amount(spent)],
      ["data", job.isShared ? SHARED : scheduledDataText(job.isPrivate)],
    ]),
  );
}
