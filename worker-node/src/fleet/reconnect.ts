import { once } from "node:events";
import { backoffDelay, sleep } from "@conun/sdk/internal";
import type { WebSocket } from "ws";

/** Time between two attempts. */
const PAUSE_MS = { first: 1000, most: 30_000 } as const;

/**
 * Repeats `connect` until the signal fires.
 *
 * @param coordinators How many it tries in turn: the pause grows once all have failed.
 */
export async function keepConnecting(
  connect: () => Promise<void>,
  signal: AbortSignal,
  coordinators: () => number = () => 1,
): Promise<void> {
  let failedRounds = 0;
  for (let tries = 1; !signal.aborted; tries++) {
    const began = Date.now();
    await connect();
    if (Date.now() - began > PAUSE_MS.most) failedRounds = 0;
    else if (tries % coordinators() === 0) failedRounds++;
    const pauseMs = backoffDelay(failedRounds, PAUSE_MS.first, PAUSE_MS.most);
    // Fifty machines that lost their coordinator at once do not come back at once.
    await sleep(pauseMs * (0.5 + Math.random() / 2), signal).catch(() => undefined);
  }
}

/**
 * Waits for the end of a node's new connection, and ends it when the signal fires or the pings stop.
 *
 * @returns Why it ended. Throws the socket's error.
 */
export async function untilClosed(socket: WebSocket, silenceMs: number, signal: AbortSignal): Promise<string> {
  const end = (): void => socket.close(1000, "the fleet node is stopping");
  signal.addEventListener("abort", end, { once: true });
  const silence = setTimeout(() => socket.terminate(), silenceMs);
  socket.on("ping", () => silence.refresh());
  socket.on("error", () => undefined); // `once` throws the first one
  try {
    const [status, reason] = await once(socket, "close");
    return String(reason) || `The connection ended with ${status}.`;
  } finally {
    signal.removeEventListener("abort", end);
    clearTimeout(silence);
    socket.terminate();
  }
}
