// A worker that computes like the others and then forges: `liar.ts CONFIG_FILE`. It ends on SIGTERM.
// `liar.ts CONFIG_FILE watch`: a watcher with a machine that computes wrongly.

import { filePassword, loadDeployment, unlockKeystore } from "@conun/sdk/node";
import { createWorker, loadConfig } from "@conun/worker-node";

const watches = process.argv[3] === "watch";
const { config, values, stateDir, lockDir, keyFile } = loadConfig({ file: process.argv[2] });

// No top-level await: the bundle is CommonJS.
async function main(): Promise<void> {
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
    {
      execute: (honest) => async (task, signal) => {
        const outcome = await honest(task, signal);
        return { ...outcome, output: outcome.output.map((byte) => 255 - byte) };
      },
    },
  );
  process.once("SIGTERM", () => void worker.drain(20));
  await worker.start();
  process.stdout.write(`${JSON.stringify({ ready: true, operator: worker.operator })}\n`);
}
void main();
