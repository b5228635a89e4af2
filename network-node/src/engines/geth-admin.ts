// geth's administration has a socket that only this user can open: on a port, anybody on the machine could use it.
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { createConnection } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";

const ANSWER_MS = 10_000;

/** Not in the member's folder: the path of a socket has about a hundred characters at most. */
export function newAdminSocket(): string {
  const name = `conun-geth-${randomBytes(8).toString("hex")}`;
  return process.platform === "win32" ? `\\\\.\\pipe\\${name}` : join(tmpdir(), name);
}

/** Has geth do something, and waits until it has. */
export async function askGethAdmin(path: string, method: string, ...params: readonly unknown[]): Promise<void> {
  const socket = createConnection(path);
  try {
    socket.write(JSON.stringify({ jsonrpc: "2.0", id: 1, method, params }));
    await once(socket, "data", { signal: AbortSignal.timeout(ANSWER_MS) });
  } finally {
    socket.destroy();
  }
}
