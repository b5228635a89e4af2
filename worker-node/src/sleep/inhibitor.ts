import { spawn } from "node:child_process";
import type { Words } from "../installation/commands.ts";

/** A lock that keeps the machine from sleeping. It ends with this process at the latest. */
export interface Inhibitor {
  /** Resolves with true when the lock is held, and with false if it has ended before. */
  readonly granted: Promise<boolean>;
  /** Resolves with the system's reason when the lock was refused or has ended. */
  readonly ended: Promise<string>;
  release(): void;
}

/**
 * Takes a lock through a command that holds it while it echoes its input, such as `systemd-inhibit cat`. The echo shows
 * that the lock is held, and the command ends with its input, even if the worker is killed.
 */
export function inhibitWith([program, ...args]: Words): Inhibitor {
  // Without a terminal, it neither asks for a password nor gets the worker's Ctrl-C.
  const child = spawn(program, args, { detached: true });
  const granted = Promise.withResolvers<boolean>();
  const ended = Promise.withResolvers<string>();
  let complaint = "";
  child.stdout.once("data", () => granted.resolve(true));
  child.stderr.on("data", (text: Buffer) => (complaint += text));
  child.on("error", ({ message }) => ended.resolve(message));
  child.on("close", () => ended.resolve(complaint.trim() || `${program} has ended`));
  void ended.promise.then(() => granted.resolve(false));
  child.stdin.on("error", () => undefined).write("\n");
  return {
    granted: granted.promise,
    ended: ended.promise,
    release: () => {
      child.stdin.end();
      // It may still wait for the system's answer.
      child.kill();
    },
  };
}
