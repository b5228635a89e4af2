import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { blobPath, type Descriptor, jsonBlob, type LocalBlob, MEDIA_TYPES } from "../images/image.ts";
import { hostPlatform } from "./host.ts";

/** The configuration of an image for this machine. */
export function imageConfig(layerIds: readonly string[], config: object): LocalBlob {
  const [os, architecture] = hostPlatform()?.split("/") ?? [];
  return jsonBlob(MEDIA_TYPES.config, { architecture, os, config, rootfs: { type: "layers", diff_ids: layerIds } });
}

/** Writes an OCI layout of one image, without the files of its layers. */
export async function writeLayout(
  layout: string,
  name: string,
  config: LocalBlob,
  layers: readonly Descriptor[],
): Promise<void> {
  const describe = ({ mediaType, digest, size }: Descriptor): Descriptor => ({ mediaType, digest, size });
  const parts = { config: describe(config), layers: layers.map(describe) };
  const manifest = jsonBlob(MEDIA_TYPES.manifest, { schemaVersion: 2, mediaType: MEDIA_TYPES.manifest, ...parts });
  const manifests = [{ ...describe(manifest), annotations: { "org.opencontainers.image.ref.name": name } }];
  await mkdir(join(layout, "blobs", "sha256"), { recursive: true });
  for (const blob of [config, manifest]) await writeFile(join(layout, blobPath(blob.digest)), blob.open());
  await writeFile(join(layout, "index.json"), JSON.stringify({ schemaVersion: 2, manifests }));
  await writeFile(join(layout, "oci-layout"), JSON.stringify({ imageLayoutVersion: "1.0.0" }));
}
