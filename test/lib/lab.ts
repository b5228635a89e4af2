// A lab as docs/start/lab.md sets it up: a real validator, desktops and users, each with a home folder of its own.
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { membersHere } from "../../network-node/test/lib/network.ts";
import { type Program, start } from "./process.ts";
import { stepOf } from "./shown.ts";
import { until } from "./until.ts";

export const SOURCES = { conun: "cli/src/main.ts", "conun-worker": "worker-node/src/main.ts" } as const;
const START_SECONDS = 300;

/** A command line that begins with `conun` or `conun-worker`, or its words if some contain spaces. */
type Line = string | readonly string[];
export interface Given {
  readonly input?: string;
  readonly env?: Readonly<Record<string, string>>;
}

/** The page's command that begins with these words. Tests install no services, so it runs in the foreground. */
export const documentedCommand = (beginning: string): string =>
  stepOf("docs/start/lab.md", beginning).command.replace(" --service", "");

export class Computer {
  /** Its home, and the working directory of its commands. */
  readonly folder: string;
  readonly env: Readonly<Record<string, string>>;
  readonly #opened: AsyncDisposableStack;

  constructor(folder: string, opened: AsyncDisposableStack) {
    mkdirSync(folder, { recursive: true });
    this.folder = folder;
    this.#opened = opened;
    this.env = {
      CONUN_CONFIG_DIR: join(folder, "config"),
      CONUN_DATA_DIR: join(folder, "data"),
    };
  }

  /** Starts a command, which ends with the lab at the latest. */
  start(line: Line, { input, env }: Given = {}): Program {
    const [name, ...args] = typeof line === "string" ? line.split(/ +/) : line;
    const options = { name: String(name), folder: this.folder, input, env: { ...this.env, ...env } };
    const program = start(SOURCES[name as keyof typeof SOURCES], args, options);
    this.#opened.defer(async () => void (await program.end()));
    return program;
  }

  /** Runs a command that must succeed. */
  async run(line: Line, given?: Given): Promise<Program> {
    const program = this.start(line, given);
    if ((await program.ended) !== 0) throw new Error(`${line} has failed:\n${program.log}`);
    return program;
  }

  /** Runs a command that must fail. @returns Its standard error. */
  async refused(line: Line, given?: Given): Promise<string> {
    const program = this.start(line, given);
    if ((await program.ended) === 0) throw new Error(`${line} has succeeded:\n${program.out}`);
    return program.log;
  }
}

export interface Lab extends AsyncDisposable {
  readonly server: Computer;
  /** The process of `network start`. */
  readonly validator: Program;
  /** The validator's plain HTTP address on this machine. */
  readonly url: string;
  /** A computer by its name; a new one has nothing. */
  computer(name: string): Computer;
  /** Runs `network invite` with these arguments, and returns the invitation. */
  invite(args: string): Promise<string>;
  /** Invites a user, and logs in on the computer of that name. */
  user(name: string): Promise<Computer>;
  /** Joins on the computer of that name, and returns its worker once that offers containers. */
  desktop(name: string, invitation: string, options?: Given & { readonly line?: string }): Promise<Program>;
}

/** Founds and starts a lab's network on the loopback address, without the optional index. */
export async function startLab(line = "conun network start lab --closed", given?: Given): Promise<Lab> {
  const opened = new AsyncDisposableStack();
  const path = mkdtempSync(join(tmpdir(), "conun-lab-"));
  opened.defer(() => rmSync(path, { recursive: true, force: true }));
  const computer = (name: string): Computer => new Computer(join(path, name), opened);
  const server = computer("server");
  const port = (await membersHere(1))[0]?.port;
  const validator = server.start(`${line} --host 127.0.0.1 --port ${port} --no-index`, given);
  await validator.line(START_SECONDS).catch(async (error: unknown) => {
    await opened.disposeAsync();
    throw error;
  });
  const invite = async (args: string): Promise<string> => (await server.run(`conun network invite ${args}`)).out.trim();
  return {
    server,
    validator,
    url: `http://127.0.0.1:${port}`,
    computer,
    invite,
    async user(name) {
      await computer(name).run("conun login", { input: await invite(name) });
      return computer(name);
    },
    async desktop(name, invitation, { line = `conun-worker join --containers --name ${name}`, env } = {}) {
      // The default is half of the memory, which may be less than one task's limit.
      const settings = { CONUN_CONTAINERS_MEMORY_MIB: "16384", ...env };
      const worker = computer(name).start(line, { input: invitation, env: settings });
      await worker.line(START_SECONDS);
      const isOffered = (): boolean => worker.log.includes("published the worker's profile");
      await until(`${name} offers containers`, isOffered, { context: () => worker.log });
      return worker;
    },
    [Symbol.asyncDispose]: () => opened.disposeAsync(),
  };
}
