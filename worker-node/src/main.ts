#!/usr/bin/env node
import { fileURLToPath } from "node:url";
import { endSoon, launch } from "./launch/index.ts";

launch(fileURLToPath(import.meta.url), async () => {
  const { run } = await import("./run.ts");
  process.exitCode = await run(process.argv.slice(2));
  endSoon();
});
