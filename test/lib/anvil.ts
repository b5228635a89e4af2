import { type ChildProcess, spawn } from "node:child_process";
import { realpathSync } from "node:fs";
import { createRequire } from "node:module";
import { withdrawInvitation } from "../../sdk/src/http/invitations.ts";
import { type ChainNode, MNEMONIC, request } from "./node.ts";

/** A development chain of its own for a test. */
export interface Anvil extends ChainNode {
  /** Ends the node and starts it again at the same address, with the chain as it is, or as it was when it was saved. */
  restart(saved?: unknown): Promise<void>;
  /** The chain as it is, for {@link Anvil.restart}. */
  save(): Promise<unknown>;
}

const START_MS = 20_000;
/** It would write states of old blocks to the home of whoever tests, and leave them there. */
const IN_MEMORY = ["--max-persisted-states", "0"];

/** A node for what anvil alone can do. Throws Error for any other. */
export function asAnvil(node: ChainNode): Anvil {
  if (!("save" in node)) throw new Error("this needs a development chain: see itWithAnvil");
  return node as Anvil;
}

/** Starts anvil. @param args Further arguments, like `--no-mining`. */
export function startAnvil(...args: readonly string[]): Promise<Anvil> {
  return startAnvilAt(0, ...args);
}

/** Starts anvil on a port, for data that names it. */
export async function startAnvilAt(port: number, ...args: readonly string[]): Promise<Anvil> {
  let node = await launch(port, args);
  const { url } = node;
  // An earlier test of this process may have used an invitation for the same port, which anvil would not understand.
  withdrawInvitation([url]);
  const ask = (method: string, ...params: unknown[]) => request(url, method, params);
  const save = () => ask("anvil_dumpState");
  return {
    url,
    mnemonic: MNEMONIC,
    request: ask,
    fund: async (account, wei) => void (await ask("anvil_setBalance", account, `0x${wei.toString(16)}`)),
    save,
    restart: async (saved) => {
      const state = saved ?? (await save());
      await node.stop();
      node = await launch(Number(new URL(url).port), args);
      await ask("anvil_loadState", state);
    },
    stop: () => node.stop(),
  };
}

async function launch(port: number, args: readonly string[]): Promise<{ url: string; stop: () => Promise<void> }> {
  const child = spawn(binary(), ["--host", "127.0.0.1", "--port", String(port), ...IN_MEMORY, ...args], {
    stdio: ["ignore", "pipe", "inherit"],
  });
  const kill = () => child.kill("SIGKILL");
  process.once("exit", kill);
  const ended = new Promise<void>((resolve) => child.once("close", () => resolve()));
  const url = await listening(child);
  return {
    url,
    stop: async () => {
      process.off("exit", kill);
      kill();
      await ended;
    },
  };
}

/** The program itself: its launcher would leave it running when it is killed. */
function binary(): string {
  const root = createRequire(new URL("../../package.json", import.meta.url));
  const near = createRequire(realpathSync(root.resolve("@foundry-rs/anvil/package.json")));
  const cpu = process.arch === "x64" ? "amd64" : process.arch;
  const file = process.platform === "win32" ? "anvil.exe" : "anvil";
  return near.resolve(`@foundry-rs/anvil-${process.platform}-${cpu}/bin/${file}`);
}

function listening(child: ChildProcess): Promise<string> {
  return new Promise((resolve, reject) => {
    let output = "";
    const timer = setTimeout(() => fail(new Error(`anvil did not start:\n${output}`)), START_MS);
    const fail = (error: Error): void => {
      clearTimeout(timer);
      child.kill("SIGKILL");
      reject(error);
    };
    child.once("error", fail);
    child.once("exit", (code) => fail(new Error(`anvil ended (${code}):\n${output}`)));
    child.stdout?.on("data", (chunk: Buffer) => {
      output += chunk.toString();
      const found = /Listening on (127\.0\.0\.1:\d+)/.exec(output)?.[1];
      if (found === undefined) return;
      clearTimeout(timer);
      child.stdout?.removeAllListeners("data").resume();
      resolve(`http://${found}`);
    });
  });
}
