// A Windows session under Wine, with its own registry and drive C. It reaches this machine's loopback address.
import { type ChildProcess, spawn } from "node:child_process";
import { EventEmitter, once } from "node:events";
import { copyFileSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, readlinkSync, rmSync } from "node:fs";
import { type AddressInfo, createServer, type Socket } from "node:net";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { PassThrough } from "node:stream";
import { fetchParts } from "../../../scripts/release/packages.ts";
import { PLATFORMS, type Platform } from "../../../scripts/release/platforms.ts";
import { type Program, programOf } from "../../lib/process.ts";
import { wineRoot } from "./wine-root.ts";

/** Mounts what Wine needs, in a private mount namespace, and runs the arguments in the chroot. */
const ENTER = `set -e; root=$1; home=$2; shift 2
mount -t proc proc "$root/proc"; mount --rbind /dev "$root/dev"; mount --rbind /sys "$root/sys"
mount --bind "$home" "$root/home"; mount --bind "$home/tmp" "$root/tmp"
umask 077; exec chroot "$root" /usr/bin/env -i "$@"`;

/** Without a display, windows exist but are not drawn. The agent ends with the test, and the whole session with it. */
const SESSION = String.raw`exec >>/home/wine.log 2>&1
if mkdir $WINEPREFIX; then
  wine64 reg add 'HKCU\Software\Wine\Drivers' /v Graphics /d null /f; wineserver64 -k; wineserver64 -w
fi
wineserver64 -p; wine64 wineboot
wine64 cmd /c 'Z:\home\tools\node.exe Z:\home\tools\agent.cjs '$1' >Z:\home\agent.log 2>&1'
wineserver64 -k; wineserver64 -w`;

const VARIABLES = [
  "PATH=/usr/lib/wine:/usr/bin",
  "HOME=/home",
  "USER=ada",
  "LC_ALL=C.UTF-8",
  "WINEPREFIX=/home/prefix",
  `WINEDEBUG=${process.env.WINEDEBUG ?? "-all"}`,
  "WINEDLLOVERRIDES=mscoree,mshtml,winemenubuilder.exe=",
];

export interface WindowsProcess {
  readonly pid: number;
  readonly parent: number;
  readonly name: string;
  readonly cpuMs: number;
}

export interface StartOptions {
  readonly cwd?: string | undefined;
  readonly env?: Readonly<Record<string, string>> | undefined;
  readonly input?: string | undefined;
}

interface Message {
  readonly id: number;
  readonly pid?: number;
  readonly stream?: "stdout" | "stderr";
  readonly text?: string;
  readonly code?: number;
  readonly value?: unknown;
  readonly error?: string;
}

export class Wine implements AsyncDisposable {
  /** On Linux: the session's files, and the logs of its programs. */
  readonly folder: string;
  readonly #root: string;
  readonly #messages = new EventEmitter();
  #agent: Socket | undefined;
  #ended: Promise<unknown> | undefined;
  #pid: number | undefined;
  #lastId = 0;

  private constructor(root: string) {
    this.#root = root;
    this.folder = mkdtempSync("/tmp/conun-wine-");
    mkdirSync(join(this.folder, "tmp"));
  }

  /** A new PC, on which a user has just logged in. */
  static async start(): Promise<Wine> {
    const wine = new Wine(await wineRoot());
    await wine.logIn();
    return wine;
  }

  /** The path on Linux of a path on drive C. */
  path(windowsPath: string): string {
    return join(this.folder, "prefix", "drive_c", ...windowsPath.split("\\").slice(1));
  }

  #command(...words: readonly string[]): string[] {
    return ["--mount", "sh", "-c", ENTER, "sh", this.#root, this.folder, ...VARIABLES, ...words];
  }

