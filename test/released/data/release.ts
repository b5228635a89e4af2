import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { join } from "node:path";
import { pathToFileURL } from "node:url";

/** One of the two commands, as its sources have it. */
const SOURCES = { conun: "cli/src/main.ts", "conun-worker": "worker-node/src/main.ts" } as const;

/** Flags that put the services of `conun dev` on free ports. */
export const FREE_PORTS: readonly string[] = ["storage", "app", "hub", "gateway"].flatMap((name) => [
  `--${name}-port`,
  "0",
]);

/** A command that runs. */
export interface Running {
  /** What it has printed so far. */
  readonly out: string;
  readonly log: string;
  /** Resolves with the exit code, or the signal that ended it. */
  readonly ended: Promise<number | string>;
  /** Resolves with the JSON object that it prints on its first line, while it goes on. */
  first(): Promise<Record<string, unknown>>;
  signal(signal: NodeJS.Signals): void;
  end(signal: NodeJS.Signals): Promise<number | string>;
}

/** What a release was, in a checkout of its commit: its own commands, run by its own Node. */
export class Release {
  readonly #checkout: string;
  readonly #running = new Set<ChildProcess>();

  constructor(checkout: string) {
    this.#checkout = checkout;
  }

  get commit(): string {
    return execFileSync("git", ["rev-parse", "--short=8", "HEAD"], { cwd: this.#checkout }).toString().trim();
  }

  /** A module of it, by its path. */
  async module<T>(path: string): Promise<T> {
    return (await import(pathToFileURL(join(this.#checkout, path)).href)) as T;
  }

  path(...parts: string[]): string {
    return join(this.#checkout, ...parts);
  }

  /**
   * Starts a command.
   *
   * @param home Where it runs and keeps what it has, in `config` and `data`: named from there, so that no file holds a path
   * of this machine.
   * @param input What it reads from standard input.
   */
  start(command: keyof typeof SOURCES, args: readonly string[], home: string, input?: string): Running {
    const { PATH, TMPDIR, NODE_COMPILE_CACHE } = process.env;
    const env = {
      PATH,
      TMPDIR,
      NODE_COMPILE_CACHE,
      HOME: home,
      CONUN_CONFIG_DIR: "config",
      CONUN_DATA_DIR: "data",
      NO_COLOR: "1",
    };
    const child = spawn(
      this.path("node_modules/.bin/node"),
      ["--conditions=conun-source", this.path(SOURCES[command]), ...args, "--output", "json"],
      { cwd: home, env, stdio: "pipe" },
    );
    child.stdin.end(input);
    this.#running.add(child);
    let [out, log] = ["", ""];
    child.stdout.on("data", (piece: Buffer) => {
      out += piece.toString();
    });
    child.stderr.on("data", (piece: Buffer) => {
      log += piece.toString();
    });
    const ended = new Promise<number | string>((resolve) =>
      child.once("close", (code, signal) => {
        this.#running.delete(child);
        resolve(signal ?? code ?? 0);
      }),
    );
    const first = () =>
      new Promise<Record<string, unknown>>((resolve, reject) => {
        const look = () => {
          if (out.includes("\n")) resolve(JSON.parse(out.slice(0, out.indexOf("\n"))) as Record<string, unknown>);
        };
        child.stdout.on("data", look);
        look();
        void ended.then((how) => reject(new Error(`${command} ${args.join(" ")} ended with ${how}:\n${out}\n${log}`)));
      });
    return {
      get out() {
        return out;
      },
      get log() {
        return log;
      },
      ended,
      first,
      signal: (signal) => void child.kill(signal),
      end: (signal) => {
        child.kill(signal);
        return ended;
      },
    };
  }

  /** Runs a command to its end, and gives the object that it prints. */
  async run(
    command: keyof typeof SOURCES,
    args: readonly string[],
    home: string,
    input?: string,
  ): Promise<Record<string, unknown>> {
    const running = this.start(command, args, home, input);
    const how = await running.ended;
    if (how !== 0) throw new Error(`${command} ${args.join(" ")} ended with ${how}:\n${running.out}\n${running.log}`);
    return JSON.parse(running.out) as Record<string, unknown>;
  }

  /** Ends what still runs. */
  stop(): void {
    for (const child of this.#running) child.kill("SIGKILL");
  }
}
