// Does jobs for main.ts: one message each way for each.
import { startEvm } from "./lib/evm.ts";
import type { Job } from "./lib/jobs.ts";
import { reporter } from "./lib/reporter.ts";
import { verifierOf } from "./lib/verifier.ts";

const evm = await startEvm();
const report = reporter(await verifierOf(evm), Number(process.argv[2]));

process.on("message", async (job: Job) => {
  process.send?.(await report(job));
});
process.on("disconnect", async () => {
  await evm.stop();
  process.exit();
});
process.send?.("ready");
