import { execFileSync } from "node:child_process";
import { library } from "../scripts/lib/tsup.ts";

export default library(
  {
    cli: "src/cli/index.ts",
    internal: "src/internal.ts",
    launch: "src/launch/index.ts",
    main: "src/main.ts",
  },
  {},
  async () => {
    execFileSync(process.execPath, ["../scripts/bundle/installed.ts"], { stdio: "inherit" });
  },
);
