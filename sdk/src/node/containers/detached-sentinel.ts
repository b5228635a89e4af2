import { closeSync } from "node:fs";
import { Socket } from "node:net";
import type { KernelFile } from "./kernel-file.ts";
import { type Pipe, readWaiting } from "./pipes.ts";
import { hasStopSignal, killGroup, type Sentinel, statusOf, writeSentinelScript } from "./sentinel.ts";
import { runInShell, shellCommand, shellVariables } from "./shell.ts";

/** The descriptor on which the sentinel reports. The script must close it for every process that could outlive the sentinel. */
export const REPORT_DESCRIPTOR = 9;
/** The exit code of a sentinel whose script was never reached. */
const NOT_STARTED = 127;

interface Start {
  /** A command that replaces itself with its arguments. */
  readonly prefix: readonly string[];
  readonly script: string;
  readonly cwd: string;
  readonly env: NodeJS.ProcessEnv;
  /** Descriptors of this process, which the sentinel gets in this order, for reading or for writing. */
  readonly descriptors: readonly (readonly ["<" | ">", number])[];
  /** The sentinel closes it. */
  readonly report: Pipe;
}

/**
 * A sentinel that is cheap to start, because it is not a child of this process. It writes a line with its id to a pipe, and
 * finally one with its exit code. If the pipe closes between the two, it was killed.
 */
export class DetachedSentinel implements Sentinel {
  readonly ended: Promise<number | null>;
  readonly #descriptor: number;
  readonly #socket: Socket;
  #report = "";
  #status: KernelFile | undefined;

  /** Once this resolves, the caller may close the descriptors. */
  static async start({ prefix, script, cwd, env, descriptors, report }: Start): Promise<Sentinel> {
    const sentinel = new DetachedSentinel(report.reader);
    try {
      const reporting = `echo $$ >&${REPORT_DESCRIPTOR}\n${script}\necho $? >&${REPORT_DESCRIPTOR}`;
      const command = shellCommand(["setsid", "--fork", ...prefix, ...writeSentinelScript(cwd, reporting)]);
      const own = `/proc/${process.pid}/fd`;
      const redirections = [
        ...descriptors.map(([direction, descriptor], number) => `${number}${direction}${own}/${descriptor}`),
        `${REPORT_DESCRIPTOR}>${own}/${report.writer}`,
      ];
      // The braces make the shell itself open them, so none is opened after it has answered or died.
      await runInShell(
        `${shellCommand(["cd", cwd])} && { ${shellVariables(env)} ${command}; } ${redirections.join(" ")}`,
      );
      return sentinel;
    } finally {
      closeSync(report.writer);
    }
  }

  private constructor(descriptor: number) {
    this.#descriptor = descriptor;
    this.#socket = new Socket({ fd: descriptor, writable: false }).on("error", () => undefined);
    this.#socket.on("data", (chunk) => {
      this.#report += chunk;
    });
    this.ended = new Promise((resolve) => this.#socket.once("close", () => resolve(this.#onClose())));
  }

  wasSignalled(): boolean {
    const status = this.#openStatus();
    // A process that is gone may also have exited, so the report is read again afterwards.
    const mayBeKilled = this.#socket.destroyed || (status !== undefined && hasStopSignal(status));
    return mayBeKilled && this.#reported().length === 1;
  }

  kill(): void {
    const [pid] = this.#reported();
    if (!this.#socket.destroyed) killGroup(pid);
  }

  /** Undefined while its id is unknown. */
  #openStatus(): KernelFile | undefined {
    if (this.#status !== undefined || this.#socket.destroyed) return this.#status;
    const [pid] = this.#reported();
    this.#status = pid === undefined ? undefined : statusOf(pid);
    this.#status?.keepOpen();
    return this.#status;
  }

  #onClose(): number | null {
    this.#status?.close();
    const [pid, code = null] = this.#reported();
    if (pid === undefined) return NOT_STARTED;
    if (code === null) killGroup(pid);
    return code;
  }

  /** The numbers that it has written so far, including those that the event loop has not delivered. */
  #reported(): number[] {
    const buffer = Buffer.alloc(32);
    if (!this.#socket.destroyed) this.#report += buffer.subarray(0, readWaiting(this.#descriptor, buffer));
    return this.#report.match(/\d+/g)?.map(Number) ?? [];
  }
}
