import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { dirname, join, relative, sep } from "node:path";
import { type BuildOptions, build, type Plugin } from "esbuild";
import { at, ROOT } from "../lib/workspace.ts";
import { unsafeReexports } from "./lost-initialisation.ts";

/** A program with all that it imports, as one script. */
export interface Bundle {
  readonly file: string;
  /** Paths of the files that are in it. */
  readonly inputs: readonly string[];
}

/** The secp256k1 library reads its WebAssembly from a file beside itself, which a bundle has to carry. */
const WITH_CURVE: Plugin = {
  name: "curve",
  setup: (bundler) => {
    bundler.onLoad({ filter: /tiny-secp256k1[\\/]lib[\\/]wasm_loader\.js$/ }, async ({ path }) => {
      const [text, reading] = [await readFile(path, "utf8"), 'readFileSync(path("secp256k1.wasm"))'];
      if (!text.includes(reading)) throw new Error(`${path} no longer has ${reading}.`);
      const wasm = await readFile(join(dirname(path), "secp256k1.wasm"), "base64");
      return { contents: text.replace(reading, `Buffer.from("${wasm}", "base64")`) };
    });
  },
};

/** Bundles a program; our packages from their sources, unless `more` names other conditions. */
export async function bundleOf(entry: string, file: string, more: BuildOptions = {}): Promise<Bundle> {
  const { metafile } = await build({
    absWorkingDir: ROOT,
    entryPoints: [entry],
    outfile: file,
    bundle: true,
    platform: "node",
    format: "cjs",
    target: "node26",
    conditions: ["conun-source", "import"],
    alias: {
      "pg-pool": requiredBy("pg-pool", requiredBy("pg", at("worker-node/package.json"))),
      long: requiredBy("long", requiredBy("@homebridge/dbus-native", at("worker-node/package.json"))),
    },
    // Names stay, for stack traces.
    minifyWhitespace: true,
    minifySyntax: true,
    legalComments: "none",
    // There are no files beside it: whoever looks for some asks `node:sea` first, or is told by `amongPackages`.
    // Windows refuses a file URL without a drive letter.
    define: { "import.meta.url": '"file:///C:/conun.js"' },
    logLevel: "error",
    ...more,
    plugins: [WITH_CURVE, ...(more.plugins ?? [])],
    metafile: true,
  });
  const unsafe = unsafeReexports(metafile, ROOT);
  if (unsafe.length > 0) {
    throw new Error(
      `In the bundle of ${entry}, these re-exports may be undefined. Export them one by one:\n${unsafe.join("\n")}`,
    );
  }
  return { file, inputs: Object.keys(metafile.inputs) };
}

/** Where a module lies: a file that the bundle can `require`, and the path from there. */
export type Place = readonly [known: string, path: string];

const URL_OF = `const conunUrlOf = (known, path) => new URL(path, require("node:url").pathToFileURL(require.resolve(known))).href;`;

/**
 * Options for a bundle that runs where our packages lie: each of their modules goes on finding the files beside itself.
 *
 * @param placeOf Hears a module's path from the repository's root.
 */
export function amongPackages(placeOf: (path: string) => Place): BuildOptions {
  return {
    // It looks for its own program.
    external: ["esbuild"],
    banner: { js: `"use strict";\n${URL_OF}` },
    plugins: [
      {
        name: "places",
        setup: (bundler) =>
          bundler.onLoad({ filter: /[\\/](src|dist|examples)[\\/].*\.[jt]s$/ }, async ({ path }) => {
            const own = relative(ROOT, path).replaceAll(sep, "/");
            const text = own.includes("node_modules/") ? "" : await readFile(path, "utf8");
            if (!text.includes("import.meta.url")) return undefined;
            const url = `conunUrlOf(...${JSON.stringify(placeOf(own))})`;
            return { contents: text.replaceAll("import.meta.url", url), loader: "default" };
          }),
      },
    ],
  };
}

/**
 * What `require` gives a package. With the condition `import` it would get a module, also where it asks for the class that
 * is the module's default.
 */
function requiredBy(name: string, file: string): string {
  return createRequire(file).resolve(name);
}
