// Checks the built packages as users get them: packs them, runs publint and are-the-types-wrong, compiles their public
// declarations, and loads every entry point in Node by its package name, as ESM and as CommonJS. Run `pnpm build` first.
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { mapAtOnce } from "../sdk/src/concurrent.ts";
import { isInternal } from "./lib/internal.ts";
import { pack } from "./lib/pack.ts";
import { run } from "./lib/run.ts";
import { at, bin, PACKAGES, type PackageFolder, TSC } from "./lib/workspace.ts";

interface Manifest {
  readonly name: string;
  readonly bin?: Readonly<Record<string, string>>;
  readonly exports: Readonly<Record<string, string | { readonly import: { readonly types: string } }>>;
}

/** Each command in both forms, whatever npm installs in front of it. */
const MAINS = ["./dist/main.js", "./dist/main.cjs"];

/** Entry points that are code (the others are Solidity or JSON files). */
const codeEntries = (manifest: Manifest): string[] =>
  Object.entries(manifest.exports)
    .filter(([, target]) => typeof target !== "string")
    .map(([path]) => manifest.name + path.slice(1));

/**
 * Loads an entry as a user's module would, without the source condition, and counts what it exports. Both forms lead to
 * the same modules, so one process loads them. `require` comes first, because it also refuses a top-level await.
 */
async function load(folder: string, entry: string): Promise<string[]> {
  const script = `
    const entry = process.argv[1];
    const check = (form, loaded) => assert(Object.keys(loaded).length > 0, form + " gives an empty module");
    check("require", require(entry));
    import(entry).then((loaded) => check("import", loaded));`;
  const args = ["--input-type=commonjs", "-e", script, entry];
  const { code, stderr } = await run(process.execPath, args, { cwd: at(folder) });
  return code === 0 ? [] : [`${entry} does not load:\n${stderr}`];
}

/** Users compile without `skipLibCheck` too, and a declaration may name a member that was stripped as internal. */
async function compileDeclarations(folder: string, { name, exports }: Manifest): Promise<string[]> {
  const files = Object.entries(exports).flatMap(([path, target]) =>
    typeof target === "string" || isInternal(name + path.slice(1)) ? [] : [target.import.types],
  );
  if (files.length === 0) return [];
  const options = ["--ignoreConfig", "--noEmit", "--module", "nodenext", "--types", "node"];
  const { code, stdout } = await run(process.execPath, [TSC, ...options, ...files], { cwd: at(folder) });
  return code === 0 ? [] : [`the public declarations do not compile:\n${stdout}`];
}

async function startBin(folder: string, name: string, file: string): Promise<string[]> {
  const { code, stdout, stderr } = await run(process.execPath, [at(folder, file), "--help"]);
  return code === 0 && stdout.includes(name) ? [] : [`${name} --help (exit ${code}):\n${stdout}${stderr}`];
}

async function inspectTarball(folder: PackageFolder, manifest: Manifest, scratch: string): Promise<string[]> {
  const { tarball, files } = await pack(folder, scratch);
  const problems: string[] = [];
  for (const path of files) if (/(^|\/)(test|node_modules)\//.test(path)) problems.push(`ships ${path}`);
  for (const name of ["README.md", "LICENSE"]) if (!files.includes(name)) problems.push(`has no ${name}`);
  const lint = await run(bin("publint"), ["run", tarball, "--strict"]);
  if (lint.code !== 0) problems.push(`publint:\n${lint.stdout}${lint.stderr}`);
  const excluded = Object.entries(manifest.exports).filter(([, target]) => typeof target === "string");
  const args = [tarball, "--profile", "node16", "--format", "ascii", "--no-emoji", "--no-definitely-typed"];
  const only = excluded.length > 0 ? ["--exclude-entrypoints", ...excluded.map(([path]) => path)] : [];
  const types = await run(bin("attw"), [...args, ...only]);
  if (types.code !== 0) problems.push(`are the types wrong:\n${types.stdout}${types.stderr}`);
  return problems;
}

let failed = 0;
const scratch = mkdtempSync(join(tmpdir(), "conun-pack-"));
try {
  await mapAtOnce(2, PACKAGES, async (folder) => {
    const manifest = JSON.parse(readFileSync(at(folder, "package.json"), "utf8")) as Manifest;
    const problems = await inspectTarball(folder, manifest, scratch);
    problems.push(...(await compileDeclarations(folder, manifest)));
    for (const entry of codeEntries(manifest)) problems.push(...(await load(folder, entry)));
    for (const [name, file] of Object.entries(manifest.bin ?? {})) {
      for (const form of new Set([file, ...MAINS])) problems.push(...(await startBin(folder, name, form)));
    }
    process.stdout.write(
      problems.length === 0 ? `ok      ${manifest.name}\n` : `FAILED  ${manifest.name}\n${problems.join("\n")}\n`,
    );
    if (problems.length > 0) failed++;
  });
} catch (error) {
  process.stderr.write(`${error instanceof Error ? error.message : String(error)}\n`);
  failed++;
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
process.exitCode = failed === 0 ? 0 : 1;
