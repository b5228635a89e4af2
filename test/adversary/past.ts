import { playDelivery } from "./players/delivery.ts";
import { closeJobs } from "./players/exits.ts";
import { plannedJob, posting } from "./players/requester.ts";
import { playWorkers } from "./players/workers.ts";
import { REQUESTER } from "./world/accounts.ts";
import { castOf } from "./world/cast.ts";
import { CON, DAY, MONTH, monthOf } from "./world/prices.ts";
import type { Stage } from "./world/stage.ts";

const DEAR = { price: { taskFee: 1_000n * CON, stepPrice: 0n }, bond: 1_000n * CON };

/** The stage after a whole month in which honest workers did a dear job. Nobody has moved its fees, or claimed rewards. */
export async function afterAMonthOfWork(stage: Stage): Promise<Stage> {
  const cast = castOf(stage, { world: "later", coalition: [] });
  const { scene } = cast;
  const month = monthOf(scene.now) + 1;
  playWorkers(cast);
  playDelivery(cast);
  await scene.run(month * MONTH + DAY);
  await scene.mine([posting(plannedJob(cast, REQUESTER, "proofs", DEAR))]);
  await scene.run((month + 1) * MONTH + DAY);
  await closeJobs(cast);
  const paid = (scene.events.get("BatchSettled") ?? []).reduce((sum, { fields }) => sum + (fields.paid as bigint), 0n);
  if (paid === 0n) throw new Error("The stage cannot be set: nobody has done the job of its last month.");
  return { ...stage, lastMonth: { month, paid }, reset: await stage.evm.mark() };
}
