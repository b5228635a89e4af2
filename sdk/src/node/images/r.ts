// The image of an R script: its conda environment, its files, and the script with the files that it sources.
import { existsSync } from "node:fs";
import { basename, dirname, join, relative } from "node:path";
import { failure } from "../../errors/failure.ts";
import { warn } from "../requirements/differences.ts";
import { reviewSources } from "../upload/sources.ts";
import { withLayers } from "./compose.ts";
import { CONDA_FORGE } from "./conda-install.ts";
import { type Environment, readEnvironment } from "./environment.ts";
import { readEnvironmentFile, unlessListed } from "./environment-file.ts";
import { buildEnvironmentImage } from "./environment-image.ts";
import type { LocalImage } from "./image.ts";
import { type LayerEntries, memoryLayer, textEntry } from "./layers.ts";
import type { RNeeds } from "./r-source.ts";
import { sourcesOf } from "./r-sourced-files.ts";
import { configOf } from "./read.ts";
import { STARTUP_FOLDER } from "./startup.ts";
import type { TargetedOptions } from "./target.ts";

const R_PACKAGE = /^(.*::)?(r|bioconductor)\b/;
const ENVIRONMENT_FILES = ["environment.yml", "environment.yaml"];
/** Workers accept links in /out only if they lead into /data. */
const SCRIPT_FOLDER = "/data/.script";
const PROFILE_PATH = `${STARTUP_FOLDER}/Rprofile`;
/**
 * Runs before the script, but not in the R processes that it starts. `set.seed` takes only 31 bits, with which two tasks of a large
 * job would draw the same numbers, so all of the seed is mixed into the generator's state. Links in the working folder stand for
 * the sourced files and for those of /data.
 */
const PROFILE = `if (Sys.getenv("CONUN_R_STARTED") == "") local({
  Sys.setenv(CONUN_R_STARTED = "1")
  state <- 0
  for (start in 3 + 7 * 0:9) {
    set.seed(strtoi(substr(Sys.getenv("CONUN_SEED"), start, start + 6), 16L))
    state <- (7 * state + sample.int(2^32 - 1, 624, replace = TRUE)) %% (2^32 - 1)
  }
  assign(".Random.seed", c(.Random.seed[1], 624L, as.integer(state - (2^31 - 1))), globalenv())

  entries <- function(folders) setdiff(list.files(folders, all.files = TRUE, no.. = TRUE), basename("${SCRIPT_FOLDER}"))
  merged <- character()
  link <- function(folders, target) {
    for (name in entries(folders)) {
      found <- Filter(file.exists, file.path(folders, name))
      place <- file.path(target, name)
      if (sum(dir.exists(found)) > 1 && dir.create(place)) {
        link(found, place)
        merged <<- c(merged, place)
      } else file.symlink(found[1], place)
    }
  }
  count <- length(entries("/data"))
  link(c("${SCRIPT_FOLDER}", if (count <= 4096) "/data"), "/out")
  if (count > 0 && !file.exists("/out/data")) file.symlink("/data", "/out/data")
  # A folder with nothing but links is no result.
  reg.finalizer(globalenv(), onexit = TRUE, function(...) for (place in merged) {
    if (all(nzchar(Sys.readlink(file.path(place, entries(place)))))) unlink(place, recursive = TRUE)
  })
  invisible()
})
`;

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
  if (options.blobKey === undefined) await reviewSources(dirname(path), localNames, options);
  const declared = await environmentOf(path, options);
  // The file may be meant for the folder's other tools.
  const used = declared.conda.some((spec) => R_PACKAGE.test(spec))
    ? []
    : packagesOf(path, [...sources.values()], options);
  const conda = [...declared.conda, ...used, ...unlessListed(declared, "r-base")];
  const image = await buildEnvironmentImage({ ...declared, conda }, options);

  const entries: LayerEntries = new Map(
    [...sources].map(([name, { bytes }]) => [`${SCRIPT_FOLDER.slice(1)}/${name}`, { bytes }]),
  );
  entries.set(PROFILE_PATH.slice(1), textEntry(PROFILE));
  return withLayers(image, [await memoryLayer(entries)], {
    Env: [...((await configOf(image.config)).config?.Env ?? []), `R_PROFILE_USER=${PROFILE_PATH}`],
    Cmd: ["Rscript", `${SCRIPT_FOLDER}/${basename(path)}`],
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
