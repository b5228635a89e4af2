import { once } from "node:events";
import { filePassword, loadDeployment, unlockKeystore } from "@conun/sdk/node";
import { createWorker, loadConfig, type WorkerModules } from "@conun/worker-node/internal";
import { firstHalf } from "../../cli/src/local/forger.ts";
import { isRepeatable, type Task } from "../../worker-node/src/runtime/execute.ts";
import { Duties } from "../../worker-node/src/services/duties/duties.ts";

const forging = (isForged: (task: Task) => boolean): WorkerModules => ({
  disputes: false,
  execute: (honest) => async (task, signal) => {
    if (!isForged(task)) return honest(task, signal);
    if (!isRepeatable(task)) return honest({ ...task, input: firstHalf(task.input) }, signal);
    const outcome = await honest(task, signal);
    const middle = outcome.output.length >> 1;
    return { ...outcome, output: outcome.output.map((byte, at) => (at === middle ? byte ^ 1 : byte)) };
  },
});

const faultsOf = (recovery: AbortSignal) =>
  ({
    /** Inverts every output, and answers challenges as an honest worker does. */
    lies: {
      execute: (honest) => async (task, signal) => {
        const outcome = await honest(task, signal);
        return { ...outcome, output: outcome.output.map((byte) => 255 - byte) };
      },
    },
    /** Changes one bit of every output, or gives a container half of its input. It answers no challenge. */
    forges: forging(() => true),
    /** The same for every third task, which a spot check can miss. */
    "forges-some": forging(({ index }) => index % 3n === 1n),
    /** The same for every tenth task. */
    "forges-a-tenth": forging(({ index }) => index % 10n === 9n),
    /** Its tasks hold their threads until they are aborted, or until SIGUSR2. The sample that precedes a claim ends. */
    stalls: {
      execute: (honest) => async (task, signal) => {
        const over = AbortSignal.any([signal, recovery]);
        if (!task.spare && !over.aborted) await once(over, "abort");
        signal.throwIfAborted();
        return honest(task, signal);
      },
    },
    /** Commits to right results, and does none of the duties that follow. */
    "never-reveals": {},
  }) satisfies Record<string, WorkerModules>;

export type Fault = keyof ReturnType<typeof faultsOf>;

/** A simulation runs honest workers with the same classes, so this goes by the process id. */
function neglectDuties(): void {
  const [{ round }, { pid }] = [Duties.prototype, process];
  Duties.prototype.round = async function (...given) {
    if (process.pid !== pid) await round.apply(this, given);
  };
}

/** Runs a worker with a fault until SIGTERM. @param args `CONFIG_FILE start|watch FAULT` */
export async function runFaultyWorker([file, command, fault]: readonly string[]): Promise<number> {
  const watches = command === "watch";
  const recovery = new AbortController();
  const { config, values, stateDir, lockDir, keyFile } = loadConfig({ file });
  if (fault === "never-reveals") neglectDuties();
  const operator = await unlockKeystore(keyFile, [filePassword(config.key.password_file ?? "")]);
  const worker = await createWorker(
    {
      operator,
      rpc: config.rpc,
      deployment: await loadDeployment(config.deployment ?? ""),
      dataDir: stateDir,
      lockDir,
      config: watches ? { ...values, watch: { ...values.watch, enabled: true } } : values,
      works: !watches,
    },
    faultsOf(recovery.signal)[fault as Fault],
  );
  const terminated = new Promise((resolve) => process.once("SIGTERM", resolve));
  process.once("SIGUSR2", () => recovery.abort());
  await worker.start();
  process.stdout.write(`${JSON.stringify({ ready: true, operator: worker.operator })}\n`);
  await terminated;
  await worker.drain(20);
  return 0;
}
