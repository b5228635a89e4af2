import { copyFile } from "node:fs/promises";
import { library } from "../scripts/lib/tsup.ts";

export default library({ index: "src/index.ts", internal: "src/internal.ts" }, {}, async () => {
  // The web app lies beside the code that serves it.
  await copyFile("../app/app.tar.gz", "dist/app.tar.gz");
});
