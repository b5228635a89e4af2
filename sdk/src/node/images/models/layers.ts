// A layer for each model, laid out as the cache of Hugging Face's client: docs/design/images.md, "Models".
import { failure } from "../../../errors/failure.ts";
import type { LayerEntries } from "../../packages/entries.ts";
import type { Declaration } from "../../requirements/declared.ts";
import { warn } from "../../requirements/differences.ts";
import { type Layer, textEntry } from "../layers.ts";
import type { ContainerBuildOptions } from "../options.ts";
import { streamedLayer } from "../streamed-layer.ts";
import type { Listing } from "./hub-client.ts";
import { type PinnedModel, pinned, withEarlierModels } from "./pinned.ts";
import { resolveModel, snapshotOf } from "./snapshot.ts";
import { DEFAULT_REVISION, type WantedModel, wantedModels } from "./wanted.ts";

const MODELS = "/opt/models";

export interface ModelLayers {
  readonly layers: readonly Layer[];
  /** They make the hub's client read these layers and nothing else, and they list the models. */
  readonly variables: readonly string[];
}

/**
 * @param declaration Its header may name further models.
 * @throws ConunError `ARGUMENT_INVALID`, `IMAGE_BUILD_FAILED`, `FILES_UNREADABLE`, `PACKAGE_MISSING`, `CACHE_UNWRITABLE`.
 */
export async function modelLayers(options: ContainerBuildOptions, declaration?: Declaration): Promise<ModelLayers> {
  const layers: Layer[] = [];
  const pins: PinnedModel[] = [];
  for (const model of withEarlierModels(wantedModels(options.models, declaration), options.earlierModels)) {
    const listing = await resolveModel(model, options);
    layers.push(await layerOf(model, listing, options));
    pins.push(pinned(model, listing.commit));
  }
  const variables = [`HF_HUB_CACHE=${MODELS}`, "HF_HUB_OFFLINE=1", `CONUN_MODELS=${JSON.stringify(pins)}`];
  return { layers, variables: layers.length === 0 ? [] : variables };
}

async function layerOf(model: WantedModel, listing: Listing, options: ContainerBuildOptions): Promise<Layer> {
  if (options.blobKey === undefined) reviewSharing(model.name, listing, options);
  const files = await snapshotOf(model, listing, options);
  const { commit } = listing;
  const folder = `${MODELS.slice(1)}/models--${model.name.replace("/", "--")}`;
  const entries: LayerEntries = new Map();
  // A script that names no revision gets the job's.
  for (const ref of [DEFAULT_REVISION, model.revision])
    if (ref !== commit) entries.set(`${folder}/refs/${ref}`, textEntry(commit));
  for (const { name, path, stats } of files)
    entries.set(`${folder}/snapshots/${commit}/${name}`, { path, size: stats.size });
  return streamedLayer({ place: `the model ${model.name}`, entries, files, kind: "model" }, options);
}

/** The script may be a stranger's, and must not publish what only the user's login can read. */
function reviewSharing(name: string, { isPrivate, isGated }: Listing, options: ContainerBuildOptions): void {
  if (isPrivate) {
    const message = `The model ${name} is private, and others could read it in the image of this job.`;
    throw failure("ARGUMENT_INVALID", message, { hint: "Make the job private, as with --private." });
  }
  if (isGated)
    warn(options, `the model ${name} is gated, but others can read it in the image of a job that is not private`);
}
