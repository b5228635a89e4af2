// What bin/conun runs.
import { runBundled } from "./bundle/run.ts";

/** Commands that serve the web app. */
const WITH_APP = ["dev", "demo", "network"];

await runBundled("conun", "cli/src/main.ts", WITH_APP.includes(process.argv[2] ?? ""));
