import { execFileSync } from "node:child_process";
import { executorArguments } from "./entry.ts";
import { stackReserveOf } from "./stack-reserve.ts";

/** What keeps an executor apart, beside that a program can import nothing but the host words. */
export interface Isolation {
  /** `namespace`: an empty network namespace of its own (Linux); `none`: only Node's permission model forbids connections. */
  readonly network: "namespace" | "none";
  /** `rlimit`: the kernel refuses data beyond the cap (Linux); `engine`: the engine refuses pages beyond it. */
  readonly memory: "rlimit" | "engine";
  /** Node's permission model: no file but the executor's own code can be read, none written, no process started. */
  readonly files: "permission";
}

/** What to start. */
export interface Command {
  readonly file: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly isolation: Isolation;
}

/** MiB of data that the engine may take: for its code range and heap, and to compile programs as large as interpreters. */
const BASE_MIB = 1536;
const SHELL = "/bin/sh";
/**
 * No core files, no writing of files, a cap on data (limits that cannot be set are left), then the process itself. A
 * helper waits on descriptor 4: if that closes without a word, the pool is dead, and neither the process nor the empty
 * folder in which it runs must outlive it.
 */
const SHELL_SCRIPT = `ulimit -c 0; ulimit -f 0
( exec >/dev/null 2>&1 3>&-; read -r word <&4 || { kill -9 $$; rmdir "$PWD"; } ) &
exec 4<&-; ulimit -d "$1" 2>/dev/null; ulimit -s "$2" 2>/dev/null; shift 2; exec "$@"`;

/** KiB of stack that a process asks for, and what the engine may use of it: some eight times a deep program's budget. */
export const STACK_KIB = { process: 65_500, engine: 62_000 } as const;
/** KiB that the engine may use where a system gives no more than it does by itself. */
const PLAIN_STACK_KIB = 3900;

/**
 * Flags of the engine. Everything is compiled by the optimising compiler: the baseline compiler would run the first call
 * of every function, which for many programs is all there is. The stack is larger than the machine's call-depth budget
 * can fill. The heap has room to pin the numpy engine with checkpoints.
 */
export const ENGINE_FLAGS = ["--no-liftoff", `--stack-size=${PLAIN_STACK_KIB}`, "--max-old-space-size=1024"] as const;

/**
 * The command that starts one executor with these means on this platform.
 *
 * @param programMiB Further memory that its programs themselves take, with the files that they bring.
 */
export function executorCommand(memoryMiB: number, programMiB = 0, namespaces = namespacesWork()): Command {
  return commandOf(ENGINE_FLAGS, memoryMiB, programMiB, namespaces);
}

/** MiB that a machine can have, and that its process has for the objects of lowered programs and of snapshots. */
const MACHINE_MIB = 4096;

/**
 * The command that starts an executor for traces. Stake depends on them, so it has room for whatever a job may allow its
 * tasks; and it runs the machine's code, which soon leaves the baseline compiler behind.
 *
 * @param snapshotMiB What its traces keep.
 */
export function tracerCommand(snapshotMiB: number): Command {
  const flags = [`--stack-size=${PLAIN_STACK_KIB}`, `--max-old-space-size=${MACHINE_MIB}`];
  return commandOf(flags, MACHINE_MIB, MACHINE_MIB + snapshotMiB, namespacesWork());
}

function commandOf(engine: readonly string[], memoryMiB: number, programMiB: number, namespaces: boolean): Command {
  const flags = [
    ...engine,
    ...(stackGrows() ? [`--stack-size=${STACK_KIB.engine}`] : []),
    "--expose-gc",
    "--no-concurrent-array-buffer-sweeping",
    `--wasm-max-mem-pages=${Math.min(65_536, memoryMiB * 16)}`,
    "--permission",
    "--disallow-code-generation-from-strings",
    "--no-addons",
    "--no-warnings",
  ];
  const node = [...executorArguments(flags), String(memoryMiB)];
  if (process.platform === "win32") {
    const env = process.env.SystemRoot === undefined ? {} : { SystemRoot: process.env.SystemRoot };
    return {
      file: process.execPath,
      args: node,
      env,
      isolation: { network: "none", memory: "engine", files: "permission" },
    };
  }
  const inside = [process.execPath, ...node];
  const wrapped = namespaces ? [...UNSHARE, ...inside] : inside;
  // macOS accepts a limit on data, but does not apply it to mapped memory.
  const memory = process.platform === "darwin" ? "engine" : "rlimit";
  return {
    file: SHELL,
    args: [
      "-c",
      SHELL_SCRIPT,
      "sh",
      String((BASE_MIB + memoryMiB + programMiB) * 1024),
      String(STACK_KIB.process),
      ...wrapped,
    ],
    env: {},
    isolation: { network: namespaces ? "namespace" : "none", memory, files: "permission" },
  };
}

const UNSHARE = ["/usr/bin/unshare", "--user", "--map-current-user", "--net", "--"];
let works: boolean | undefined;

/** Whether this system lets us give a process an empty network namespace. */
export function namespacesWork(): boolean {
  if (process.platform !== "linux") return false;
  if (works === undefined) {
    try {
      const [file = "", ...args] = UNSHARE;
      execFileSync(file, [...args, "/bin/true"], { stdio: "ignore", timeout: 5000 });
      works = true;
    } catch {
      works = false;
    }
  }
  return works;
}

let grows: boolean | undefined;

/** Whether this system gives a process the stack that deep programs need. */
export function stackGrows(): boolean {
  grows ??= canHaveStack(STACK_KIB.process);
  return grows;
}

function canHaveStack(kib: number): boolean {
  try {
    if (process.platform === "win32") return stackReserveOf(process.execPath) >= kib * 1024;
    execFileSync(SHELL, ["-c", `ulimit -s ${kib}`], { stdio: "ignore", timeout: 5000 });
    return true;
  } catch {
    return false;
  }
}
