// A worker with a fault, as a process: `faulty-worker.ts CONFIG_FILE start|watch FAULT`.
import { runFaultyWorker } from "./worker-faults.ts";

// No top-level await: the bundle is CommonJS.
void runFaultyWorker(process.argv.slice(2));
