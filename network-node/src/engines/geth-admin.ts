// geth's administration has a socket that only this user can open: on a port, anybody on the machine could use it.
import { randomBytes } from "node:crypto";
import { createConnection } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";

const ANSWER_MS = 10_000;

/** Not in the member's folder: the path of a socket has about a hundred characters at most. */
export function newAdminSocket(): string {
  const name = `conun-geth-${randomBytes(8).toString("hex")}`;
  return process.platform === "win32" ? `\\\\.\\pipe\\${name}` : join(tmpdir(), name);
}

/** Has geth do something, and waits until it has. @returns Its result, or undefined if geth reports an error. */
export async function askGethAdmin<T>(
  path: string,
  method: string,
  ...params: readonly unknown[]
): Promise<T | undefined> {
  const socket = createConnection({ path, signal: AbortSignal.timeout(ANSWER_MS) }).setEncoding("utf8");
  socket.write(JSON.stringify({ jsonrpc: "2.0", id: 1, method, params }));
  let answer = "";
  // Leaving the loop closes the socket.
  for await (const part of socket as AsyncIterable<string>) {
    answer += part;
    if (part.endsWith("\n")) return (JSON.parse(answer) as { result?: T }).result;
  }
  throw new Error(`geth closed its connection before it answered ${method}`);
}
