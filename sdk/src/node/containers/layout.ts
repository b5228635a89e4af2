import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type Descriptor, jsonBlob, type MemoryBlob, OCI_MANIFEST } from "./host-image.ts";

export const blobPath = (layout: string, { digest }: Descriptor): string => join(layout, "blobs", ...digest.split(":"));

/** Writes an OCI layout of one image, without the files of its layers. */
export async function writeLayout(
  layout: string,
  name: string,
  config: MemoryBlob,
  layers: readonly Descriptor[],
): Promise<void> {
  const describe = ({ mediaType, digest, size }: Descriptor): Descriptor => ({ mediaType, digest, size });
  const parts = { config: describe(config), layers: layers.map(describe) };
  const manifest = jsonBlob(OCI_MANIFEST, { schemaVersion: 2, mediaType: OCI_MANIFEST, ...parts });
  const manifests = [{ ...describe(manifest), annotations: { "org.opencontainers.image.ref.name": name } }];
  await mkdir(join(layout, "blobs", "sha256"), { recursive: true });
  for (const blob of [config, manifest]) await writeFile(blobPath(layout, blob), blob.bytes);
  await writeFile(join(layout, "index.json"), JSON.stringify({ schemaVersion: 2, manifests }));
  await writeFile(join(layout, "oci-layout"), JSON.stringify({ imageLayoutVersion: "1.0.0" }));
}
