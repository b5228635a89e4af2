// Reads an image without a container engine: an OCI layout or a `docker save` archive, as a folder or a tar file.
import { buffer } from "node:stream/consumers";
import * as z from "zod/mini";
import { ConunError } from "../../errors/error.ts";
import { failure } from "../../errors/failure.ts";
import { type Archive, type Member, openArchive } from "./archive.ts";
import {
  blobPath,
  checkImageSize,
  type Descriptor,
  type ImagePlatform,
  type LocalBlob,
  type LocalImage,
  MAX_JSON_BYTES,
  MEDIA_TYPES,
  measure,
  memoryBlob,
  PLATFORMS,
  verified,
} from "./image.ts";

export interface ReadImageOptions {
  /** Default: the image's only platform, or linux/amd64 if it has several. */
  readonly platform?: ImagePlatform | undefined;
  readonly signal?: AbortSignal | undefined;
}

const MAX_MANIFESTS = 256;
const LAYER_TYPES: ReadonlyMap<string, string> = new Map([
  ...[MEDIA_TYPES.tar, MEDIA_TYPES.gzip, MEDIA_TYPES.zstd].map((type) => [type, type] as const),
  ["application/vnd.docker.image.rootfs.diff.tar", MEDIA_TYPES.tar],
  ["application/vnd.docker.image.rootfs.diff.tar.gzip", MEDIA_TYPES.gzip],
]);

const digest = z.string().check(z.regex(/^sha256:[0-9a-f]{64}$/, "not a SHA-256 digest"));
const platform = { os: z.string(), architecture: z.string() };
const descriptor = z.object({
  mediaType: z.string(),
  digest,
  size: z.int().check(z.nonnegative()),
  platform: z.optional(z.object(platform)),
});
const indexSchema = z.object({ manifests: z.array(descriptor) });
const manifestSchema = z.object({ config: descriptor, layers: z.array(descriptor) });
const dockerSchema = z.array(z.object({ Config: z.string(), Layers: z.array(z.string()) }));
const words = z.nullish(z.array(z.string()));
const configSchema = z.looseObject({
  ...platform,
  config: z.nullish(z.looseObject({ Env: words, Entrypoint: words })),
  rootfs: z.object({ type: z.string(), diff_ids: z.array(digest) }),
});

export type ImageConfig = z.infer<typeof configSchema>;

/** One of an archive's images. It is loaded only if it is chosen: an index may list platforms that were not saved. */
interface Candidate {
  readonly platform: string;
  load(): Promise<Pick<LocalImage, "config" | "layers">>;
}

const platformOf = ({ os, architecture }: Pick<ImageConfig, "os" | "architecture">): string => `${os}/${architecture}`;

/**
 * Opens an image. The digests of its manifests and configuration are checked now, those of its layers when they are published.
 *
 * @throws ConunError `IMAGE_INVALID`.
 */
export async function readImage(path: string, options: ReadImageOptions = {}): Promise<LocalImage> {
  try {
    const archive = await openArchive(path);
    const found = (await ociImages(archive)) ?? (await dockerImages(archive, options.signal));
    if (found === undefined) throw new Error("it has neither an index.json nor a manifest.json");
    const chosen = choose(found, options.platform);
    const { config, layers } = await chosen.load();
    checkImageSize(layers);
    const parsed = await configOf(config);
    if (platformOf(parsed) !== chosen.platform)
      throw new Error("its index and its configuration name different platforms");
    if (parsed.rootfs.diff_ids.length !== layers.length) throw new Error("its configuration lists other layers");
    return { platform: chosen.platform as ImagePlatform, config, layers };
  } catch (cause) {
    options.signal?.throwIfAborted();
    if (cause instanceof ConunError) throw cause;
    const isAbsent = (cause as NodeJS.ErrnoException).code === "ENOENT";
    const why = isAbsent
      ? "there is no such file or folder. For an image in a registry, write NAME:TAG or docker://NAME"
      : (cause as Error).message;
    throw failure("IMAGE_INVALID", `The image ${path} cannot be read: ${why}.`, { cause });
  }
}

export const configOf = (config: LocalBlob): Promise<ImageConfig> => parse(config, configSchema, "configuration");

function choose(found: readonly Candidate[], wanted: ImagePlatform | undefined): Candidate {
  const platforms = [...new Set(found.map((one) => one.platform))];
  const target = wanted ?? PLATFORMS.find((one) => platforms.includes(one));
  const [chosen, ...others] = found.filter((one) => one.platform === target);
  if (chosen === undefined) {
    throw new Error(`it is for ${platforms.join(", ") || "no platform"}, not for ${wanted ?? PLATFORMS.join(" or ")}`);
  }
  if (others.length > 0) throw new Error(`it holds ${others.length + 1} images for ${target}; save only one`);
  return chosen;
}

