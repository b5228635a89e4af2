import { encodeMessage, PROTOCOL_VERSION } from "@conun/sdk/internal";
import type { ReadonlySignal } from "@preact/signals";
import type { SeatSays } from "../../../../../worker-node/src/fleet/messages.ts";
import {
  CLOSE,
  challengeText,
  type NodeHello,
  readCoordinatorMessage,
  type Statement,
  socketUrl,
  type Terms,
  WIRE_LIMITS,
} from "../../../../../worker-node/src/fleet/public/protocol.ts";
import type { Key } from "../../../wallet/pocket.ts";
import { Tasks, type TasksOptions } from "./tasks.ts";

/**
 * Why a connection ended. `away` is any loss of it; `foreign` is a coordinator that pays on another chain. `upgradePage` and
 * `upgradeCoordinator` name the side with the lower protocol number.
 */
export type Ending = keyof typeof CLOSE | "away" | "foreign" | "upgradePage" | "upgradeCoordinator";

export interface SessionOptions extends Omit<TasksOptions, "send"> {
  readonly url: string;
  readonly key: Key;
  readonly chainId: number;
  /** Why the owner's rules forbid computing now. */
  readonly pause: ReadonlySignal<string | undefined>;
  readonly onTerms: (terms: Terms) => void;
  readonly onStatement: (statement: Statement) => void;
}

/** A page sees neither pings nor parts of a message, so this is also the most that one transfer may take. */
const SILENCE_MS = 120_000;

const endingOf = (code: number): Ending =>
  (Object.keys(CLOSE) as (keyof typeof CLOSE)[]).find((name) => CLOSE[name] === code) ?? "away";

/** Works for a coordinator over one connection, until that ends or the signal fires. */
export async function runSession(options: SessionOptions, signal: AbortSignal): Promise<Ending> {
  if (signal.aborted) return "away";
  const { url, key, memoryBytes } = options;
  const { promise: ended, resolve: end } = Promise.withResolvers<Ending>();
  const socket = new WebSocket(socketUrl(url));
  socket.binaryType = "arraybuffer";
  const send = (message: SeatSays | NodeHello, payload?: Uint8Array): void => {
    if (socket.readyState === WebSocket.OPEN) socket.send(encodeMessage(message, payload));
  };
  const tasks = new Tasks({ ...options, send });
  let isGreeted = false;
  let unsubscribe: (() => void) | undefined;
  let heardAt = Date.now();

  const greet = (nonce: string, terms: Terms): void => {
    isGreeted = true;
    options.onTerms(terms);
    const signature = key.signMessageSync(challengeText(url, nonce));
    send({ type: "hello", protocol: PROTOCOL_VERSION, address: key.address, signature, cores: 1, memoryBytes });
  };
  const receive = (data: ArrayBuffer): void => {
    const { said, payload } = readCoordinatorMessage(new Uint8Array(data));
    const isInTurn = (said.type === "challenge") !== isGreeted;
    if (!isInTurn || payload.length > WIRE_LIMITS.payloadBytes) end("invalid");
    else if (said.type === "statement") {
      options.onStatement(said.statement);
      unsubscribe ??= options.pause.subscribe((reason) => tasks.setPaused(reason !== undefined));
    } else if (said.type !== "challenge") tasks.receive(said, payload);
    else if (said.terms.protocol > PROTOCOL_VERSION) end("upgradePage");
    else if (said.terms.protocol < PROTOCOL_VERSION) end("upgradeCoordinator");
    else if (said.terms.network.chainId === options.chainId) greet(said.nonce, said.terms);
    else end("foreign");
  };
  socket.onmessage = ({ data }) => {
    heardAt = Date.now();
    try {
      if (data instanceof ArrayBuffer) receive(data);
      else end("invalid");
    } catch {
      end("invalid");
    }
  };
  socket.onclose = ({ code }) => end(endingOf(code));
  const leave = (): void => end("away");
  signal.addEventListener("abort", leave);
  // By the wall clock, because timers stand still while the device sleeps.
  const watchdog = setInterval(() => Date.now() - heardAt > SILENCE_MS && leave(), WIRE_LIMITS.beatMs);

  const ending = await ended;
  clearInterval(watchdog);
  signal.removeEventListener("abort", leave);
  unsubscribe?.();
  tasks.close();
  socket.close();
  return ending;
}
