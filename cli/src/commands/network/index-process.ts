import { spawn } from "node:child_process";
import { once } from "node:events";
import { setPriority } from "node:os";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import type { StartIndex } from "@conun/network-node/internal";
import { guard } from "../../local/guard.ts";

/** It builds the subgraph first, and reads all history at each start: blocks and jobs come before that. */
const NICE = 15;

/** No package brings graph-node along. */
export const canIndex: boolean = import.meta.url.endsWith(".ts");

/** Runs the subgraph of a checkout for a member. */
export const startIndex: StartIndex = async (place, signal) => {
  if (!canIndex) throw new Error("it runs from a clone of the repository only.");
  const script = fileURLToPath(new URL("../../../../scripts/start.ts", import.meta.url));
  const args = ["--conditions=conun-source", script, "subgraph", "subgraph/node/serve.ts", JSON.stringify(place)];
  const child = spawn(process.execPath, args, { stdio: ["ignore", "pipe", "ignore"], detached: true });
  guard(child, "SIGTERM");
  const ended = once(child, "close");
  await once(child, "spawn");
  setPriority(child.pid as number, NICE);
  const stop = async (): Promise<void> => {
    child.kill("SIGTERM");
    await ended;
  };
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  const told = async (): Promise<{ readonly url?: string; readonly why?: string }> =>
    JSON.parse((await lines.next()).value ?? '{"why":"its process has ended."}');
  signal.addEventListener("abort", stop);
  const { url, why } = await told().finally(() => signal.removeEventListener("abort", stop));
  if (url !== undefined) return { url, stop, lost: told().then((last) => new Error(last.why)) };
  await stop();
  throw new Error(why);
};
