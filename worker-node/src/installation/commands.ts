import { execFile, spawn } from "node:child_process";
import { once } from "node:events";

/** What a program of the system answered. */
export interface Answer {
  /** Its exit code; 127 if there is no such program. */
  readonly code: number;
  readonly out: string;
  readonly err: string;
}

export type Words = readonly [string, ...string[]];

/** Runs a program of the system to its end. Never rejects. */
export function ask([program, ...args]: Words, env: NodeJS.ProcessEnv = process.env): Promise<Answer> {
  return new Promise((resolve) => {
    const child = execFile(program, args, { env, windowsHide: true, maxBuffer: 2 ** 24 }, (error, out, err) =>
      resolve({ code: error === null ? 0 : (child.exitCode ?? 127), out, err: err || (error?.message ?? "") }),
    );
    child.stdin?.end();
  });
}

/** Starts a program that outlives this process, and the window that this runs in. */
export async function launch([program, ...args]: Words, env: NodeJS.ProcessEnv, cwd?: string): Promise<void> {
  const child = spawn(program, args, { env, cwd, detached: true, stdio: "ignore", windowsHide: true });
  child.unref();
  await once(child, "spawn");
}

/** A command as one can type it in a shell. */
export function typed(words: Words): string {
  const quoted = (word: string): string =>
    process.platform === "win32" ? `"${word}"` : `'${word.replaceAll("'", "'\\''")}'`;
  return words.map((word) => (/^[\w@%+=:,./\\-]+$/.test(word) ? word : quoted(word))).join(" ");
}
