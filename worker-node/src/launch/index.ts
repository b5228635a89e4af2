import { spawn, spawnSync } from "node:child_process";

/** The least version that CONUN's programs run on. */
const LEAST = { major: 26, minor: 15 };
const SIGNALS = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

const tell = (message: string): boolean => process.stderr.write(`${message}\n`);

function fits(version: string): boolean {
  const [major = 0, minor = 0] = version.split(".").map(Number);
  return major > LEAST.major || (major === LEAST.major && minor >= LEAST.minor);
}

/** Runs a file on another Node, as if it were this process: same arguments, terminal, signals and end. */
function become(node: string, file: string): void {
  const args = [file, ...process.argv.slice(2)];
  // From Node 22.15 on no process has to wait beside it. A failure would abort this one without a word of ours.
  if (process.execve !== undefined && process.platform !== "win32" && spawnSync(node, ["--version"]).status === 0) {
    process.execve(node, [node, ...args], process.env);
  }
  const child = spawn(node, args, { stdio: "inherit" });
  const atTerminal = process.stdin.isTTY || process.stdout.isTTY || process.stderr.isTTY;
  for (const signal of SIGNALS) {
    // A terminal's ctrl-C reaches both processes; handed on, it would count as the second one, which ends all at once.
    process.on(signal, () => (signal === "SIGINT" && atTerminal ? undefined : child.kill(signal)));
  }
  // Windows sends Ctrl-Break to both processes, and would end the other one with this one.
  process.on("SIGBREAK", () => undefined);
  child.once("error", ({ message }) => {
    tell(`${node} does not start: ${message}. Install Node ${LEAST.major} from https://nodejs.org.`);
    process.exitCode = 1;
  });
  child.once("exit", (code, signal) => {
    for (const name of SIGNALS) process.removeAllListeners(name);
    if (signal === null) process.exitCode = code ?? 1;
    else process.kill(process.pid, signal);
  });
}

/** Milliseconds that a program has to end by itself once its work is done. */
const LATE_MS = 300;

/**
 * Ends the process once all is printed, whatever still runs. Node goes on connecting to a dead host for ten seconds after the
 * request was given up, and what is left of a failed start would keep a service from starting it again.
 */
export function endSoon(): void {
  const end = (): unknown => setTimeout(() => process.exit(), LATE_MS).unref();
  process.stdout.write("", () => process.stderr.write("", end));
}

/**
 * Starts a program: here where this Node will do, otherwise on the one that CONUN keeps for itself.
 *
 * @param file The program's own file, which is run again on the other Node.
 * @param main The program.
 */
export async function launch(file: string, main: () => Promise<void>): Promise<void> {
  if (fits(process.versions.node)) return main();
  const { ownNode } = await import("./own-node.ts");
  const node = ownNode(tell);
  if (node !== undefined) return become(node, file);
  tell(`CONUN needs Node 26.15 or newer and could not fetch one of its own: install it from https://nodejs.org.`);
  process.exitCode = 1;
}
