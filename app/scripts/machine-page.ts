import { join } from "node:path";
import { build, type Rolldown } from "vite";
import config from "../vite.config.ts";

/**
 * Builds the page that `conun-worker page` serves, as files below `machine/`. It is built by itself: the other pages
 * weigh no more for it, and the worker serves none of their code.
 */
export async function buildMachinePage(): Promise<{ readonly name: string; readonly data: Uint8Array }[]> {
  const { output } = (await build({
    ...config,
    configFile: false,
    root: join(import.meta.dirname, "../src/pages/machine"),
    logLevel: "warn",
    plugins: [],
    build: { ...config.build, rolldownOptions: {}, assetsInlineLimit: 0, write: false },
  })) as Rolldown.RolldownOutput;
  return output.map((file) => ({
    name: `machine/${file.fileName}`,
    data: new Uint8Array(Buffer.from(file.type === "chunk" ? file.code : file.source)),
  }));
}
