// Process 1 has the same id in every task, and ignores the signals that would end any other. So a command runs in a child.
import { withLayers } from "./compose.ts";
import type { LocalImage } from "./image.ts";
import { INIT_BINARIES } from "./init-binaries.ts";
import { memoryLayer } from "./layers.ts";
import { configOf } from "./read.ts";

/**
 * Runs its arguments as a command, and then those of further tasks. It is in no folder, because a layer's folder would hide an
 * image's link of that name.
 */
export const INIT = "/.conun-init";

/** The image with {@link INIT}, which also starts the image's own command. */
export async function withInit(image: LocalImage): Promise<LocalImage> {
  const { config } = await configOf(image.config);
  const bytes = Buffer.from(INIT_BINARIES[image.platform], "base64");
  const layer = await memoryLayer(new Map([[INIT.slice(1), { bytes }]]));
  return withLayers(image, [layer], { Entrypoint: [INIT, ...(config?.Entrypoint ?? [])] });
}
