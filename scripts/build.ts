// Builds everything that is published: the contracts and the web app, then each package's dist/ in dependency order.
import { main } from "./lib/main.ts";
import { mustRun } from "./lib/run.ts";
import { at, bin, PACKAGES } from "./lib/workspace.ts";
import { prepareApp } from "./prepare.ts";

await main(async () => {
  await prepareApp();
  const chosen = process.argv.slice(2);
  for (const folder of PACKAGES) {
    if (chosen.length > 0 && !chosen.includes(folder)) continue;
    await mustRun(bin("tsup"), [], { cwd: at(folder) });
    process.stdout.write(`built   @conun/${folder}\n`);
  }
});
