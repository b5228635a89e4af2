import type { Hex } from "@conun/vm";
import * as z from "zod/mini";
import { mapAtOnce } from "../../concurrent.ts";
import { encryptBlob } from "../../private/blobs.ts";
import type { ImageBlob } from "../../runtimes/container-program.ts";
import { totalSize } from "../../sizes.ts";
import { writeFile } from "../../storage/blocks/write-file.ts";
import { StorageError, storageError } from "../../storage/errors.ts";
import { limitsForNewJob } from "../../storage/protocol.ts";
import { putMissing } from "../../storage/publish/objects.ts";
import type { Storage, Stored } from "../../storage/storage.ts";
import { findOrMake } from "../packages/lock.ts";
import { type Following, megabytes } from "../packages/progress.ts";
import {
  type ByteStream,
  checkImageSize,
  type LocalBlob,
  type LocalImage,
  type StoredImage,
  verified,
} from "./image.ts";
import { readRecord, writeRecord } from "./records.ts";

export interface PublishImageOptions extends Following {
  /** Gives the key for a digest. With it, every blob is encrypted, except those of public packages. */
  readonly blobKey?: ((digest: string) => Hex | Promise<Hex>) | undefined;
}

/** Where the blobs of an image go. */
interface Destination {
  readonly verb: string;
  keeps(stored: Stored): Promise<boolean>;
  put(open: () => ByteStream): Promise<Stored>;
}

/** Blobs that the storage is asked about at the same time. Missing ones are sent one after another. */
const LOOKUPS_AT_ONCE = 4;

const storedSchema = z.object({ cid: z.string(), size: z.int() });

/**
 * Stores the blobs of an image as streams, and checks their digests. A blob whose CID this machine knows is not read again
 * while the storage has it.
 *
 * @throws ConunError `IMAGE_INVALID`; StorageError, `STORAGE_DENIED` if the service has another protocol.
 */
export async function publishImage(
  image: LocalImage,
  storage: Storage,
  options: PublishImageOptions = {},
): Promise<StoredImage> {
  const { signal } = options;
  const [size, quota] = [totalSize(image.layers), (await limitsForNewJob(storage, { signal }))?.quotaBytes];
  if (quota !== undefined && size > quota) {
    const message = `The image has ${megabytes(size)}, more than the storage service's whole quota of ${megabytes(quota)}.`;
    const hint =
      "Raise the quota (`conun storage start --quota`, or `storage_gib` of a validator), or use a smaller image.";
    throw storageError("STORAGE_FULL", message, undefined, hint);
  }
  return transfer(image, options, {
    verb: "uploading",
    keeps: (stored) => renew(stored, storage, signal),
    put: (open) => putMissing(open, storage, { signal }),
  });
}

/** What {@link publishImage} will return, without storing anything. */
export function describeImage(image: LocalImage, options: PublishImageOptions = {}): Promise<StoredImage> {
  return transfer(image, options, {
    verb: "checking",
    keeps: async () => true,
    put: (open) => writeFile(open(), async () => undefined, { signal: options.signal }),
  });
}

async function transfer(
  { platform, config, layers }: LocalImage,
  { blobKey, onProgress, signal }: PublishImageOptions,
  destination: Destination,
): Promise<StoredImage> {
  checkImageSize(layers);
  const total = totalSize([config, ...layers]);
  let done = 0;

  async function* read(blob: LocalBlob): ByteStream {
    let sent = done;
    for await (const part of verified(blob.open(), blob)) {
      sent += part.length;
      onProgress?.(`${destination.verb} the image: ${megabytes(sent)} of ${megabytes(total)}`, sent / total);
      yield part;
    }
  }

  /** Looks for the blob in the storage. @returns A function that sends it if it is missing. */
  async function lookUp(blob: LocalBlob): Promise<() => Promise<ImageBlob>> {
    const { mediaType, digest, size } = blob;
    const key = blob.isPublic ? undefined : await blobKey?.(digest);
    const record = ["stored", digest, size, key];
    const find = async (): Promise<Stored | undefined> => {
      const known = await readRecord(record, storedSchema);
      return known !== undefined && (await destination.keeps(known)) ? known : undefined;
    };
    const make = async (): Promise<Stored> => {
      const made = await destination.put(() =>
        key === undefined ? read(blob) : encryptBlob({ key, size }, read(blob)),
      );
      await writeRecord(record, made);
      return made;
    };
    const found = await find();
    return async () => {
      const stored = found ?? (await findOrMake(record, { find, make }, { onProgress, signal }));
      done += size;
      return { mediaType, digest, size, stored: { cid: stored.cid, size: stored.size }, ...(key && { key }) };
    };
  }

  const sent: ImageBlob[] = [];
  for (const send of await mapAtOnce(LOOKUPS_AT_ONCE, [...layers, config], lookUp)) sent.push(await send());
  return { platform, config: sent.pop() as ImageBlob, layers: sent };
}

/** Pins an object again. False if the storage lacks it, or takes too long to find all its blocks. */
async function renew({ cid }: Stored, storage: Storage, signal: AbortSignal | undefined): Promise<boolean> {
  try {
    if (!(await storage.has(cid, { signal }))) return false;
    await storage.pin(cid, { signal });
    return true;
  } catch (error) {
    if (error instanceof StorageError && ["STORAGE_NOT_FOUND", "STORAGE_TIMEOUT"].includes(error.code)) return false;
    throw error;
  }
}
