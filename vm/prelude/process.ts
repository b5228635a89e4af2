import { Buffer } from "./bytes.ts";
import { Emitter, type Listener } from "./events.ts";
import { readFileSync } from "./files.ts";
import * as system from "./system.ts";

interface Stream {
  readonly fd: number;
  readonly isTTY: boolean;
  write(data: string | Uint8Array): boolean;
  end(data?: string | Uint8Array): void;
  on(): Stream;
}

const stream = (fd: number): Stream => ({
  fd,
  isTTY: false,
  write(data: string | Uint8Array): boolean {
    system.write(fd, typeof data === "string" ? system.encode(data) : data);
    return true;
  },
  end(data?: string | Uint8Array): void {
    if (data !== undefined) this.write(data);
  },
  on() {
    return this;
  },
});

/** Standard input: all at once for listeners, in pieces for loops. */
const stdin = {
  fd: 0,
  isTTY: false,
  encoding: undefined as string | undefined,
  setEncoding(encoding: string) {
    this.encoding = encoding;
    return this;
  },
  resume() {
    return this;
  },
  on(event: string, listener: Listener) {
    if (event === "data") {
      Promise.resolve().then(() => {
        const all = readFileSync(0, this.encoding);
        if (all.length > 0) listener(all);
      });
    }
    if (event === "end" || event === "close") Promise.resolve().then(() => Promise.resolve().then(() => listener()));
    return this;
  },
  async *[Symbol.asyncIterator]() {
    for (;;) {
      const part = new Buffer(65_536);
      const length = system.read(0, part);
      if (length === 0) return;
      const bytes = new Buffer(part.subarray(0, length));
      yield this.encoding === undefined ? bytes : bytes.toString();
    }
  },
};

const nothing = (): void => {};
/** Read when they are first asked for: a snapshot has none yet. */
let argv: string[] | undefined;

const events = new Emitter();
let isExiting = false;

/** Ends the task, after the listeners of `exit`, which may change the exit code. */
function exit(code?: number): never {
  if (code !== undefined) process.exitCode = code;
  if (!isExiting) {
    isExiting = true;
    events.emit("exit", process.exitCode ?? 0);
  }
  return system.exit(process.exitCode ?? 0);
}

const properties = {
  get argv(): string[] {
    argv ??= system.argumentsOf();
    return argv;
  },
  set argv(others: string[]) {
    argv = others;
  },
  env: Object.fromEntries(
    system.variables().map((text) => [text.slice(0, text.indexOf("=")), text.slice(text.indexOf("=") + 1)]),
  ),
  platform: "wasi",
  arch: "wasm32",
  version: "v24.0.0",
  versions: { node: "24.0.0" },
  pid: 1,
  exitCode: undefined as number | undefined,
  stdin,
  stdout: stream(1),
  stderr: stream(2),
  cwd: () => "/",
  exit,
  nextTick: (callback: Listener, ...values: unknown[]) => {
    Promise.resolve().then(() => callback(...values));
  },
  hrtime: Object.assign(() => [0, 0], { bigint: () => 0n }),
  memoryUsage: () => ({ rss: 0, heapTotal: 0, heapUsed: 0, external: 0 }),
  emitWarning: nothing,
};

export const process: Emitter & typeof properties = Object.setPrototypeOf(properties, events);
