import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { cliError } from "../errors.ts";
import { anvilProgram } from "../installed.ts";
import { guard } from "./guard.ts";

export interface ChainOptions {
  /** Port on the loopback interface; 0 chooses a free one. */
  readonly port?: number;
  /** The rules of its EVM; `cancun` if left out. */
  readonly hardfork?: string;
  readonly signal?: AbortSignal;
}

export interface Chain {
  readonly rpc: string;
  readonly chainId: number;
  /** The mnemonic of its funded accounts: public, good for nothing but this chain. */
  readonly mnemonic: string;
  /** Aborts, with a CliError `CHAIN_ENDED`, when it ends without having been stopped. */
  readonly lost: AbortSignal;
  /** Ends it and waits until it has ended. */
  stop(): Promise<void>;
}

const CHAIN_ID = 31337;
const MNEMONIC = "test test test test test test test test test test test junk";
const START_TIMEOUT_MS = 20_000;

/**
 * Starts a chain for development on this machine.
 *
 * @throws CliError CHAIN_NOT_STARTED with what the chain printed.
 */
export async function startChain(options: ChainOptions = {}): Promise<Chain> {
  options.signal?.throwIfAborted();
  const args = ["--host", "127.0.0.1", "--port", String(options.port ?? 0), "--chain-id", String(CHAIN_ID)];
  args.push("--accounts", "20", "--hardfork", options.hardfork ?? "cancun", "--mnemonic", MNEMONIC, "--color", "never");
  // As real chains make them: what comes within a second shares a block.
  args.push("--block-time", "1");
  // It keeps the states of the last blocks in memory. Older ones it would write to the user's home, and leave there.
  args.push("--max-persisted-states", "0");
  // A group of its own: the terminal's ctrl-C must not end the chain before those who still have to use it.
  const child = spawn(anvilProgram(), args, {
    stdio: ["ignore", "pipe", "pipe"],
    detached: process.platform !== "win32",
  });
  const endWithUs = () => child.kill("SIGKILL");
  process.once("exit", endWithUs);
  guard(child);
  try {
    const port = await listening(child, options.signal);
    const lost = new AbortController();
    const onEnd = (code: number | null, signal: string | null) =>
      lost.abort(cliError("CHAIN_ENDED", `The local chain has ended: ${signal ?? `exit code ${code}`}.`));
    child.once("exit", onEnd);
    return {
      rpc: `http://127.0.0.1:${port}`,
      chainId: CHAIN_ID,
      mnemonic: MNEMONIC,
      lost: lost.signal,
      stop: () => {
        child.off("exit", onEnd);
        return end(child).finally(() => process.off("exit", endWithUs));
      },
    };
  } catch (error) {
    await end(child);
    process.off("exit", endWithUs);
    throw error;
  }
}

function listening(child: ChildProcess, signal?: AbortSignal): Promise<number> {
  return new Promise((resolve, reject) => {
    let printed = "";
    const fail = (what: string, cause?: unknown) =>
      reject(
        cliError("CHAIN_NOT_STARTED", `${what}${printed === "" ? "" : `: ${printed.trim().split("\n").at(-1)}`}`, {
          cause,
        }),
      );
    const timer = setTimeout(() => fail("The local chain did not answer in time"), START_TIMEOUT_MS);
    const abort = () => reject(signal?.reason);
    signal?.addEventListener("abort", abort, { once: true });
    const read = (chunk: Buffer) => {
      printed += chunk.toString();
      const port = /Listening on 127\.0\.0\.1:(\d+)/.exec(printed)?.[1];
      if (port === undefined) return;
      clearTimeout(timer);
      signal?.removeEventListener("abort", abort);
      for (const stream of [child.stdout, child.stderr]) stream?.removeAllListeners("data").resume();
      resolve(Number(port));
    };
    child.stdout?.on("data", read);
    child.stderr?.on("data", read);
    child.once("error", (error) => fail("The local chain could not be started", error));
    child.once("exit", (code) => {
      clearTimeout(timer);
      fail(`The local chain ended with code ${code}`);
    });
  });
}

async function end(child: ChildProcess): Promise<void> {
  if (child.exitCode !== null || child.signalCode !== null || child.pid === undefined) return;
  const force = setTimeout(() => child.kill("SIGKILL"), 3000);
  const ended = once(child, "exit");
  child.kill("SIGTERM");
  await ended;
  clearTimeout(force);
}
