// The wire between CometBFT and its application: messages of protobuf behind their length, answered in their order.
import { once } from "node:events";
import { createServer, type Socket } from "node:net";
import { Response } from "./messages.ts";
import { type Asked, requestsOf } from "./requests.ts";

/** A key that begins to sign blocks, or ends to. */
export interface SeatChange {
  readonly key: Uint8Array;
  readonly isTaken: boolean;
}

/** What CometBFT asks of an application. Whatever is thrown ends the connection, and with it CometBFT. */
export interface Application {
  /** Never changes: after each change CometBFT makes a further block, and so would never rest. */
  readonly appHash: Uint8Array;
  height(): number;
  /** Whether a transaction of CometBFT's own pool is a reason for a block. */
  wants(transaction: Uint8Array): boolean;
  propose(): Promise<Uint8Array>;
  judge(block: Uint8Array): Promise<boolean>;
  /** Executes a block that is decided; nobody sees it before {@link Application.commit}. */
  finalize(block: Uint8Array): Promise<readonly SeatChange[]>;
  commit(): Promise<void>;
}

export interface AbciServer {
  /** Resolves with what the application threw. */
  readonly failed: Promise<unknown>;
  stop(): Promise<void>;
}

/**
 * The weight of every seat. Not 1: CometBFT rounds a third of the sum down, would take one member of four for one without
 * which no block is made, and have it catch up block by block through the consensus, ten times more slowly.
 */
export const SEAT_POWER = 100;

const [ACCEPT, REJECT] = [1, 2];

/** CometBFT asks this, followed by a node id, before it accepts or makes a connection. */
const PEER_FILTER = "/p2p/filter/id/";
type AdmitsPeer = (id: string) => boolean;

async function answer(application: Application, asked: Asked, admitsPeer: AdmitsPeer): Promise<unknown> {
  const { appHash } = application;
  switch (asked.kind) {
    case "echo":
      return asked.echo;
    case "info":
      return { lastBlockHeight: application.height(), lastBlockAppHash: appHash };
    case "initChain":
      return { appHash };
    case "query": {
      const path = asked.query?.path ?? "";
      return path.startsWith(PEER_FILTER) && !admitsPeer(path.slice(PEER_FILTER.length)) ? { code: 1 } : {};
    }
    case "checkTx":
      return { code: application.wants(asked.checkTx.tx) ? 0 : 1 };
    case "prepareProposal":
      return { txs: [await application.propose()] };
    case "processProposal": {
      const [block, ...more] = asked.txs;
      return { status: block !== undefined && more.length === 0 && (await application.judge(block)) ? ACCEPT : REJECT };
    }
    case "finalizeBlock": {
      const changes = await application.finalize(asked.txs[0] as Uint8Array);
      const validatorUpdates = changes.map(({ key, isTaken }) => ({
        pubKey: { ed25519: key },
        power: isTaken ? SEAT_POWER : 0,
      }));
      return { txResults: [{}], validatorUpdates, appHash };
    }
    case "commit":
      await application.commit();
      return {};
    default:
      return {};
  }
}

/** Serves an application on the loopback interface. */
export async function serveAbci(
  application: Application,
  port: number,
  admitsPeer: AdmitsPeer = () => true,
): Promise<AbciServer> {
  const failure = Promise.withResolvers<unknown>();
  const sockets = new Set<Socket>();
  const serve = async (socket: Socket): Promise<void> => {
    for await (const asked of requestsOf(socket)) {
      const answered = await answer(application, asked, admitsPeer).catch((error: unknown) => {
        failure.resolve(error);
        throw error;
      });
      socket.write(Response.encodeDelimited({ [asked.kind]: answered }).finish());
    }
  };
  const server = createServer({ noDelay: true }, (socket) => {
    sockets.add(socket);
    socket.once("close", () => sockets.delete(socket)).on("error", () => undefined);
    // A connection that breaks, or brings nonsense, is ended by itself.
    serve(socket).catch(() => socket.destroy());
  });
  await once(server.listen(port, "127.0.0.1"), "listening");
  return {
    failed: failure.promise,
    stop: async () => {
      for (const socket of sockets) socket.destroy();
      await new Promise((resolve) => server.close(resolve));
    },
  };
}