  /** Starts the session, and with it the programs that start at login. */
  async logIn(): Promise<void> {
    const parts = await fetchParts(PLATFORMS.find(({ name }) => name === "win-x64") as Platform, () => {});
    const tools = join(this.folder, "tools");
    mkdirSync(tools, { recursive: true });
    copyFileSync(parts.node, join(tools, "node.exe"));
    copyFileSync(String(parts.koffi), join(tools, "koffi.node"));
    for (const file of ["agent.cjs", "probes.cjs"]) copyFileSync(join(import.meta.dirname, file), join(tools, file));
    const server = createServer().listen(0, "127.0.0.1");
    await once(server, "listening");
    const { port } = server.address() as AddressInfo;
    const session = spawn("unshare", this.#command("dash", "-c", SESSION, "sh", String(port)), {
      stdio: "ignore",
      detached: true,
    });
    this.#pid = session.pid;
    this.#ended = once(session, "exit");
    const failed = this.#ended.then(() => Promise.reject(new Error(`Wine has ended: see ${this.folder}`)));
    const [agent] = (await Promise.race([once(server, "connection"), failed])) as [Socket];
    server.close();
    this.#agent = agent.on("error", () => {});
    createInterface({ input: agent }).on("line", (line) => {
      const message = JSON.parse(line) as Message;
      this.#messages.emit(String(message.id), message);
    });
  }

  /** Ends every process at once, as a power cut does. */
  async switchOff(): Promise<void> {
    this.#agent?.destroy();
    await this.#ended;
  }

  #send(order: object, listener: (message: Message) => void): number {
    const id = ++this.#lastId;
    this.#messages.on(String(id), listener);
    this.#agent?.write(`${JSON.stringify({ id, ...order })}\n`);
    return id;
  }

  /** Starts a Windows program. Any signal ends it at once, as Task Manager does. */
  start([file = "", ...args]: readonly string[], options: StartOptions = {}): Program {
    const child = Object.assign(new EventEmitter(), { stdout: new PassThrough(), stderr: new PassThrough(), pid: 0 });
    const id = this.#send({ file, args, ...options }, ({ pid, stream, text, code }) => {
      if (pid !== undefined) child.pid = pid;
      if (stream !== undefined) child[stream].write(text);
      if (code !== undefined) setImmediate(() => child.emit("close", code, null));
    });
    const kill = (): unknown => this.#agent?.write(`${JSON.stringify({ id })}\n`);
    const process = Object.assign(child, { kill }) as unknown as ChildProcess;
    return programOf(process, { name: `program-${id}`, folder: this.folder });
  }

  /** Runs a program that must succeed. */
  async run(words: readonly string[], options?: StartOptions): Promise<Program> {
    const program = this.start(words, options);
    if ((await program.ended) !== 0) throw new Error(`${words.join(" ")} has failed:\n${program.out}${program.log}`);
    return program;
  }

  /** Calls a function of probes.cjs. */
  probe<T = unknown>(probe: string, ...args: readonly unknown[]): Promise<T> {
    return new Promise((resolve, reject) => {
      this.#send({ probe, args }, ({ value, error }) => (error ? reject(new Error(error)) : resolve(value as T)));
    });
  }

  /** What Wine has printed, as `WINEDEBUG` asks for. */
  debugLog(): string {
    return ["wine.log", "agent.log"].map((name) => readFileSync(join(this.folder, name), "utf8")).join("");
  }

  /** The ids on Linux of all the session's processes, Wine's own among them. They share a mount namespace. */
  linuxPids(): number[] {
    const namespaceOf = (pid: unknown): string | undefined => {
      try {
        return readlinkSync(`/proc/${pid}/ns/mnt`);
      } catch {
        return undefined; // It has ended, or is no process.
      }
    };
    const own = namespaceOf(this.#pid);
    return readdirSync("/proc")
      .map(Number)
      .filter((pid) => pid > 0 && namespaceOf(pid) === own);
  }

  /** The processes of CONUN's executable. */
  async processes(): Promise<WindowsProcess[]> {
    return (await this.probe<WindowsProcess[]>("processes")).filter(({ name }) => /^conun/i.test(name));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.switchOff();
    rmSync(this.folder, { recursive: true, force: true });
  }
}
