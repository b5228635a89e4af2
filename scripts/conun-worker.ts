// What bin/conun-worker runs.
import { runBundled } from "./bundle/run.ts";

/** Arguments with which it serves the web app. */
const WITH_APP = ["page", "--phones"];

const servesApp = process.argv.slice(2).some((word) => WITH_APP.includes(word));
await runBundled("conun-worker", "worker-node/src/main.ts", servesApp);
