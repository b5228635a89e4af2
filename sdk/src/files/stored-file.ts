// A task's input or output file in storage: docs/design/formats.md, "Files of container tasks".
import type { Hex } from "@conun/vm";
import { streamObject } from "../storage/read/stream.ts";
import type { GetOptions, Storage } from "../storage/storage.ts";

export interface StoredFile {
  /** Of the content, or of its ciphertext if there is a `key`. */
  readonly cid: string;
  /** Bytes of the content, before encryption. */
  readonly size: number;
  readonly key?: Hex | undefined;
}

/** Where stored files are read. */
export interface FileSource extends Pick<GetOptions, "providers" | "signal"> {
  readonly storage: Storage;
}

/** Streams a file's verified content. It is complete only if the stream ends without an error. @throws StorageError */
export async function* readStoredFile({ cid, size, key }: StoredFile, source: FileSource): AsyncGenerator<Uint8Array> {
  if (key === undefined) return yield* streamObject({ cid, size }, source.storage, source);
  const { decryptBlob, encryptedBlobSize } = await import("../private/blobs.ts");
  yield* decryptBlob({ key, size }, streamObject({ cid, size: encryptedBlobSize(size) }, source.storage, source));
}
