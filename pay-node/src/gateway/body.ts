import { comeBack, Problem } from "../problem.ts";
import { LIMITS, READING_BYTES } from "./limits.ts";

/** In which a body has to arrive. */
const READ_MS = 30_000;

/** Reads the bodies of requests, with bounded memory however many come at once. */
export class Bodies {
  #reading = 0;

  /** @throws Problem */
  async read({ body, headers }: Request): Promise<Uint8Array> {
    const tooLarge = () => new Problem(413, "TOO_LARGE", `A body may have ${LIMITS.bodyBytes} bytes.`);
    if (Number(headers.get("content-length")) > LIMITS.bodyBytes) throw tooLarge();
    const chunks: Uint8Array[] = [];
    let bytes = 0;
    const write = (chunk: Uint8Array): void => {
      bytes += chunk.length;
      this.#reading += chunk.length;
      if (bytes > LIMITS.bodyBytes) throw tooLarge();
      if (this.#reading > READING_BYTES) throw comeBack(5, "BUSY", "Too much is being sent at once.");
      chunks.push(chunk);
    };
    try {
      // Cancelled, the connection would end before the answer is sent.
      await body?.pipeTo(new WritableStream({ write }), { signal: AbortSignal.timeout(READ_MS), preventCancel: true });
      return Buffer.concat(chunks);
    } catch (error) {
      throw error instanceof Problem ? error : new Problem(408, "BODY_INCOMPLETE", "The body did not arrive in time.");
    } finally {
      this.#reading -= bytes;
    }
  }
}
