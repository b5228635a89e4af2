/**
 * What scripts find beside the language: the part of Node that makes sense without a network and without processes. Runs
 * before the script, which is the second argument: `node /fit.js ...`.
 */
import { Buffer, TextDecoder, TextEncoder } from "./bytes.ts";
import { readUptime, startTime } from "./clock.ts";
import { console } from "./console.ts";
import { installDates } from "./dates.ts";
import * as files from "./files.ts";
import { errorText, format, inspect } from "./inspect.ts";
import { installLocale } from "./locale.ts";
import * as path from "./path.ts";
import { process } from "./process.ts";
import * as readline from "./readline.ts";
import { argumentsOf, encode, evaluate, exit, listen, random, world, write } from "./system.ts";
import { clearTimeout, runNext, runTicks, setImmediate, setInterval, setTimeout } from "./timers.ts";
import { createWriteStream } from "./write-stream.ts";

const fs = { ...files, createWriteStream };

const crypto = {
  getRandomValues: <T extends ArrayBufferView>(into: T): T => {
    random(new Uint8Array(into.buffer as ArrayBuffer, into.byteOffset, into.byteLength));
    return into;
  },
  randomBytes: (size: number): Buffer => crypto.getRandomValues(new Buffer(size)),
  createHash: (): never => {
    throw new Error("crypto.createHash is not available: import a package such as @noble/hashes.");
  },
};

/** From the task's seed, as all that is random: the engine's own numbers begin alike in every task. */
const numbers = new Uint32Array(1024);
let used = numbers.length;
Math.random = () => {
  if (used === numbers.length) {
    crypto.getRandomValues(numbers);
    used = 0;
  }
  return ((numbers[used++] as number) * 2 ** 21 + ((numbers[used++] as number) >>> 11)) / 2 ** 53;
};

installLocale();
installDates();

const performance = {
  now: readUptime,
  get timeOrigin(): number {
    return startTime();
  },
};

const modules: Readonly<Record<string, object>> = {
  fs,
  "fs/promises": fs.promises,
  process,
  path,
  readline,
  buffer: { Buffer },
  crypto,
  perf_hooks: { performance },
  os: { EOL: "\n", cpus: () => [{}], platform: () => "wasi", tmpdir: () => "/tmp" },
  util: { inspect, format, TextEncoder, TextDecoder },
  timers: { setTimeout, setInterval, setImmediate, clearTimeout, clearInterval: clearTimeout },
};

/** Node's modules by name, as far as they are here; everything else is bundled with the script. */
function require(name: string): object {
  const found = modules[name.replace(/^node:/, "")];
  if (found) return found;
  throw Object.assign(
    new Error(`Cannot find module '${name}': there is ${Object.keys(modules).join(", ")}, and what is bundled.`),
    { code: "MODULE_NOT_FOUND" },
  );
}

const given = {
  console,
  process,
  require,
  performance,
  crypto,
  Buffer,
  TextEncoder,
  TextDecoder,
  setTimeout,
  setInterval,
  setImmediate,
  clearTimeout,
  clearInterval: clearTimeout,
  clearImmediate: clearTimeout,
  global: globalThis,
  module: { exports: {} },
  exports: {},
};
for (const [name, value] of Object.entries(given)) {
  Object.defineProperty(globalThis, name, { value, writable: true, configurable: true });
}

/** Promises that were rejected and that nobody listens to. */
const rejected = new Map<unknown, unknown>();

/** Ends the task for an uncaught error, unless the script listens for such errors. */
function fail(reason: unknown): void {
  if (phase === "running" && process.emit("uncaughtException", reason)) return;
  const text = reason instanceof Error ? errorText(reason) : `Uncaught ${inspect(reason)}`;
  write(2, encode(`${text}\n`));
  process.exit(1);
}

/** The name of a module as it is known here, or its text: Node's, or a packed file. */
function moduleOf(name: string, from?: string): string {
  const own = name.replace(/^node:/, "");
  if (from !== undefined) {
    if (/^\.{0,2}\//.test(name)) return path.resolve("/", path.dirname(from), name);
    require(own);
    return own;
  }
  if (name.startsWith("/")) {
    const { calls } = world;
    const text = fs.readFileSync(name, "utf8") as string;
    world.calls = calls;
    return text;
  }
  const names = Object.keys(require(own)).filter((key) => key !== "default");
  return `const it = require("${own}"); export default it; export const { ${names.join(", ")} } = it;`;
}

let phase: "new" | "preparing" | "running" = "new";
/** Whether `beforeExit` was emitted, and no timer has run since. */
let isDrained = false;

/** Runs the script; or, as `node --prepare MODULE ...`, imports modules for the scripts to come. */
function begin(): void {
  const [, name = "", ...paths] = argumentsOf();
  phase = name === "--prepare" ? "preparing" : "running";
  world.calls = 0;
  if (phase === "running") {
    const text = fs.readFileSync(name, "utf8") as string;
    evaluate(text, name);
    // In Node, a module's promises come before its ticks, and a script's after them.
    if (!/^(import|export)[ {]/m.test(text)) runTicks();
  } else if (paths.length > 0) evaluate(paths.map((path) => `import ${JSON.stringify(path)};`).join(""), "/prepare");
}

function idle(promise?: unknown, reason?: unknown, handled?: number): number {
  if (promise !== undefined) {
    if (handled) rejected.delete(promise);
    else rejected.set(promise, reason);
    return 1;
  }
  try {
    if (phase === "new") {
      begin();
      return 1;
    }
    if (runTicks()) return 1;
    for (const [unheard, error] of rejected) {
      rejected.delete(unheard);
      if (!process.emit("unhandledRejection", error, unheard)) fail(error);
      return 1;
    }
    if (phase === "preparing") {
      if (world.calls > 0 || runNext()) exit(1);
      phase = "new";
      return 0;
    }
    if (runNext()) isDrained = false;
    else if (isDrained) process.exit();
    else {
      isDrained = true;
      process.emit("beforeExit", process.exitCode ?? 0);
    }
  } catch (reason) {
    fail(reason);
  }
  return 1;
}
listen(idle, moduleOf);
