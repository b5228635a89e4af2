import { Zip, ZipDeflate } from "fflate";
import { systemOf } from "../../core/earn/files.ts";
import { filesOf, noteOf } from "../../core/result-files.ts";
import { recallPosted } from "../../data/posted.ts";
import { downloadWords as t } from "../../text/download.ts";
import { type Download, walk } from "./walk.ts";

/** What an archive of this format can hold, with some room. */
const MOST_FILES = 60_000;
const MOST_BYTES = 3_500_000_000;
/** Bytes after which what is packed goes from memory to where the browser keeps its files. */
const SPILL = 8_000_000;
const LEVEL = 4;

/** An archive that is written piece by piece. */
class Archive {
  readonly #parts: Blob[] = [];
  #chunks: Uint8Array[] = [];
  #held = 0;
  #files = 0;
  #bytes = 0;
  readonly #zip = new Zip((error, chunk) => {
    if (error !== null) throw error;
    this.#chunks.push(chunk);
    this.#held += chunk.length;
    this.#bytes += chunk.length;
    if (this.#held >= SPILL) this.#spill();
  });

  get isFull(): boolean {
    return this.#files >= MOST_FILES || this.#bytes >= MOST_BYTES;
  }

  add(name: string, content: Uint8Array): void {
    const file = new ZipDeflate(name, { level: LEVEL });
    this.#zip.add(file);
    file.push(content, true);
    this.#files++;
  }

  end(): readonly Blob[] {
    this.#zip.end();
    this.#spill();
    return this.#parts;
  }

  #spill(): void {
    this.#parts.push(new Blob(this.#chunks as BlobPart[]));
    this.#chunks = [];
    this.#held = 0;
  }
}

/** A ZIP archive with the files of each result. */
export async function write(download: Download): Promise<void> {
  const { job, take } = download;
  const { paths } = (await recallPosted(job.id)) ?? {};
  const isForLinux = systemOf(navigator) === "linux-x64";
  let archive = new Archive();
  let number = 1;
  for await (const [, results] of walk(download)) {
    const files = results.flatMap((one) =>
      one.stored
        ? [noteOf(one.index, job.tasks, t.stored(job.id))]
        : filesOf(one, job.tasks, paths?.[one.index], one.caveat, isForLinux),
    );
    for (const [name, content] of files) {
      if (archive.isFull) {
        take(archive.end(), number++);
        archive = new Archive();
      }
      archive.add(name, content);
    }
  }
  take(archive.end(), number);
}
