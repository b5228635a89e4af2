import { createHash, randomBytes } from "node:crypto";
import { mkdir, open, readdir, rename, rm, stat, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";

const DIGEST_BYTES = 32;
const READ_BYTES = 8 * 2 ** 20;
/** The folder is looked through after this part of its greatest size was written. */
const TRIM_SHARE = 1 / 16;

/**
 * Keeps what can be made again in a folder, by keys of 64 hexadecimal digits. Any number of processes may share it. It may be
 * deleted at any time; where it cannot be written, or is damaged, things are only made again.
 */
export class DiskCache {
  readonly #folder: string;
  readonly #ending: string;
  readonly #mostBytes: number;
  #untrimmed = Number.POSITIVE_INFINITY;

  /**
   * @param ending Of its files' names; it leaves others in the folder alone.
   * @param mostBytes Beyond these, what was not used for longest is deleted.
   */
  constructor(folder: string, ending: string, mostBytes: number) {
    this.#folder = folder;
    this.#ending = ending;
    this.#mostBytes = mostBytes;
  }

  /** What is kept, or else what `make` gives. */
  readonly keep = async (key: string, make: () => Uint8Array | Promise<Uint8Array>): Promise<Uint8Array> => {
    const kept = await this.read(key);
    if (kept !== undefined) return kept;
    const made = await make();
    await this.#write(key, made);
    return made;
  };

  /** Whether there is a file for it, which is not read. */
  has(key: string): Promise<boolean> {
    return stat(this.#pathOf(key)).then(Boolean, () => false);
  }

  async read(key: string): Promise<Uint8Array | undefined> {
    const path = this.#pathOf(key);
    const bytes = await readChecked(path, key).catch(() => undefined);
    if (bytes === undefined) return undefined;
    const now = new Date();
    await utimes(path, now, now).catch(() => undefined);
    return bytes;
  }

  #pathOf(key: string): string {
    return join(this.#folder, `${key}.${this.#ending}`);
  }

  /** Whole or not at all. */
  async #write(key: string, bytes: Uint8Array): Promise<void> {
    const temporary = `${this.#pathOf(key)}.${randomBytes(8).toString("hex")}`;
    try {
      await mkdir(this.#folder, { recursive: true, mode: 0o700 });
      await writeFile(temporary, [digestOf(key, bytes), bytes], { flag: "wx", mode: 0o600 });
      await rename(temporary, this.#pathOf(key));
      this.#untrimmed += bytes.length;
      if (this.#untrimmed >= TRIM_SHARE * this.#mostBytes) await this.#trim();
    } catch {
      await rm(temporary, { force: true }).catch(() => undefined);
    }
  }

  async #trim(): Promise<void> {
    this.#untrimmed = 0;
    // Also those that a process has left half written.
    const ours = new RegExp(`^[0-9a-f]{64}\\.${this.#ending}(\\.[0-9a-f]+)?$`);
    const paths = (await readdir(this.#folder))
      .filter((name) => ours.test(name))
      .map((name) => join(this.#folder, name));
    const files = await Promise.all(
      paths.map((path) =>
        stat(path).then(
          (found) => [{ path, ...found }],
          () => [],
        ),
      ),
    );
    let bytes = 0;
    for (const { path, size } of files.flat().sort((a, b) => b.mtimeMs - a.mtimeMs)) {
      bytes += size;
      if (bytes > this.#mostBytes) await rm(path, { force: true });
    }
  }
}

/** A file's content, if it has the digest that it begins with. One part is hashed while another thread reads the next. */
async function readChecked(path: string, key: string): Promise<Uint8Array | undefined> {
  await using file = await open(path);
  const whole = Buffer.allocUnsafeSlow((await file.stat()).size);
  if (whole.length < DIGEST_BYTES) return undefined;
  const hash = createHash("sha256").update(key);
  let hashed = DIGEST_BYTES;
  for (let read = 0; read < whole.length;) {
    const next = file.read(whole, read, Math.min(READ_BYTES, whole.length - read), read);
    hash.update(whole.subarray(hashed, read));
    hashed = Math.max(hashed, read);
    const { bytesRead } = await next;
    if (bytesRead === 0) return undefined;
    read += bytesRead;
  }
  hash.update(whole.subarray(hashed));
  const isWhole = hash.digest().equals(whole.subarray(0, DIGEST_BYTES));
  return isWhole ? new Uint8Array(whole.buffer, DIGEST_BYTES) : undefined;
}

const digestOf = (key: string, bytes: Uint8Array): Buffer => createHash("sha256").update(key).update(bytes).digest();
