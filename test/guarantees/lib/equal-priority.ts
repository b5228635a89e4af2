const PRELOAD = `
import { syncBuiltinESMExports } from "node:module";
import os from "node:os";
os.setPriority = () => {};
syncBuiltinESMExports();`;

/**
 * The environment of a process whose tasks keep the usual priority. At the lowest one, they get no time on a machine
 * that also runs the chain, the storage and all requesters.
 */
export const EQUAL_PRIORITY = { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(PRELOAD)}` };
