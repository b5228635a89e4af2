import { once } from "node:events";
import { createServer } from "node:net";
import { cliError, type cliErrors } from "../errors.ts";
import { runningNetwork } from "./name.ts";

/** A port that something is about to listen on. */
export interface WantedPort {
  /** 0: any free one. */
  readonly port: number;
  /** What needs it: `chain`. */
  readonly purpose: string;
  /** The option that names another one. */
  readonly option: string;
  /** The error's code if somebody else has it. */
  readonly code: keyof typeof cliErrors;
}

/** Makes sure that ports are free. Throws CliError that names all that are not, who has them if that is known, and the options. */
export async function requireFreePorts(wanted: readonly WantedPort[], host = "127.0.0.1"): Promise<void> {
  const taken: WantedPort[] = [];
  for (const one of wanted) if (one.port !== 0 && (await isTaken(one.port, host))) taken.push(one);
  const [first] = taken;
  if (first === undefined) return;
  const { rpc = [], storage = [] } = (await runningNetwork()) ?? {};
  const local = new Set([...rpc, ...storage].map((url) => Number(new URL(url).port)));
  const isLocal = taken.every(({ port }) => local.has(port));
  const ports = taken.map(({ port, purpose }) => `port ${port} (${purpose})`).join(" and ");
  const options = taken.map(({ option }) => `${option} 0`).join(" ");
  throw cliError(first.code, `${isLocal ? "A running local network" : "Another program"} is using ${ports}.`, {
    hint: `Stop it, or use free ports: ${options}`,
  });
}

/** Starts a server at the port that was named; else at its usual one, or at a free one if that is taken. */
export async function atUsualPort<T>(named: number | undefined, usual: number, start: (port: number) => Promise<T>) {
  if (named !== undefined) return start(named);
  if (await isTaken(usual, "127.0.0.1")) return start(0);
  // Another network that starts just now may have been quicker.
  return start(usual).catch((error: unknown) => {
    if ((error as { code?: string }).code !== "PAY_PORT_UNUSABLE") throw error;
    return start(0);
  });
}

async function isTaken(port: number, host: string): Promise<boolean> {
  const server = createServer().listen(port, host);
  try {
    await once(server, "listening");
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EADDRINUSE"; // what else is wrong says who needs it
  } finally {
    server.close();
  }
}
