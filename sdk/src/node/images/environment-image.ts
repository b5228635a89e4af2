// The image of a conda environment, for any command.
import { SENT_VARIABLE } from "../containers/sent-files.ts";
import { withLayers } from "./compose.ts";
import { condaBase } from "./conda.ts";
import { dataLayers } from "./data-layer.ts";
import type { Environment } from "./environment.ts";
import { unlessListed } from "./environment-file.ts";
import { IN_WORKING_FOLDER } from "./file-places.ts";
import { GPU_CHECK } from "./gpu-needs.ts";
import type { LocalImage } from "./image.ts";
import { withInit } from "./init.ts";
import { memoryLayer, textEntry } from "./layers.ts";
import { modelLayers } from "./models/layers.ts";
import { packageLayers } from "./package-layers.ts";
import { sidePythonLayers } from "./side-python.ts";
import { PYTHON_STARTUP, SITE_CUSTOMIZE, variablesOf } from "./startup.ts";
import { ACTIVATED } from "./system-layers.ts";
import { platformFor, type TargetedOptions } from "./target.ts";

const GPU_STARTUP = `${PYTHON_STARTUP}\n\n${GPU_CHECK}\n\nrequire_usable_gpu()\n`;

/** @throws ConunError as `buildContainerProgram`. */
export async function buildEnvironmentImage(environment: Environment, options: TargetedOptions): Promise<LocalImage> {
  const data = await dataLayers(options, () => IN_WORKING_FOLDER);
  const models = await modelLayers(options);
  const hasWheels = environment.listed.length > 0;
  const interpreter = hasWheels ? unlessListed(environment, "python") : [];
  const platform = platformFor(options);
  const base = await condaBase(environment, { platform, interpreter }, options);
  const sidePython = environment.file?.sidePython;
  const side = sidePython === undefined ? [] : await sidePythonLayers(sidePython, platform, options);
  const packages = await packageLayers(environment, base, [], options);
  const hasPython = base.version !== "";
  const text = packages.variables.length > 0 ? GPU_STARTUP : PYTHON_STARTUP;
  const startup = hasPython ? [await memoryLayer(new Map([[SITE_CUSTOMIZE, textEntry(text)]]))] : [];
  const variables = [...packages.variables, ...models.variables, ...data.map(() => `${SENT_VARIABLE}=optional`)];
  const image = await withLayers(base.image, [...side, ...packages.layers, ...startup, ...models.layers, ...data], {
    Env: await variablesOf(base.image, variables),
    Entrypoint: [ACTIVATED],
    WorkingDir: "/out",
  });
  return withInit(image);
}