async function ociImages(archive: Archive): Promise<Candidate[] | undefined> {
  const root = await archive("index.json");
  if (root === undefined) return undefined;
  const blobOf = async ({ digest, size }: Descriptor, mediaType: string): Promise<LocalBlob> => {
    const member = await required(archive, blobPath(digest));
    if (member.size !== size) throw new Error(`the blob ${digest} has ${member.size} bytes instead of ${size}`);
    return { mediaType, digest, size, open: () => member.open() };
  };
  const layerOf = (layer: Descriptor): Promise<LocalBlob> => {
    const mediaType = LAYER_TYPES.get(layer.mediaType);
    if (mediaType !== undefined) return blobOf(layer, mediaType);
    return Promise.reject(new Error(`layers of the type ${layer.mediaType} are not supported`));
  };
  const found: Candidate[] = [];
  const seen = new Set<string>();
  const entries = (await parse(root, indexSchema, "index")).manifests;
  for (const entry of entries) {
    if (seen.has(entry.digest)) continue;
    if (seen.add(entry.digest).size > MAX_MANIFESTS) throw new Error(`it has more than ${MAX_MANIFESTS} manifests`);
    if (/\.(index|manifest\.list)\./.test(entry.mediaType)) {
      entries.push(...(await parse(await blobOf(entry, entry.mediaType), indexSchema, "index")).manifests);
      continue;
    }
    if (entry.platform !== undefined && (await archive(blobPath(entry.digest))) === undefined) continue;
    const manifest = await parse(await blobOf(entry, entry.mediaType), manifestSchema, "manifest");
    // Signatures and attestations are stored as manifests too.
    if (!/\.image\.(config\.)?v1\+json$/.test(manifest.config.mediaType)) continue;
    const config = (): Promise<LocalBlob> => blobOf(manifest.config, MEDIA_TYPES.config);
    found.push({
      platform: platformOf(entry.platform ?? (await configOf(await config()))),
      load: async () => ({ config: await config(), layers: await Promise.all(manifest.layers.map(layerOf)) }),
    });
  }
  return found;
}

/** The format of Docker before version 25, and the default of `podman save`. */
async function dockerImages(archive: Archive, signal: AbortSignal | undefined): Promise<Candidate[] | undefined> {
  const root = await archive("manifest.json");
  if (root === undefined) return undefined;
  const found: Candidate[] = [];
  for (const { Config, Layers } of (await parse(root, dockerSchema, "manifest.json")).slice(0, MAX_MANIFESTS)) {
    const config = memoryBlob(MEDIA_TYPES.config, await bytesOf(await required(archive, Config), "configuration"));
    const named = /[0-9a-f]{64}/.exec(Config)?.[0];
    if (named !== undefined && !config.digest.endsWith(named)) throw new Error(`${Config} does not match its digest`);
    const parsed = await configOf(config);
    const layerOf = async (name: string, index: number): Promise<LocalBlob> => {
      const member = await required(archive, name);
      const mediaType = await layerTypeOf(member);
      // The configuration has the digests of uncompressed layers only.
      const digest = mediaType === MEDIA_TYPES.tar ? parsed.rootfs.diff_ids[index] : undefined;
      return { ...member, mediaType, digest: digest ?? (await measure(member.open(), signal)).digest };
    };
    const load = async () => {
      checkImageSize(await Promise.all(Layers.map((name) => required(archive, name))));
      return { config, layers: await Promise.all(Layers.map(layerOf)) };
    };
    found.push({ platform: platformOf(parsed), load });
  }
  return found;
}

async function layerTypeOf(member: Member): Promise<string> {
  for await (const part of member.open()) {
    const magic = Buffer.from(part.subarray(0, 4)).toString("hex");
    if (magic.startsWith("1f8b")) return MEDIA_TYPES.gzip;
    return magic === "28b52ffd" ? MEDIA_TYPES.zstd : MEDIA_TYPES.tar;
  }
  return MEDIA_TYPES.tar;
}

async function required(archive: Archive, name: string): Promise<Member> {
  const member = await archive(name);
  if (member === undefined) throw new Error(`${name} is missing`);
  return member;
}

function bytesOf(file: Member | LocalBlob, what: string): Promise<Buffer> {
  if (file.size > MAX_JSON_BYTES) throw new Error(`its ${what} has more than ${MAX_JSON_BYTES} bytes`);
  return buffer("digest" in file ? verified(file.open(), file) : file.open());
}

async function parse<T>(file: Member | LocalBlob, schema: z.ZodMiniType<T>, what: string): Promise<T> {
  const parsed = schema.safeParse(JSON.parse((await bytesOf(file, what)).toString()));
  if (parsed.success) return parsed.data;
  throw new Error(`its ${what} is invalid: ${z.prettifyError(parsed.error).slice(0, 300)}`);
}
