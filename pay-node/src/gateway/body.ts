import { Quota } from "@conun/sdk/internal/node";
import type { Caller } from "../http/admission.ts";
import { POINTS, QUOTAS } from "../http/limits.ts";
import { comeBack, Problem } from "../problem.ts";
import { LIMITS } from "./limits.ts";

/** Reads the bodies of requests, with bounded memory however many come at once. The server ends one that is too slow. */
export class Bodies {
  readonly #arriving = new Quota(QUOTAS.bodyBytes);

  /** @throws Problem */
  async read({ body, headers }: Request, caller: Caller): Promise<Uint8Array> {
    const tooLarge = () => new Problem(413, "TOO_LARGE", `A body may have ${LIMITS.bodyBytes} bytes.`);
    if (Number(headers.get("content-length")) > LIMITS.bodyBytes) throw tooLarge();
    // One buffer, because a body may come in a million chunks of one byte.
    let buffer = Buffer.alloc(0);
    let bytes = 0;
    using held = new DisposableStack();
    const write = (chunk: Uint8Array): void => {
      const needed = bytes + chunk.length;
      if (needed > LIMITS.bodyBytes) throw tooLarge();
      if (needed > buffer.length) {
        if (!this.#arriving.hasRoom(caller.key)) throw comeBack(5, "BUSY", "Too much is being sent at once.");
        const size = Math.min(Math.max(needed, 2 * buffer.length), LIMITS.bodyBytes);
        held.defer(this.#arriving.take(caller.key, size - buffer.length));
        buffer = Buffer.concat([buffer], size);
      }
      buffer.set(chunk, bytes);
      bytes = needed;
      caller.charge(POINTS.perChunk + chunk.length * POINTS.perBodyByte);
    };
    try {
      // Cancelled, the connection would end before the answer is sent.
      await body?.pipeTo(new WritableStream({ write }), { preventCancel: true });
      return buffer.subarray(0, bytes);
    } catch (error) {
      throw error instanceof Problem ? error : new Problem(408, "BODY_INCOMPLETE", "The body did not arrive in time.");
    }
  }
}
