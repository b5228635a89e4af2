import { spawn } from "node:child_process";
import { once } from "node:events";
import { stripVTControlCharacters } from "node:util";
import { failure } from "../../errors/failure.ts";
import { withoutSecrets } from "../requirements/declared.ts";

export interface ToolOptions {
  /** Added to this process's environment. */
  readonly env?: NodeJS.ProcessEnv | undefined;
  readonly cwd?: string | undefined;
  readonly signal?: AbortSignal | undefined;
  readonly onOutput?: ((text: string) => void) | undefined;
  /** The first sentence and the hint of the error if the tool fails. */
  readonly failed: {
    readonly message: string;
    readonly hint?: string;
    readonly code?: "IMAGE_INVALID" | "REQUIREMENTS_UNMET";
  };
}

const KEPT_CHARACTERS = 4_000;

/**
 * Runs a tool of this machine, and returns the end of its standard output.
 *
 * @throws ConunError `IMAGE_BUILD_FAILED`, or the given code, with the end of its standard error.
 */
export async function runTool(command: string, args: readonly string[], options: ToolOptions): Promise<string> {
  const { cwd, env, failed, onOutput, signal } = options;
  const child = spawn(command, args, {
    cwd,
    signal,
    env: { ...process.env, ...env },
    stdio: ["ignore", "pipe", "pipe"],
  });
  const said = { stdout: "", stderr: "" };
  for (const name of ["stdout", "stderr"] as const) {
    child[name].setEncoding("utf8").on("data", (text: string) => {
      said[name] = (said[name] + text).slice(-KEPT_CHARACTERS);
      onOutput?.(text);
    });
  }
  const [code] = await once(child, "close").catch((error: Error) => [error.message]);
  signal?.throwIfAborted();
  if (code === 0) return said.stdout;
  const why = stripVTControlCharacters(said.stderr || said.stdout).trim() || `${command}: ${code ?? child.signalCode}`;
  throw failure(failed.code ?? "IMAGE_BUILD_FAILED", `${failed.message}\n${withoutSecrets(why)}`, {
    ...(failed.hint && { hint: failed.hint }),
  });
}

/** Whether a tool can be started. */
export const isInstalled = (command: string): Promise<boolean> =>
  runTool(command, ["--version"], { failed: { message: "" } }).then(
    () => true,
    () => false,
  );
