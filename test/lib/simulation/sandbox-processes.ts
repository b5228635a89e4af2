// Hands the sandbox processes that our programs start to the simulated machine on which they run.
import childProcess, { type SpawnOptions } from "node:child_process";
import { EventEmitter } from "node:events";
import { Duplex, PassThrough } from "node:stream";
import { FrameParser, frameOf, greeting } from "../../../vm/src/pool/frames.ts";
import { executorCommand } from "../../../vm/src/pool/isolation.ts";
import type { Executor } from "../../../vm/src/pool/process.ts";
import { Machine } from "./machine.ts";
import { currentProcess } from "./process.ts";
import { SANDBOX_FOLDER } from "./sandbox.ts";

/** For the pools of a test's own code. */
const TEST_MACHINE = new Machine();
/** Higher than any process id of Linux, so that no real process gets its priority. */
const NO_PID = 2 ** 23 - 1;
const UNREFERENCED = { ref: () => undefined, unref: () => undefined };

/** What `ExecutorProcess` uses of a child process. */
function childOf(executor: Executor): EventEmitter {
  const child = new EventEmitter();
  const parser = new FrameParser();
  const reply = (frame: Uint8Array): unknown => executor.gone || stream.push(frame);
  const stream: Duplex = new Duplex({
    read: () => undefined,
    write(chunk: Uint8Array, _encoding, done) {
      parser.push(chunk);
      const request = parser.next();
      if (request !== undefined) {
        executor.ask(frameOf(request.kind, request.payload), Number.POSITIVE_INFINITY).then(
          ({ kind, payload }) => reply(frameOf(kind, payload)),
          (error: unknown) => executor.gone || child.emit("error", error),
        );
      }
      done();
    },
  });
  void executor.start().then(() => reply(greeting()));
  void executor.ended.then(() => child.emit("close", null, "SIGKILL"));
  // A pool that cannot suspend a process starts its task again.
  const kill = (signal: NodeJS.Signals): boolean => {
    if (signal === "SIGKILL") executor.kill();
    return signal === "SIGKILL";
  };
  const stdio = [null, null, null, ...[stream, new PassThrough()].map((pipe) => Object.assign(pipe, UNREFERENCED))];
  return Object.assign(child, UNREFERENCED, { pid: NO_PID, stdio, kill });
}

export function simulateSandboxProcesses(): void {
  const { spawn } = childProcess;
  const { isolation, args } = executorCommand(1);
  const entry = args.at(-2);
  const replaced = (file: string, args: string[], options: SpawnOptions) => {
    // The real sandbox runs in the temporary folder itself; pools make an empty one.
    const isOfPool = Array.isArray(args) && args.at(-2) === entry && options.cwd !== SANDBOX_FOLDER;
    if (!isOfPool) return spawn(file, args, options);
    const machine = currentProcess()?.options ?? TEST_MACHINE;
    return childOf(machine.spawn({ file, args, env: {}, isolation }));
  };
  childProcess.spawn = replaced as typeof spawn;
}
