import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { createInterface } from "node:readline";

/** An answer as JSON, without its braces, id and version: `"result":…` or `"error":…`. */
export type Answer = string;

/** A connection to anvil's IPC socket, which costs a fraction of HTTP. It takes one request at a time. */
export class AnvilLink {
  readonly #socket: Socket;
  #waiting: PromiseWithResolvers<Answer> | undefined;

  private constructor(socket: Socket) {
    this.#socket = socket;
    createInterface({ input: socket })
      .on("line", (line) => this.#waiting?.resolve(line.slice(line.search(/"(result|error)":/), -1)))
      .on("error", () => undefined);
    socket.once("close", () => this.#waiting?.reject(new Error("anvil has closed the connection.")));
  }

  static async open(path: string): Promise<AnvilLink> {
    const socket = connect(path);
    await once(socket, "connect");
    return new AnvilLink(socket);
  }

  send(method: string, params: readonly unknown[]): Promise<Answer> {
    if (this.#socket.destroyed) return Promise.reject(new Error("anvil has stopped."));
    this.#waiting = Promise.withResolvers();
    this.#socket.write(JSON.stringify({ jsonrpc: "2.0", id: 0, method, params }));
    return this.#waiting.promise;
  }

  close(): void {
    this.#socket.destroy();
  }
}
