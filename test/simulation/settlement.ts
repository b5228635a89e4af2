// Lets all deadlines pass after the commands have ended, without making a running worker miss one.
import { setTimeout as sleep } from "node:timers/promises";
import { FUNDS } from "../guarantees/lib/user.ts";
import { until } from "../lib/until.ts";
import type { Requester } from "./requester.ts";
import type { World } from "./world.ts";

const QUIET_MS = 3_000;
/** Longer than any deadline, and than the hold that follows a refutation. */
const SKIP_SECONDS = 2 * 86_400;
/** An expired claim can reopen a batch, whose result has a window of its own. */
const MAX_SKIPS = 4;
const SETTLE_MS = 20_000;

/** Waits until the market has had no event for a moment, and no honest worker that runs owes a commitment or a reveal. */
async function untilQuiet({ log, plan, workers }: World, requesters: readonly Requester[]): Promise<void> {
  const honest = plan.workers.filter(({ misbehaviour }) => misbehaviour === undefined);
  const running = honest.map(({ name }) => workers.get(name)).filter((worker) => worker.running);
  const isOwed = ({ status }) => status === "claimed" || status === "committed";
  const isQuiet = async (): Promise<boolean> => {
    const seen = log.events.length;
    await sleep(QUIET_MS);
    const attempts = await Promise.all(requesters.map(({ books }) => books.attempts(...running)));
    await log.update();
    return log.events.length === seen && !attempts.flat().some(isOwed);
  };
  await until("every job ends: the workers owe nothing", isQuiet, { seconds: 600 });
}

const isRefunded = async (requester: Requester): Promise<boolean> => (await requester.accountedFor()) >= FUNDS;

/** Each requester settles its jobs, as `job get` does after the last deadline. The checks say what remains. */
export async function settle(world: World, requesters: readonly Requester[]): Promise<void> {
  for (let skips = 0; ; skips++) {
    await untilQuiet(world, requesters);
    if (skips === MAX_SKIPS || (await Promise.all(requesters.map(isRefunded))).every(Boolean)) return;
    world.pace.noteActivity();
    world.note(`the chain's time advances by ${SKIP_SECONDS} s`);
    await world.market.request("evm_increaseTime", SKIP_SECONDS);
    await world.market.request("evm_mine");
    const signal = AbortSignal.timeout(SETTLE_MS);
    const settling = requesters.map(({ books }) => books.settle(signal));
    await Promise.all(settling.map((one) => one.catch((error: unknown) => signal.aborted || Promise.reject(error))));
  }
}
