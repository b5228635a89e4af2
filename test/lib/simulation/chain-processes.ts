// Gives a simulated chain to whoever starts anvil.
import childProcess, { type SpawnOptions } from "node:child_process";
import { EventEmitter } from "node:events";
import { basename } from "node:path";
import { PassThrough } from "node:stream";
import { SimulatedChain } from "./chain.ts";
import { holdClock } from "./idle.ts";
import { RpcEndpoint } from "./rpc-endpoint.ts";

async function serve(args: readonly string[], idleSeconds: number): Promise<{ url: string; stop(): Promise<void> }> {
  const chain = await SimulatedChain.start(args, idleSeconds);
  const endpoint = await RpcEndpoint.open((body) => chain.answer(body), Number(args[args.indexOf("--port") + 1]));
  return {
    url: endpoint.url,
    stop: () => {
      endpoint.close();
      return chain.stop();
    },
  };
}

/** What `startAnvil` uses of a child process. */
function childOf(args: readonly string[], idleSeconds: number): EventEmitter {
  const [child, stdout] = [new EventEmitter(), new PassThrough()];
  const serving = holdClock(serve(args, idleSeconds));
  serving.then(
    ({ url }) => stdout.write(`Listening on ${new URL(url).host}\n`),
    (error: unknown) => child.emit("error", error),
  );
  const kill = (): void =>
    void serving
      .then(({ stop }) => stop())
      .then(
        () => child.emit("close"),
        () => undefined,
      );
  return Object.assign(child, { stdout, kill });
}

/** @param idleSeconds Tells the seconds between two blocks of a new chain while nobody sends a transaction. */
export function simulateChainProcesses(idleSeconds: () => number): void {
  const { spawn } = childProcess;
  const replaced = (file: string, args: string[], options: SpawnOptions) => {
    // The real anvil behind a simulated chain is the one with an IPC socket.
    const isChain = basename(file, ".exe") === "anvil" && !args.includes("--ipc");
    return isChain ? childOf(args, idleSeconds()) : spawn(file, args, options);
  };
  childProcess.spawn = replaced as typeof spawn;
}
