import { Buffer, bytesOf, type Data } from "./bytes.ts";
import { readNanoseconds, readUptime } from "./clock.ts";
import { Emitter, type Listener } from "./events.ts";
import { readFileSync } from "./files.ts";
import * as system from "./system.ts";
import { nextTick } from "./timers.ts";

interface Stream {
  readonly fd: number;
  readonly isTTY: boolean;
  write(data: Data, ...rest: unknown[]): boolean;
  end(data?: Data): void;
  on(): Stream;
}

const stream = (fd: number): Stream => ({
  fd,
  isTTY: false,
  /** An encoding, a callback, or both may follow. */
  write(data: Data, ...rest: unknown[]): boolean {
    system.write(fd, bytesOf(data, rest[0]));
    const done = rest.at(-1);
    if (typeof done === "function") nextTick(done as Listener);
    return true;
  },
  end(data?: Data): void {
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
    // As one text, so that no character is split.
    const text = this.encoding === undefined ? "" : readFileSync(0, this.encoding);
    if (text !== "") yield text;
    for (;;) {
      const part = new Buffer(65_536);
      const length = system.read(0, part);
      if (length === 0) return;
      yield new Buffer(part.subarray(0, length));
    }
  },
};

const nothing = (): void => {};
/** Read when they are first asked for: a snapshot has none yet. */
let argv: string[] | undefined;
let pid: number | undefined;

const BILLION = 1_000_000_000n;

function hrtime([seconds, nanoseconds]: readonly [number, number] = [0, 0]): [number, number] {
  const passed = readNanoseconds() - BigInt(seconds) * BILLION - BigInt(nanoseconds);
  return [Number(passed / BILLION), Number(passed % BILLION)];
}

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
  /** From the task's seed, since scripts seed their generators with it. */
  get pid(): number {
    pid ??= 2 + Math.floor(Math.random() * 2 ** 30);
    return pid;
  },
  exitCode: undefined as number | undefined,
  stdin,
  stdout: stream(1),
  stderr: stream(2),
  cwd: () => "/",
  exit,
  nextTick,
  hrtime: Object.assign(hrtime, { bigint: readNanoseconds }),
  uptime: () => readUptime() / 1000,
  memoryUsage: () => ({ rss: 0, heapTotal: 0, heapUsed: 0, external: 0 }),
  emitWarning: nothing,
};

export const process: Emitter & typeof properties = Object.setPrototypeOf(properties, events);
