import { execFileSync } from "node:child_process";
import { copyFile } from "node:fs/promises";
import { library } from "../scripts/lib/tsup.ts";

export default library(
  { index: "src/index.ts", local: "src/local/index.ts", main: "src/main.ts" },
  { shims: true },
  async () => {
    // The programs that the commands run or name lie beside the code.
    for (const name of ["primes", "raytrace"]) await copyFile(`../examples/${name}/${name}.wasm`, `dist/${name}.wasm`);
    execFileSync(process.execPath, ["../scripts/bundle/installed.ts"], { stdio: "inherit" });
  },
);
