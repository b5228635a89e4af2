import { builtinModules } from "node:module";
import { basename, dirname, extname, resolve } from "node:path";
import type { build as Build, BuildOptions, Metafile, OutputFile, Plugin } from "esbuild";
import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import type { Bundle } from "../../scripts/program.ts";
import type { Following } from "../packages/progress.ts";
import { loadEsbuild } from "./esbuild.ts";

/** Names in quotes behind `from`, `import` and `require(`. */
const IMPORTED = /\b(?:from|import|require)\s*\(?\s*["']([^"'\n]+)["']/g;
const TYPESCRIPT = /^\.[cm]?ts$/;
/** The module beside a script that has its packages. */
const PACKAGES = "node_modules.js";
const INSTALLED = /(^|\/)node_modules\//;
const BUILTINS = new Set(builtinModules);

/**
 * A script in JavaScript or TypeScript with what it imports, as one text. One that imports nothing but Node's own modules
 * is left as it is.
 *
 * @param path Where its imports are looked for.
 * @param review Gets the script's folder, and the paths from there of the script and of what it imports, without packages.
 * @throws ConunError `SCRIPT_INVALID`, `PACKAGE_MISSING`, `CACHE_UNWRITABLE`.
 */
export async function bundled(
  path: string,
  text: string,
  following: Following = {},
  review?: (folder: string, names: readonly string[]) => Promise<void>,
): Promise<Bundle> {
  const imports = [...text.matchAll(IMPORTED)].map(([, name = ""]) => name);
  const isAlone = imports.every((name) => name.startsWith("node:") || BUILTINS.has(name));
  if (isAlone) return { text };
  const { build } = await loadEsbuild(basename(path), following);
  const folder = dirname(resolve(path));
  try {
    const common: BuildOptions = {
      absWorkingDir: folder, // else names in the bundle would depend on where we were started
      ...{
        bundle: true,
        write: false,
        outdir: ".",
        allowOverwrite: true,
        sourcemap: "external",
        sourcesContent: false,
      },
      ...{ format: "esm", platform: "node", target: "es2023", logLevel: "silent" },
    };
    const loader = TYPESCRIPT.test(extname(path)) ? "ts" : "js";
    const stdin = { contents: text, sourcefile: basename(path), resolveDir: folder, loader } as const;
    const whole = await build({ ...common, stdin, metafile: true });
    const imported = Object.keys(whole.metafile.inputs).filter((name) => !INSTALLED.test(name));
    await review?.(folder, [...new Set([basename(path), ...imported])]);
    const packages = packagesAtTop(whole.metafile, basename(path));
    const apart = packages.length === 0 ? [] : await splitOff(build, { ...common, stdin }, packages);
    const files = new Map(
      [...(apart.length > 0 ? apart : (whole.outputFiles ?? []))].map((file) => [basename(file.path), file]),
    );
    const shared = files.get(PACKAGES);
    return {
      text: files.get("stdin.js")?.text ?? "",
      map: files.get("stdin.js.map")?.text,
      packages: shared && new Map([[PACKAGES, shared.contents]]),
    };
  } catch (cause) {
    if (cause instanceof ConunError) throw cause;
    const message = messageOf(cause);
    const [, missing] = /Could not resolve "((?:@[\w.-]+\/)?[\w-][\w.-]*)[/"]/.exec(message) ?? [];
    const advice = missing === undefined ? {} : { hint: `Install it beside the script: npm install ${missing}` };
    throw failure("SCRIPT_INVALID", `${basename(path)}: ${message}`, { cause, ...advice });
  }
}

/** The packages that a script imports before it does anything else: they may run before it, as they would. */
function packagesAtTop(metafile: Metafile | undefined, script: string): string[] {
  const imports = (metafile?.inputs[script]?.imports ?? []).filter(
    ({ kind, external }) => kind === "import-statement" && !external,
  );
  const own = imports.findIndex(({ path }) => !INSTALLED.test(path));
  return imports.slice(0, own < 0 ? undefined : own).map(({ original, path }) => original ?? path);
}

/** The script with its packages in a module of their own; nothing if it falls into other parts than these two. */
async function splitOff(
  build: typeof Build,
  options: BuildOptions,
  packages: readonly string[],
): Promise<OutputFile[]> {
  const contents = packages.map((name) => `import ${JSON.stringify(name)};`).join("");
  const first: Plugin = {
    name: "first",
    setup({ onLoad, onResolve }) {
      onResolve({ filter: /^conun:first$/ }, ({ path }) => ({ path, namespace: "conun" }));
      onLoad({ filter: /./, namespace: "conun" }, () => ({ contents, resolveDir: options.absWorkingDir ?? "." }));
    },
  };
  const parts = { splitting: true, chunkNames: basename(PACKAGES, ".js"), entryPoints: { first: "conun:first" } };
  const { outputFiles = [] } = await build({ ...options, ...parts, plugins: [first] }).catch(() => ({
    outputFiles: [],
  }));
  const names = outputFiles.map(({ path }) => basename(path)).filter((name) => name.endsWith(".js"));
  return names.sort().join() === ["first.js", PACKAGES, "stdin.js"].join() ? outputFiles : [];
}

/** The first thing that esbuild found wrong, with its place. */
function messageOf(error: unknown): string {
  const [first] =
    (error as { errors?: { text: string; location: { file: string; line: number } | null }[] }).errors ?? [];
  if (first === undefined) return error instanceof Error ? error.message : String(error);
  return first.location ? `${first.text} (${first.location.file}:${first.location.line})` : first.text;
}
