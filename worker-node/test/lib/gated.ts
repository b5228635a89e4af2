import { once } from "node:events";
import { createLog } from "../../src/log.ts";
import { createWorker } from "../../src/node.ts";
import type { Stage } from "./stage.ts";

/**
 * Starts a worker with one core whose tasks wait until they are released or aborted. Its operator is the account after its owner.
 *
 * @param waits Which tasks do; never the slices that time a job.
 */
export async function gatedWorker(
  stage: Stage,
  owner: number,
  { work = {}, ...config } = {},
  waits = (_task) => true,
  modules = {},
) {
  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  const waiting = new Set();
  const execute = (honest) => async (task, signal) => {
    if (!task.spare && waits(task)) {
      signal.throwIfAborted();
      waiting.add(task);
      await Promise.race([released, once(signal, "abort")]);
      waiting.delete(task);
    }
    return honest(task, signal);
  };
  const options = {
    rpc: stage.node.url,
    deployment: stage.deployment,
    dataDir: stage.folder(),
    lockDir: stage.folder(),
    operator: stage.wallet(owner + 1),
    log: createLog("silent"),
    config: { ...config, work: { cores: 1, short_batch_seconds: 0, ...work } },
  };
  const worker = await createWorker(options, { ...modules, execute });
  await worker.start();
  return { worker, waiting, release, [Symbol.asyncDispose]: () => worker.stop() };
}
