import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import type { Plugin } from "vite";
import { ENGINES } from "../../sdk/src/scripts/engines.ts";

/** Engines are packages that the SDK depends on. */
const sdk = createRequire(new URL("../../sdk/package.json", import.meta.url));

export const readEngine = (language: keyof typeof ENGINES): Promise<Uint8Array> =>
  readFile(sdk.resolve(`${ENGINES[language].package}/${ENGINES[language].file}`));

/**
 * Engines of scripts at `engines/LANGUAGE.wasm`. The built app brings the one for JavaScript, which is small; whoever
 * serves the app may add the others, as `conun dev` does. While pages are worked on, all of them are there.
 */
export const engines: Plugin = {
  name: "engines",
  configureServer({ middlewares }) {
    middlewares.use("/engines", (request, response, next) => {
      const language = request.url?.match(/^\/(\w+)\.wasm$/)?.[1] ?? "";
      if (!Object.hasOwn(ENGINES, language)) return next();
      readEngine(language as keyof typeof ENGINES).then(
        (bytes) => response.setHeader("content-type", "application/wasm").end(bytes),
        () => response.writeHead(404).end(),
      );
    });
  },
  async generateBundle() {
    this.emitFile({ type: "asset", fileName: "engines/javascript.wasm", source: await readEngine("javascript") });
  },
};
