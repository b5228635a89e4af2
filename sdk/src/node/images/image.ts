// An OCI image on this machine, and the checks of its blobs.
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { failure } from "../../errors/failure.ts";
import { type ContainerProgram, type ImageBlob, MAX_LAYERS } from "../../runtimes/container-program.ts";
import { totalSize } from "../../sizes.ts";
import { noteStreamed } from "../garbage.ts";
import { digestOf } from "../packages/download.ts";

export type ByteStream = AsyncIterable<Uint8Array>;
export type ImagePlatform = ContainerProgram["platform"];
export type Descriptor = Pick<ImageBlob, "mediaType" | "digest" | "size">;

/** A layer or an image configuration that can be read any number of times. */
export interface LocalBlob extends Descriptor {
  /** It holds only public packages, so a private job need not encrypt it. */
  readonly isPublic?: boolean | undefined;
  /** The bytes are not checked against the digest. */
  open(): ByteStream;
}

export interface LocalImage {
  readonly platform: ImagePlatform;
  readonly config: LocalBlob;
  readonly layers: readonly LocalBlob[];
}

/** The part of a container program that names an image in storage. */
export type StoredImage = Pick<ContainerProgram, "platform" | "config" | "layers">;

export const DEFAULT_PLATFORM: ImagePlatform = "linux/amd64";
/** In the order of preference. */
export const PLATFORMS: readonly ImagePlatform[] = [DEFAULT_PLATFORM, "linux/arm64"];
/** The search path of an image that sets none. */
export const DEFAULT_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";
/** The time of a task's files. Tools such as gzip copy it into their output, and ZIP archives cannot hold one before 1980. */
export const FILE_TIME: Date = new Date("2000-01-01T00:00:00Z");
export const MAX_IMAGE_BYTES: number = 64 * 2 ** 30;
/** The limit of an index, a manifest or a configuration. */
export const MAX_JSON_BYTES: number = 4 * 2 ** 20;

export const MEDIA_TYPES = {
  manifest: "application/vnd.oci.image.manifest.v1+json",
  config: "application/vnd.oci.image.config.v1+json",
  tar: "application/vnd.oci.image.layer.v1.tar",
  gzip: "application/vnd.oci.image.layer.v1.tar+gzip",
  zstd: "application/vnd.oci.image.layer.v1.tar+zstd",
} as const;

/** The path of a blob in an OCI layout. */
export const blobPath = (digest: string): string => `blobs/${digest.replace(":", "/")}`;

/** Throws `IMAGE_INVALID` for an image with too many layers or bytes. */
export function checkImageSize(layers: readonly { readonly size: number }[], maxBytes: number = MAX_IMAGE_BYTES): void {
  const hint = "Use a smaller image.";
  if (layers.length > MAX_LAYERS) {
    throw failure("IMAGE_INVALID", `The image has ${layers.length} layers; the limit is ${MAX_LAYERS}.`, { hint });
  }
  if (totalSize(layers) > maxBytes) {
    throw failure("IMAGE_INVALID", `The image has ${totalSize(layers)} bytes; the limit is ${maxBytes}.`, { hint });
  }
}

/** Reads a file, or `size` bytes of it from `start`. It is opened only when the first bytes are needed. */
export async function* fileStream(path: string, start = 0, size: number = Number.POSITIVE_INFINITY): ByteStream {
  if (size > 0) yield* createReadStream(path, { start, end: start + size - 1, highWaterMark: 2 ** 20 });
}

export function memoryBlob(mediaType: string, bytes: Uint8Array): LocalBlob {
  return {
    mediaType,
    digest: `sha256:${digestOf(bytes)}`,
    size: bytes.length,
    async *open() {
      yield bytes;
    },
  };
}

export const jsonBlob = (mediaType: string, value: unknown): LocalBlob =>
  memoryBlob(mediaType, Buffer.from(JSON.stringify(value)));

/** Computes the digest and size of the stream that passes through it. */
export class Digester {
  readonly #hash = createHash("sha256");
  size = 0;

  async *through(content: ByteStream): ByteStream {
    for await (const part of content) {
      this.#hash.update(part);
      this.size += part.length;
      noteStreamed(part.length);
      yield part;
    }
  }

  get digest(): string {
    return `sha256:${this.#hash.copy().digest("hex")}`;
  }
}

export async function measure(content: ByteStream, signal?: AbortSignal): Promise<Pick<Descriptor, "digest" | "size">> {
  const digester = new Digester();
  for await (const _ of digester.through(content)) signal?.throwIfAborted();
  return { digest: digester.digest, size: digester.size };
}

/** Passes a blob's content on, and throws `IMAGE_INVALID` instead of ending if it has another digest or size. */
export async function* verified(
  content: ByteStream,
  { digest, size }: Pick<Descriptor, "digest" | "size">,
): ByteStream {
  const digester = new Digester();
  for await (const part of digester.through(content)) {
    if (digester.size > size) break;
    yield part;
  }
  if (digester.size === size && digester.digest === digest) return;
  throw failure("IMAGE_INVALID", `The image's blob ${digest} does not match its digest or size.`, {
    hint: "It is damaged, or its files changed while they were read. Try again, save the image again, or delete the folder `images` in the cache.",
  });
}
