import type { Hex, TaskInput } from "@conun/vm";
import { filesArgument, inputFilesOf } from "../../files/file-list.ts";
import type { StoredFile } from "../../files/stored-file.ts";
import { encryptBlob, wholeOf } from "../../private/blobs.ts";
import type { EncryptedImage, LoadedProgram } from "../../requester/plan/program.ts";
import { decodeContainerProgram, encodeContainerProgram } from "../../runtimes/container-program.ts";
import type { Storage } from "../../storage/storage.ts";
import { type KeyOf, storageKeys, storageSecretOf } from "./storage-keys.ts";

type Publish = NonNullable<LoadedProgram["publish"]>;

interface Publication {
  readonly secret: Hex | undefined;
  readonly until: number;
  readonly image: Promise<EncryptedImage | undefined>;
}

/** What a job's files are in storage, by the CIDs that its tasks name. */
export type UploadedFiles = ReadonlyMap<string, StoredFile>;

/** After this time an image is published again, which renews its place in storage. */
const PUBLISHED_MS = 600_000;

/** Programs that differ only in their resources share the function that publishes their image. */
const publications = new WeakMap<Publish, Publication>();

/**
 * Encrypts and stores the programs and input files of a user's scheduled jobs. Programs and tasks name the plaintext until they are
 * sent, so that seeds and the reuse of results do not depend on the user's keys.
 */
export class JobUploads {
  /** Undefined for a private job. That brings its own keys, because the server sees invitations and could derive these. */
  readonly secret: Hex | undefined;
  readonly #keyOf: KeyOf | undefined;
  readonly #storage: Storage;

  constructor(storage: Storage, { validator, isPrivate }: { readonly validator: string; readonly isPrivate: boolean }) {
    this.secret = isPrivate ? undefined : storageSecretOf(validator);
    this.#keyOf = this.secret && storageKeys(this.secret);
    this.#storage = storage;
  }

  /** @returns The program as machines get it. That of an earlier job is in storage already, and stays as it is. */
  async storeImage({ bytes, publish }: LoadedProgram, signal?: AbortSignal): Promise<Uint8Array> {
    const image = publish && (await this.#publish(publish, signal));
    return image ? encodeContainerProgram({ ...decodeContainerProgram(bytes), ...image }) : bytes;
  }

  /**
   * All WebAssembly programs of a user have one key, so that scripts still share the blocks of their engine.
   *
   * @returns Undefined for a private job.
   */
  async encryptProgram(bytes: Uint8Array): Promise<{ readonly key: Hex; readonly encrypted: Uint8Array } | undefined> {
    const key = await this.#keyOf?.("program");
    return key && { key, encrypted: await wholeOf(encryptBlob({ key, size: bytes.length }, [bytes])) };
  }

  async storeFiles(
    { uploadFiles }: LoadedProgram,
    files: readonly StoredFile[],
    signal: AbortSignal | undefined,
  ): Promise<UploadedFiles> {
    const uploaded = await uploadFiles?.(this.#storage, files, signal, this.#keyOf);
    return new Map(files.map((file) => [file.cid, uploaded?.get(file.cid) ?? file]));
  }

  #publish(publish: Publish, signal: AbortSignal | undefined): Publication["image"] {
    const { secret } = this;
    const begin = (): Publication["image"] => {
      const image = publish(this.#storage, { private: secret === undefined, blobKey: this.#keyOf, signal }).then(
        (one) => one ?? undefined,
      );
      publications.set(publish, { secret, until: Date.now() + PUBLISHED_MS, image });
      return image;
    };
    const earlier = publications.get(publish);
    // An earlier attempt may fail only because its own job was cancelled.
    return earlier && earlier.secret === secret && Date.now() < earlier.until ? earlier.image.catch(begin) : begin();
  }
}

/** The same task, with a list that names its files as they are stored. */
export function withUploadedFiles(input: TaskInput, uploaded: UploadedFiles | undefined): TaskInput {
  const { args = [] } = input;
  const list = uploaded && inputFilesOf(args);
  if (list === undefined) return input;
  const storedAs = (file: StoredFile): StoredFile => uploaded?.get(file.cid) ?? file;
  const files = list.files.map(([path, file]) => [path, storedAs(file)] as const);
  return {
    ...input,
    args: args.with(0, filesArgument({ ...list, stream: list.stream && storedAs(list.stream), files })),
  };
}
