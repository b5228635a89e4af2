// The image of a Python script: a base, its PyPI packages, its files, and the script with its modules.
import { readFile } from "node:fs/promises";
import { basename, dirname } from "node:path";
import { buffer } from "node:stream/consumers";
import { failure } from "../../errors/failure.ts";
import { languageOf } from "../../scripts/program.ts";
import { foreignImports } from "../../scripts/python-needs.ts";
import { decodeText, encodingOf } from "../../scripts/text.ts";
import { reviewDeclaration, withoutHeaderSecrets, withoutModuleSecrets } from "../requirements/declared.ts";
import { modulesBeside } from "../scripts/modules.ts";
import { reviewSources } from "../upload/sources.ts";
import { inspectBase, type PythonBase } from "./base.ts";
import { withLayers } from "./compose.ts";
import { condaBase } from "./conda.ts";
import { dataLayer } from "./data-layer.ts";
import { type Environment, pythonVersionOf, readEnvironment } from "./environment.ts";
import { DEFAULT_PATH, DEFAULT_PLATFORM, Digester, type LocalImage, MEDIA_TYPES, memoryBlob } from "./image.ts";
import { readInstalled } from "./installed.ts";
import { launcherFor, reuseOf } from "./launcher/launcher.ts";
import { gzipped, type Layer, type LayerEntries, packLayer, textEntry } from "./layers.ts";
import { packageLayers } from "./package-layers.ts";
import { SITE } from "./pypi.ts";
import { configOf } from "./read.ts";
import { STARTUP, STARTUP_FOLDER } from "./startup.ts";
import { readTargetImage, type TargetedOptions } from "./target.ts";

/** @throws ConunError as `buildContainerProgram`. */
export async function buildPythonImage(path: string, options: TargetedOptions): Promise<LocalImage> {
  const { blobKey, files, requirements } = options;
  const bytes = await readScript(path);
  const declared =
    requirements === false
      ? undefined
      : await reviewDeclaration(requirements ?? path, requirements ? undefined : decodeText(bytes), options);
  const environment =
    (await readInstalled(declared, options)) ?? (await readEnvironment(declared, options.target?.cuda));
  const reuse = await reuseOf(path, decodeText(bytes));
  const modules = await modulesBeside({ path, bytes, language: "python" }, undefined);
  if (modules.size > 0) options.onModules?.([...modules.keys()]);
  if (blobKey === undefined) await reviewSources(dirname(path), [basename(path), ...modules.keys()], options);
  const data = files === undefined ? [] : [await dataLayer(files, blobKey === undefined, options)];

  const base = await baseOf(environment, options);
  const packages = await packageLayers(environment, base, foreignImports(bytes, modules, []), options);

  const script = `/app/${basename(path)}`;
  const entries: LayerEntries = new Map(
    [...withoutModuleSecrets(modules)].map(([name, content]) => [`app/${name}`, { bytes: content }]),
  );
  const sent = withoutHeaderSecrets(bytes);
  entries.set(script.slice(1), encodingOf(sent) === "utf-8" ? { bytes: sent } : textEntry(decodeText(sent)));
  entries.set(`${STARTUP_FOLDER.slice(1)}/sitecustomize.py`, textEntry(STARTUP));
  const launcher = launcherFor(reuse, base.version);
  for (const [name, text] of launcher.files) entries.set(name.slice(1), textEntry(text));
  const cuda = packages.cuda === undefined ? [] : [`CONUN_CUDA=${packages.cuda}`];
  return withLayers(base.image, [...packages.layers, ...data, await memoryLayer(entries)], {
    Env: variablesOf([...((await configOf(base.image.config)).config?.Env ?? []), ...launcher.variables, ...cuda]),
    Entrypoint: [],
    Cmd: [base.python, ...launcher.arguments, script],
    WorkingDir: "/out",
  });
}

async function readScript(path: string): Promise<Uint8Array> {
  if (languageOf(path) !== "python") {
    throw failure("ARGUMENT_INVALID", `${path} is not a Python script, and only those can be built into an image.`, {
      hint: "Run other programs from a saved image, with --image.",
    });
  }
  return readFile(path).catch((cause: unknown) => {
    throw failure("PROGRAM_UNREADABLE", `The program at ${path} cannot be read.`, {
      cause,
      hint: "Name an existing file.",
    });
  });
}

async function baseOf(environment: Environment, options: TargetedOptions): Promise<PythonBase> {
  const { base: path, platform, python } = options;
  if (path === undefined) {
    const target = {
      platform: platform ?? options.target?.platform ?? DEFAULT_PLATFORM,
      version: pythonVersionOf(environment, python),
    };
    return condaBase(environment, target, options);
  }
  if (environment.conda.length > 0) {
    throw failure("IMAGE_BUILD_FAILED", "Packages of conda-forge cannot be added to a base image.", {
      hint: "Leave out either --base or the list `conda` of [tool.conun].",
    });
  }
  const base = await inspectBase(await readTargetImage(path, options), options);
  if (pythonVersionOf(environment, base.version) === (python ?? base.version)) return base;
  throw failure("IMAGE_BUILD_FAILED", `Python ${python} is needed, but ${path} has Python ${base.version}.`, {
    hint: `Use a base image with Python ${python}.`,
  });
}

async function memoryLayer(entries: LayerEntries): Promise<Layer> {
  const plain = new Digester();
  const packed = await buffer(gzipped(plain.through(packLayer(entries))));
  return { ...memoryBlob(MEDIA_TYPES.gzip, packed), diffId: plain.digest };
}

/** The base's variables, and those that the upper layers need. */
function variablesOf(inherited: readonly string[]): string[] {
  const given = Object.fromEntries(inherited.map((one) => one.split(/=(.*)/s, 2)));
  const variables = {
    USER: "nobody",
    PYTHONUTF8: "1",
    // Sets of strings must iterate in the same order in a task and in its spot check.
    PYTHONHASHSEED: "0",
    ...given,
    PATH: `${SITE}/bin:${given.PATH ?? DEFAULT_PATH}`,
    PYTHONPATH: [STARTUP_FOLDER, SITE, given.PYTHONPATH].filter(Boolean).join(":"),
  };
  return Object.entries(variables).map((pair) => pair.join("="));
}
