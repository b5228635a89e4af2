// To start a program, Node copies its own page tables, which takes 10 ms in a worker. A shell that stays needs a tenth of that.
import { spawn } from "node:child_process";
import type { Socket } from "node:net";
import { createInterface } from "node:readline";

const quoted = (word: string): string => `'${word.replaceAll("'", "'\\''")}'`;

export const shellCommand = (words: readonly string[]): string => words.map(quoted).join(" ");

/** The assignments that give these variables to the command that follows them. */
export const shellVariables = (env: NodeJS.ProcessEnv): string =>
  Object.entries(env)
    .flatMap(([name, value]) => (value === undefined ? [] : [`${name}=${quoted(value)}`]))
    .join(" ");

/** It ends with this process, and keeps it alive only while a command runs. */
class Shell {
  hasEnded = false;
  readonly #process = spawn("/bin/sh", ["-s"], {
    cwd: "/",
    env: {},
    detached: true,
    stdio: ["pipe", "pipe", "ignore"],
  });
  readonly #statuses = this.#process.stdout as Socket;
  readonly #waiting: ((hasSucceeded: boolean) => void)[] = [];

  constructor() {
    this.#process.on("error", () => this.#end()).unref();
    this.#process.stdin.on("error", () => undefined);
    this.#statuses.once("close", () => this.#end());
    createInterface(this.#statuses).on("line", (status) => {
      this.#waiting.shift()?.(status === "0");
      if (this.#waiting.length === 0) this.#statuses.unref();
    });
  }

  run(command: string): Promise<boolean> {
    this.#statuses.ref();
    this.#process.stdin.write(`{ ${command}; } </dev/null >/dev/null; echo $?; cd /\n`);
    return new Promise((resolve) => this.#waiting.push(resolve));
  }

  #end(): void {
    this.hasEnded = true;
    for (const resolve of this.#waiting.splice(0)) resolve(false);
  }
}

let shell: Shell | undefined;

/** Runs a command without any variables. Commands take turns, so it must end at once. @returns Whether it succeeded. */
export function runInShell(command: string): Promise<boolean> {
  if (shell === undefined || shell.hasEnded) shell = new Shell();
  return shell.run(command);
}
