import { describeError } from "@conun/sdk";
import type { Settings } from "../folder/settings.ts";
import { readPeerIds } from "../health/probes.ts";
import type { Logger } from "../log.ts";
import type { Running, Supervised } from "../member/supervise.ts";
import type { Access } from "./access.ts";
import { marketsOf } from "./read-ledger.ts";

const ROUND_MS = 5_000;
/** The least time between two restarts, so that peers that come and go cannot keep the chain down. */
const RESTART_GAP_MS = 300_000;

/** While a network is closed: counts time, exchanges upload counts, and disconnects peers that are no longer admitted. */
export function keepClosed(
  access: Access,
  {
    settings,
    chain,
    logger,
    roundMs = ROUND_MS,
  }: { settings: Settings; chain: Supervised<Running>; logger: Logger; roundMs?: number },
): { stop(): Promise<void> } {
  let running: Promise<void> | undefined;
  let restartedAt = Number.NEGATIVE_INFINITY;
  const round = async (): Promise<void> => {
    await access.exchangeUploads();
    if (!(await access.sync()) || (await readPeerIds(settings)).every((id) => access.admitsPeer(id))) return;
    if (Math.abs(access.now() - restartedAt) < RESTART_GAP_MS) return;
    // CometBFT filters peers only when they connect, and has no call that drops one.
    logger.info("restarting the chain to disconnect a node that has no invitation");
    await chain.pause(async () => undefined);
    restartedAt = access.now();
  };
  const log = (error: unknown): void => logger.debug(describeError(error).message);
  const timer = setInterval(() => {
    if (!access.isClosed) return;
    const { deployment, ledger, scheduler, statements } = access;
    access.time.sync(deployment).catch(log);
    if (scheduler?.host !== undefined) statements.sync(marketsOf(deployment), ledger.state.next - 1).catch(log);
    running ??= round()
      .catch(log)
      .finally(() => {
        running = undefined;
      });
  }, roundMs).unref();
  return {
    async stop() {
      clearInterval(timer);
      await running;
      await access.uploads.save(access.now());
    },
  };
}
