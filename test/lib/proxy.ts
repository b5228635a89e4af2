import { createServer, type Server, type Socket, connect as tcpConnect } from "node:net";
import { Transform } from "node:stream";

/** A wire between two that can be cut. */
export interface Wire {
  readonly url: string;
  /** Ends all connections and refuses new ones, until {@link Wire.mend}. */
  cut(): void;
  mend(): void;
  /** Passes nothing on any more over the connections that stand, and says nothing of it. New ones work. */
  deaden(): void;
  /** How many pieces of what went to the server held a text. */
  seen(text: string): number;
  stop(): Promise<void>;
}

/**
 * Passes TCP connections on to a server of this machine.
 *
 * @param slow Pieces of what goes to the server that hold a text come later by some milliseconds.
 */
export async function openWire(target: string, slow?: { readonly text: string; readonly ms: number }): Promise<Wire> {
  const { port } = new URL(target);
  const sockets = new Set<Socket>();
  const sent: string[] = [];
  let whole = true;
  const server = createServer((near) => {
    if (!whole) {
      near.resetAndDestroy();
      return;
    }
    const far = tcpConnect(Number(port), "127.0.0.1");
    near.on("data", (piece: Buffer) => void sent.push(piece.toString("latin1")));
    for (const [one, other] of [
      [near, far],
      [far, near],
    ] as const) {
      sockets.add(one);
      one.on("error", () => other.destroy());
      one.on("close", () => {
        sockets.delete(one);
        other.destroy();
      });
    }
    far.pipe(near);
    if (slow === undefined) near.pipe(far);
    else near.pipe(delaying(slow)).pipe(far);
  });
  const destroy = () => {
    for (const socket of sockets) socket.destroy();
  };
  return {
    url: `http://127.0.0.1:${await listen(server)}`,
    cut: () => {
      whole = false;
      destroy();
    },
    mend: () => {
      whole = true;
    },
    deaden: () => {
      for (const socket of sockets) socket.unpipe().removeAllListeners("data").pause();
    },
    seen: (text) => sent.filter((piece) => piece.includes(text)).length,
    stop: async () => {
      destroy();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}

function delaying({ text, ms }: { readonly text: string; readonly ms: number }): Transform {
  return new Transform({
    transform(piece: Buffer, _encoding, done) {
      if (piece.includes(text)) setTimeout(done, ms, undefined, piece);
      else done(undefined, piece);
    },
  });
}

function listen(server: Server): Promise<number> {
  return new Promise((resolve, reject) => {
    server.once("error", reject);
    server.listen(0, "127.0.0.1", () => {
      const address = server.address();
      if (address === null || typeof address === "string") reject(new Error("the wire has no port"));
      else resolve(address.port);
    });
  });
}
