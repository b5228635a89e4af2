#!/usr/bin/env node
import { fileURLToPath } from "node:url";
import { endSoon, launch } from "@conun/worker-node/internal/launch";
import { nextCommand } from "./resident.ts";

launch(fileURLToPath(import.meta.url), async () => {
  // Loading takes a moment; an interruption meanwhile ends the process as any later one does.
  const early = () => process.exit(130);
  process.on("SIGINT", early).on("SIGTERM", early).on("SIGBREAK", early);
  const { run } = await import("./run.ts");
  const ended = run(process.argv.slice(2));
  process.off("SIGINT", early).off("SIGTERM", early).off("SIGBREAK", early);
  process.exitCode = await ended;
  for (let argv = await nextCommand(); argv !== undefined; argv = await nextCommand())
    process.exitCode = await run(argv);
  endSoon();
});
