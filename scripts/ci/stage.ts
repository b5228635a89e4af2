// Runs one stage of CI in the repository's root: `stage.ts NAME MINUTES COMMAND [ARGUMENT ...]`. It stops the command at
// the deadline, prints its time, and leaves the result in results/NAME.json of the working folder.
import { spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { main } from "../lib/main.ts";
import { ROOT } from "../lib/workspace.ts";
import { reapGroup, signalGroup } from "../suites/process-group.ts";
import { type Counts, parseCounts, stageLine, writeResult } from "./results.ts";

/** Time for the command to stop what it has started. */
const GRACE_MS = 10_000;

await main(async () => {
  const [name = "", minutes, command = "", ...args] = process.argv.slice(2);
  const began = Date.now();
  const child = spawn(command, args, { cwd: ROOT, stdio: ["ignore", "pipe", "pipe"], detached: true });
  const say = (line: string): boolean => process.stdout.write(`[${name}] ${line}\n`);
  let counts: Counts = { passed: 0, failed: 0, skipped: 0 };
  let problem: string | undefined;
  for (const input of [child.stdout, child.stderr]) {
    createInterface({ input }).on("line", (line) => {
      counts = parseCounts(line) ?? counts;
      say(line);
    });
  }
  const stop = async (reason: string): Promise<void> => {
    problem = reason;
    signalGroup(child.pid, "SIGTERM");
    await reapGroup(child.pid, GRACE_MS);
    // A process outside of the group may still hold the pipes.
    for (const pipe of [child.stdout, child.stderr]) pipe.destroy();
  };
  const deadline = setTimeout(stop, Number(minutes) * 60_000, `exceeded its deadline of ${minutes} min`);
  for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => stop("was interrupted"));
  child.on("error", ({ message }) => say(message));
  const code = await new Promise((resolve) => child.on("close", (exit, signal) => resolve(exit ?? signal)));
  clearTimeout(deadline);
  if (code !== 0) problem ??= `exited with ${code}`;
  if (problem !== undefined) say(problem);
  const failed = Math.max(counts.failed, problem === undefined ? 0 : 1);
  const result = { ...counts, failed, name, began, seconds: Math.round((Date.now() - began) / 1000) };
  writeResult(result);
  process.stdout.write(`${stageLine(result)}\n`);
  return failed === 0 ? 0 : 1;
});
