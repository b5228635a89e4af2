import { execFileSync } from "node:child_process";
import { copyFile } from "node:fs/promises";
import { library } from "../scripts/lib/tsup.ts";

export default library(
  {
    index: "src/index.ts",
    cli: "src/cli/index.ts",
    internal: "src/internal.ts",
    launch: "src/launch/index.ts",
    main: "src/main.ts",
  },
  {},
  async () => {
    // The web app lies beside the code that serves it.
    await copyFile("../app/app.tar.gz", "dist/app.tar.gz");
    execFileSync(process.execPath, ["../scripts/bundle/installed.ts"], { stdio: "inherit" });
  },
);
