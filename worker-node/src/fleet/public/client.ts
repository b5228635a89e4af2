import { describeError } from "@conun/sdk";
import { encodeMessage, PROTOCOL_VERSION, plainText, protocolMismatch, sleep } from "@conun/sdk/internal";
import { RateLimit } from "@conun/sdk/internal/node";
import { proxyAgentFor } from "@conun/sdk/node";
import type { BaseWallet } from "ethers";
import { type ClientOptions, WebSocket } from "ws";
import type { SeatSays } from "../messages.ts";
import { keepConnecting, untilClosed } from "../reconnect.ts";
import {
  CLOSE,
  type CoordinatorMessage,
  challengeText,
  type NodeHello,
  readCoordinatorMessage,
  SOCKET_OPTIONS,
  type Statement,
  socketUrl,
  type Terms,
  WIRE_LIMITS,
} from "./protocol.ts";

export type Order = Exclude<CoordinatorMessage, { type: "challenge" | "statement" }>;
export type Say = (said: SeatSays, payload?: Uint8Array) => void;

/** Runs the tasks of one connection. */
export interface Orders {
  /** Throws to end the connection. */
  hear(order: Order, payload: Uint8Array): void;
  stop(): Promise<void>;
}

export interface NodeOptions extends Pick<NodeHello, "cores" | "memoryBytes"> {
  /** As `coordinatorUrl` spells it. */
  readonly url: string;
  readonly key: BaseWallet;
  /** Called each time that the coordinator admits the node. */
  readonly open: (say: Say) => Orders;
  readonly onStatement: (statement: Statement, terms: Terms) => void;
  readonly onDisconnect: (why: string) => void;
  readonly socket?: ClientOptions | undefined;
}

/** What may wait for a coordinator that does not read. */
const UNSENT = { messages: 4096, bytes: 2 ** 30 } as const;
/** Each statement may be printed and saved, so those beyond this rate are ignored. */
const STATEMENTS = { burst: 5, perSecond: 0.2 } as const;

/** Two machines with one key would keep replacing each other, and an exclusion seldom ends. */
const LONG_PAUSE = { codes: [CLOSE.excluded, CLOSE.replaced] as readonly number[], minutes: 10 } as const;

/** Computes for a public coordinator, and reconnects, until the signal fires. */
export function runNode(options: NodeOptions, signal: AbortSignal): Promise<void> {
  return keepConnecting(async () => {
    let isRefused = false;
    const onClose = (code: number): void => {
      isRefused = LONG_PAUSE.codes.includes(code);
    };
    const why = await connect(options, onClose, signal).catch(
      (error: unknown) => `The coordinator is unreachable (${describeError(error).message}).`,
    );
    if (signal.aborted) return;
    options.onDisconnect(`${plainText(why, 300)} Trying again${isRefused ? ` in ${LONG_PAUSE.minutes} minutes` : ""}.`);
    if (isRefused) await sleep(LONG_PAUSE.minutes * 60_000, signal).catch(() => undefined);
  }, signal);
}

/** One connection. @returns Why it ended. */
async function connect(options: NodeOptions, onClose: (code: number) => void, signal: AbortSignal): Promise<string> {
  const { cores, key, memoryBytes, url } = options;
  const socket = new WebSocket(socketUrl(url), { ...SOCKET_OPTIONS, agent: proxyAgentFor(url), ...options.socket });
  const statements = new RateLimit(STATEMENTS);
  let terms: Terms | undefined;
  let orders: Orders | undefined;
  let fault: string | undefined;
  let unsent = 0;

  const leave = (why: string): void => {
    fault ??= why;
    socket.terminate();
  };
  const say = (said: SeatSays | NodeHello, payload?: Uint8Array): void => {
    if (socket.readyState !== WebSocket.OPEN) return;
    if (++unsent > UNSENT.messages || socket.bufferedAmount > UNSENT.bytes) leave("The coordinator reads no answers.");
    else socket.send(encodeMessage(said, payload), () => unsent--);
  };
  const hear = (said: CoordinatorMessage, payload: Uint8Array): void => {
    if (said.type === "challenge" && terms === undefined) {
      terms = said.terms;
      const mismatch = protocolMismatch(terms.protocol, { own: "this machine", peer: "the coordinator" });
      if (mismatch !== undefined) return void leave(mismatch);
      if (terms.url !== url) return void leave(`The coordinator's URL is ${terms.url}: join with that one.`);
      const signature = key.signMessageSync(challengeText(url, said.nonce));
      say({ type: "hello", protocol: PROTOCOL_VERSION, address: key.address, signature, cores, memoryBytes });
    } else if (said.type === "challenge" || terms === undefined) throw new TypeError("not in order");
    else if (said.type !== "statement") orders?.hear(said, payload);
    else if (statements.wait(url) === 0) {
      statements.charge(url, 1);
      options.onStatement(said.statement, terms);
      if (said.statement.excluded === undefined) orders ??= options.open(say);
    }
  };
  socket.once("close", onClose);
  socket.on("message", (bytes: Buffer) => {
    if (socket.readyState !== WebSocket.OPEN) return;
    try {
      const { said, payload } = readCoordinatorMessage(bytes);
      hear(said, payload);
    } catch {
      leave("The coordinator has sent an invalid message.");
    }
  });
  try {
    const why = await untilClosed(socket, WIRE_LIMITS.silenceMs, signal);
    return fault ?? why;
  } finally {
    await orders?.stop();
  }
}
