// Gives each simulated process its own view of `process`: id, environment, working folder, streams, signals and exit.
import fs from "node:fs";
import os from "node:os";
import { Readable, Writable } from "node:stream";
import { currentProcess, isSimulatedPid, livingProcesses, type SimulatedProcess } from "./process.ts";
import { replaceMethod } from "./replace.ts";

const STREAMS = { 1: "out", 2: "log" } as const;
const FATAL_EVENTS: readonly unknown[] = ["uncaughtException", "unhandledRejection"];
const isOwnEvent = (name: unknown): boolean => name === "exit" || String(name).startsWith("SIG");

/** @param make Is called once for each process that reads the property. */
function replaceProperty(name: keyof typeof process, make: (owner: SimulatedProcess) => unknown): void {
  const made = new WeakMap<SimulatedProcess, unknown>();
  const { get, value } = Object.getOwnPropertyDescriptor(process, name) as PropertyDescriptor;
  Object.defineProperty(process, name, {
    get() {
      const owner = currentProcess();
      if (owner === undefined) return get?.() ?? value;
      if (!made.has(owner)) made.set(owner, make(owner));
      return made.get(owner);
    },
  });
}

function replaceStreams(): void {
  // Commands ask the system what kind of file their output is.
  const fd = fs.openSync(os.devNull, "w");
  const outputOf = (stream: "out" | "log") => (owner: SimulatedProcess) => {
    const write = (chunk: Buffer, _encoding: string, done: () => void): void => {
      owner.print(stream, chunk.toString());
      done();
    };
    return Object.assign(new Writable({ write }), { fd });
  };
  replaceProperty("stdout", outputOf("out"));
  replaceProperty("stderr", outputOf("log"));
  replaceProperty(
    "stdin",
    ({ stdin, options }) => stdin ?? Readable.from([Buffer.from(options.input ?? "")], { objectMode: false }),
  );
  // Logs are written straight to the descriptor.
  replaceMethod(fs, "writeSync", (owner, original, descriptor: number, text: string) => {
    if (descriptor !== 1 && descriptor !== 2) return original();
    owner.print(STREAMS[descriptor], String(text));
    return Buffer.byteLength(text);
  });
}

function replaceEvents(): void {
  for (const method of ["on", "once", "off", "addListener", "removeListener"] as const) {
    replaceMethod(process, method, (owner, original, name: string, listener: () => void) => {
      if (!isOwnEvent(name)) return original();
      owner.events[method](name, listener);
      return process;
    });
  }
  replaceMethod(process, "emit", (owner, original, name: string, error: unknown) => {
    if (!FATAL_EVENTS.includes(name)) return original();
    owner.crash(error);
    return true;
  });
  replaceMethod(process, "exit", (owner, _original, code = 0) => {
    owner.exit(code);
    throw new Error("The process has exited.");
  });
  replaceMethod(process, "kill", (_owner, original, pid: number, signal: NodeJS.Signals | 0 = "SIGTERM") => {
    const target = isSimulatedPid(pid) ? livingProcesses().get(pid) : undefined;
    if (target === undefined) return original();
    if (signal !== 0) target.signal(signal);
    return true;
  });
}

export function replaceProcessGlobals(): void {
  replaceProperty("pid", ({ pid }) => pid);
  replaceProperty("env", ({ options }) => ({ ...options.env }));
  replaceMethod(process, "cwd", ({ options }) => options.cwd ?? options.folder);
  replaceMethod(os, "homedir", ({ options }) => options.env.HOME);
  // A worker that believes itself idle collects all garbage, which here is that of all processes.
  replaceMethod(process, "cpuUsage", () => ({ user: Number.MAX_SAFE_INTEGER, system: 0 }));
  replaceStreams();
  replaceEvents();
}
