import type { WebSocket } from "ws";

const FRAGMENT_BYTES = 2 ** 18;

/** Sends messages in order, and large ones in fragments, between which pings get through. */
export class FragmentSender {
  readonly #socket: WebSocket;
  readonly #onProgress: () => void;
  #queued = 0;
  #last: Promise<void> = Promise.resolve();

  /** @param onProgress Called whenever the connection has taken a fragment. */
  constructor(socket: WebSocket, onProgress: () => void) {
    this.#socket = socket;
    this.#onProgress = onProgress;
  }

  /** Resolves when the connection has taken the message, or has failed. */
  send(head: Uint8Array, payload: Uint8Array = new Uint8Array(0)): Promise<void> {
    if (this.#queued === 0 && payload.length <= FRAGMENT_BYTES) {
      return new Promise((resolve) => this.#socket.send(Buffer.concat([head, payload]), () => resolve()));
    }
    this.#queued++;
    this.#last = this.#last.then(async () => {
      this.#socket.send(head, { fin: payload.length === 0 });
      for (let at = 0; at < payload.length; at += FRAGMENT_BYTES) {
        const fin = at + FRAGMENT_BYTES >= payload.length;
        const fragment = payload.subarray(at, at + FRAGMENT_BYTES);
        if (await new Promise((done) => this.#socket.send(fragment, { fin }, done))) break;
        if (!fin) this.#onProgress();
      }
      this.#queued--;
    });
    return this.#last;
  }
}
