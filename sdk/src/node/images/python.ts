// The image of a Python script: a base, its PyPI packages, its files, and the script with its modules.
import { basename, dirname } from "node:path";
import { failure } from "../../errors/failure.ts";
import { foreignImports } from "../../scripts/python-needs.ts";
import { decodeText, encodingOf, searchableText } from "../../scripts/text.ts";
import type { LayerEntries } from "../packages/entries.ts";
import {
  findDeclaration,
  reviewDeclaration,
  withoutHeaderSecrets,
  withoutModuleSecrets,
} from "../requirements/declared.ts";
import { modulesBeside } from "../scripts/modules.ts";
import { reviewSources } from "../upload/sources.ts";
import { inspectBase, type PythonBase } from "./base.ts";
import { withLayers } from "./compose.ts";
import { condaBase } from "./conda.ts";
import { type Environment, pythonVersionOf, readEnvironment } from "./environment.ts";
import { readEnvironmentFile } from "./environment-file.ts";
import { SCRIPT_FOLDER } from "./file-places.ts";
import { FILE_TIME, type LocalImage } from "./image.ts";
import { type JobEnvironment, readInstalled } from "./installed.ts";
import { launcherFor, reuseOf } from "./launcher/launcher.ts";
import { memoryLayer, textEntry } from "./layers.ts";
import { modelLayers } from "./models/layers.ts";
import { packageLayers } from "./package-layers.ts";
import { readScript } from "./script.ts";
import { HAS_SENT_FILES, SCRIPT_VARIABLE, scriptFileLayers } from "./script-files.ts";
import { SCRIPT_STARTUP } from "./script-startup.ts";
import { SITE_CUSTOMIZE, variablesOf } from "./startup.ts";
import { platformFor, readTargetImage, type TargetedOptions } from "./target.ts";

/** @throws ConunError as `buildContainerProgram`. */
export async function buildPythonImage(path: string, options: TargetedOptions): Promise<LocalImage> {
  const bytes = await readScript(path);
  const source = searchableText(bytes);
  const environment = await environmentOf(path, source, options);
  const reuse = await reuseOf(path, source);
  const modules = await modulesBeside({ path, bytes, language: "python" }, undefined);
  if (modules.size > 0) options.onModules?.([...modules.keys()]);
  await reviewSources(dirname(path), [basename(path), ...modules.keys()], options);
  const { layers: data, place: amongFiles } = await scriptFileLayers(
    path,
    new Map([[basename(path), bytes], ...modules]),
    options,
  );
  const models = await modelLayers(options, await findDeclaration(path, source));

  const base = await baseOf(environment, options);
  const packages = await packageLayers(environment, base, foreignImports(bytes, modules, []), options);

  const script = `${SCRIPT_FOLDER}/${basename(path)}`;
  const entries: LayerEntries = new Map(
    [...withoutModuleSecrets(modules)].map(([name, content]) => [
      `${SCRIPT_FOLDER.slice(1)}/${name}`,
      { bytes: content },
    ]),
  );
  const sent = withoutHeaderSecrets(bytes, path);
  entries.set(script.slice(1), encodingOf(sent) === "utf-8" ? { bytes: sent } : textEntry(decodeText(sent, path)));
  entries.set(SITE_CUSTOMIZE, textEntry(SCRIPT_STARTUP));
  // Python reads only UTF-8, which the original may not be.
  const place = encodingOf(sent) === "utf-8" ? amongFiles : undefined;
  const launcher = launcherFor(reuse, base.version);
  for (const [name, text] of launcher.files) entries.set(name.slice(1), textEntry(text));
  const sentFiles = [...data.map(() => HAS_SENT_FILES), ...(place ? [`${SCRIPT_VARIABLE}=/out/${place}`] : [])];
  const variables = [...launcher.variables, ...packages.variables, ...models.variables, ...sentFiles];
  const layers = [...packages.layers, ...models.layers, ...data, await memoryLayer(entries, FILE_TIME)];
  return withLayers(base.image, layers, {
    Env: await variablesOf(base.image, variables),
    Entrypoint: [],
    Cmd: [base.python, ...launcher.arguments, script],
    WorkingDir: "/out",
  });
}

async function environmentOf(path: string, script: string, options: TargetedOptions): Promise<JobEnvironment> {
  const { env, requirements } = options;
  if (typeof env === "string") return readEnvironmentFile(env, options);
  const declared =
    requirements === false
      ? undefined
      : await reviewDeclaration(requirements ?? path, requirements ? undefined : script, options);
  return (await readInstalled(declared, options)) ?? readEnvironment(declared, options.target?.cuda);
}

async function baseOf(environment: Environment, options: TargetedOptions): Promise<PythonBase> {
  const { base: path, python } = options;
  if (path === undefined) return baseWithPython(environment, options);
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

async function baseWithPython(environment: Environment, options: TargetedOptions): Promise<PythonBase> {
  const { file, requiresPython = "" } = environment;
  const { python } = options;
  const platform = platformFor(options);
  if (file === undefined) {
    // Other scripts share the layers unless a patch release matters.
    const release = /\d\.\d+\.\d/.test(requiresPython) ? [`python ${requiresPython.replaceAll(" ", "")}`] : [];
    const interpreter = [`python=${pythonVersionOf(environment, python)}`, ...release];
    return condaBase(environment, { platform, interpreter }, options);
  }
  const wanted = python ?? "3";
  const isPinned = environment.conda.some((spec) => /^(.*::)?python ?[=\d]/.test(spec));
  const base = await condaBase(environment, { platform, interpreter: isPinned ? [] : [`python=${wanted}`] }, options);
  if (`${base.version}.`.startsWith(`${wanted}.`)) return base;
  throw failure("IMAGE_BUILD_FAILED", `Python ${wanted} is needed, but ${file.path} has Python ${base.version}.`, {
    hint: `Put python=${wanted} in the file. A function needs the version of the Python that sends it.`,
  });
}
