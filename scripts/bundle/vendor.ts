// Libraries that a package carries in its dist/, where installing them would take many times the room: their maps, sources,
// and several versions of each other. They are its devDependencies, and its manifest says where they go (`#vendor/*`).
import { existsSync, realpathSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join, relative } from "node:path";
import { build, type Plugin } from "esbuild";
import { ROOT } from "../lib/workspace.ts";
import { licencesOf } from "../release/licences.ts";
import { dependenciesOf, manifestOf, packageOf } from "./dependencies.ts";

/** In a package that carries libraries. */
export const VENDOR_LICENCES = "dist/vendor/licences.txt";

const BY_NAME = /^[^./#]/;
/** For those among them that are CommonJS. */
const REQUIRE = `import { createRequire as conunRequire } from "node:module"; const require = conunRequire(import.meta.url);`;

function folderOf(name: string, from: string): string | undefined {
  const places = createRequire(join(from, "package.json")).resolve.paths(name) ?? [];
  const found = places.map((place) => join(place, name)).find((path) => existsSync(path));
  return found && realpathSync(found);
}

/** Leaves outside what the package depends on anyway, in that very version. */
function sharing(folder: string): Plugin {
  const installed = dependenciesOf(folder);
  return {
    name: "shared",
    setup: (bundler) =>
      bundler.onResolve({ filter: BY_NAME }, ({ path, kind, resolveDir }) => {
        const name = packageOf(path);
        const isShared =
          kind !== "require-call" && installed.has(name) && folderOf(name, resolveDir) === folderOf(name, folder);
        return isShared ? { external: true } : undefined;
      }),
  };
}

/** The libraries of a package: `plugin` notes them while its own code is built, `write` bundles them after that. */
export function vendorOf(folder: string): { readonly plugin: Plugin; write(): Promise<void> } {
  const { devDependencies = {}, imports } = manifestOf(folder);
  const targets = Object.entries(imports?.["#vendor/*"] ?? {});
  const names = new Set<string>();
  return {
    plugin: {
      name: "vendor",
      setup: (bundler) =>
        bundler.onResolve({ filter: BY_NAME }, ({ path }) => {
          if (targets.length === 0 || !(packageOf(path) in devDependencies)) return undefined;
          names.add(path);
          return { path: `#vendor/${path}`, external: true };
        }),
    },
    write: async () => {
      const inputs: string[] = [];
      for (const [, target] of targets) {
        const isNode = target.includes("/node/");
        const { metafile } = await build({
          absWorkingDir: folder,
          entryPoints: [...names].sort().map((name) => ({ in: name, out: name })),
          outdir: dirname(target),
          bundle: true,
          splitting: true,
          format: "esm",
          target: "es2024",
          platform: isNode ? "node" : "browser",
          // Only an ES module tells the names that it exports.
          mainFields: [...(isNode ? [] : ["browser"]), "module", "main"],
          banner: isNode ? { js: REQUIRE } : {},
          plugins: [sharing(folder)],
          legalComments: "none",
          logLevel: "error",
          metafile: true,
        });
        inputs.push(
          ...Object.keys(metafile.inputs).map((path) =>
            relative(ROOT, join(folder, path.replace(/^\(disabled\):/, ""))),
          ),
        );
      }
      if (inputs.length > 0) writeFileSync(join(folder, VENDOR_LICENCES), licencesOf(inputs, []));
    },
  };
}
