import { copyFile } from "node:fs/promises";
import { library } from "../scripts/lib/tsup.ts";

const entries = { internal: "src/internal.ts", "fast-curve": "src/fast-curve.ts" };

export default library(entries, {}, async () => {
  // The web app lies beside the code that serves it.
  await copyFile("../app/app.tar.gz", "dist/app.tar.gz");
});
