import { createZstdDecompress } from "node:zlib";
import { failure } from "../../errors/failure.ts";
import type { ByteStream } from "./image.ts";
import { transformed } from "./layers.ts";

/** Decodes all frames; a `zstd:chunked` layer has one for each file. @throws ConunError `IMAGE_INVALID` */
export async function* unzstd(content: ByteStream): ByteStream {
  try {
    yield* transformed(content, createZstdDecompress());
  } catch (cause) {
    if (!/^Z(STD)?_/.test(String((cause as NodeJS.ErrnoException).code))) throw cause;
    throw failure("IMAGE_INVALID", "A layer of the image is not valid zstd data.", { cause });
  }
}
