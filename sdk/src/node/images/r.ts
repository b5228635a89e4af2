// The image of an R script: its conda environment, its files, and the script with the files that it sources.
import { existsSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { failure } from "../../errors/failure.ts";
import { SENT_FOLDER } from "../containers/sent-files.ts";
import { CONDA_FORGE } from "../packages/conda-environment.ts";
import type { LayerEntries } from "../packages/entries.ts";
import { warn } from "../requirements/differences.ts";
import { reviewSources } from "../upload/sources.ts";
import { withLayers } from "./compose.ts";
import { type Environment, readEnvironment } from "./environment.ts";
import { readEnvironmentFile, unlessListed } from "./environment-file.ts";
import { buildEnvironmentImage } from "./environment-image.ts";
import { SCRIPT_FOLDER } from "./file-places.ts";
import { FILE_TIME, type LocalImage } from "./image.ts";
import { memoryLayer, textEntry } from "./layers.ts";
import type { RNeeds } from "./r-source.ts";
import { sourcesOf } from "./r-sourced-files.ts";
import { R_STARTUP } from "./r-startup.ts";
import { configOf } from "./read.ts";
import { HAS_SENT_FILES, scriptFileLayers } from "./script-files.ts";
import { STARTUP_FOLDER } from "./startup.ts";
import type { TargetedOptions } from "./target.ts";

const R_PACKAGE = /^(.*::)?(r|bioconductor)\b/;
const ENVIRONMENT_FILES = ["environment.yml", "environment.yaml"];
const PROFILE_PATH = `${STARTUP_FOLDER}/Rprofile`;

/** @throws ConunError as `buildContainerProgram`. */
export async function buildRImage(path: string, options: TargetedOptions): Promise<LocalImage> {
  const refused = (["base", "python", "requirements"] as const).find((name) => options[name]);
  if (refused !== undefined) {
    throw failure("ARGUMENT_INVALID", `--${refused} applies only to Python scripts.`, {
      hint: "Give the packages of an R script with --env environment.yml.",
    });
  }
  const sources = await sourcesOf(path, options);
  const names = [...sources.keys()];
  if (names.length > 1) options.onModules?.(names.slice(1));
  const localNames = [...sources.values()].map((source) => relative(dirname(path), source.path));
  await reviewSources(dirname(path), localNames, options);
  const declared = await environmentOf(path, options);
  // The file may be meant for the folder's other tools.
  const used = declared.conda.some((spec) => R_PACKAGE.test(spec))
    ? []
    : packagesOf(path, [...sources.values()], options);
  const conda = [...declared.conda, ...used, ...unlessListed(declared, "r-base")];
  const texts = new Map([...sources].map(([name, { bytes }]) => [name, bytes]));
  const { layers: data, place } = await scriptFileLayers(path, texts, options);
  const image = await buildEnvironmentImage({ ...declared, conda }, { ...options, files: undefined });

  const entries: LayerEntries = new Map([[PROFILE_PATH.slice(1), textEntry(R_STARTUP)]]);
  for (const [name, bytes] of texts) {
    const sent = name === basename(path) ? (place ?? name) : name;
    for (const copy of [`${SCRIPT_FOLDER}/${name}`, `${SENT_FOLDER}/${sent}`]) {
      entries.set(copy.slice(1), { bytes });
    }
  }
  const script = place === undefined ? `${SCRIPT_FOLDER}/${basename(path)}` : `/out/${place}`;
  return withLayers(image, [...data, await memoryLayer(entries, FILE_TIME)], {
    Env: [...((await configOf(image.config)).config?.Env ?? []), `R_PROFILE_USER=${PROFILE_PATH}`, HAS_SENT_FILES],
    Cmd: ["Rscript", script],
  });
}

function packagesOf(path: string, sources: readonly RNeeds[], options: TargetedOptions): string[] {
  if (sources.some(({ computesPackage }) => computesPackage)) {
    warn(
      options,
      `${path} computes the names of packages, so tasks may lack them. List them in an environment.yml next to it`,
    );
  }
  return sources.flatMap(({ packages }) => packages).map((name) => `r-${name.toLowerCase()}`);
}

async function environmentOf(path: string, options: TargetedOptions): Promise<Environment> {
  if (typeof options.env === "string") return readEnvironmentFile(options.env, options);
  const beside = ENVIRONMENT_FILES.map((name) => join(dirname(path), name)).find(existsSync);
  if (beside !== undefined && options.requirements !== false) {
    options.onNotice?.(`using the environment ${beside}`);
    return readEnvironmentFile(beside, options);
  }
  const failed = {
    message: `micromamba cannot install the packages that ${path} uses from conda-forge.`,
    hint: "Check the connection and the names. To leave out an optional package, or to use another channel such as bioconda, list the packages in an environment.yml next to the script.",
  };
  return {
    ...(await readEnvironment(undefined, options.target?.cuda)),
    file: { path, channels: [CONDA_FORGE], variables: [], failed },
  };
}
