import { type ImagePlatform, jsonBlob, type LocalImage, MEDIA_TYPES } from "./image.ts";
import type { Layer } from "./layers.ts";
import { configOf } from "./read.ts";

/** Fields of an OCI image's `config`. */
export interface ImageSettings {
  readonly Env?: readonly string[];
  readonly Entrypoint?: readonly string[];
  readonly Cmd?: readonly string[];
  readonly WorkingDir?: string;
}

const configBlob = (config: object) => jsonBlob(MEDIA_TYPES.config, config);

export function emptyImage(platform: ImagePlatform): LocalImage {
  const [os, architecture] = platform.split("/");
  return { platform, config: configBlob({ architecture, os, rootfs: { type: "layers", diff_ids: [] } }), layers: [] };
}

/** An image with further layers on top, and with some settings replaced. */
export async function withLayers(
  { platform, config, layers }: LocalImage,
  added: readonly Layer[],
  settings: ImageSettings = {},
): Promise<LocalImage> {
  // A history that does not list every layer is invalid.
  const { history: _, rootfs, ...kept } = await configOf(config);
  const changed = {
    config: { ...kept.config, ...settings },
    rootfs: { ...rootfs, diff_ids: [...rootfs.diff_ids, ...added.map(({ diffId }) => diffId)] },
  };
  return { platform, config: configBlob({ ...kept, ...changed }), layers: [...layers, ...added] };
}
