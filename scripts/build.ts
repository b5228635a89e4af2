// Builds everything that is published: the contracts and the web app, then each package's dist/ in dependency order.
import { pathToFileURL } from "node:url";
import { build, type Options } from "tsup";
import { main } from "./lib/main.ts";
import { at, PACKAGES } from "./lib/workspace.ts";
import { prepareApp } from "./prepare.ts";

/** Does what `tsup` does in the package's folder. In one process, the compiler parses the libraries' types only once. */
async function buildPackage(folder: string): Promise<void> {
  process.chdir(folder);
  const { default: options } = (await import(pathToFileURL("tsup.config.ts").href)) as { default: Options };
  await build({
    ...options,
    config: false,
    // esbuild would keep the folder in which it was loaded.
    esbuildOptions: (esbuild) => Object.assign(esbuild, { absWorkingDir: folder }),
  });
}

await main(async () => {
  await prepareApp();
  const chosen = process.argv.slice(2);
  for (const folder of PACKAGES) {
    if (chosen.length > 0 && !chosen.includes(folder)) continue;
    await buildPackage(at(folder));
    process.stdout.write(`built   @conun/${folder}\n`);
  }
});
