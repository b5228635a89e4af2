import { homedir } from "node:os";
import { launch } from "../installation/commands.ts";
import { thisProgram } from "../installation/program.ts";
import { environmentOf } from "../installation/service/environment.ts";
import { keepRunning } from "../installation/service/keeper.ts";
import { readNote } from "../installation/service/note.ts";
import { notesFolder, serviceFor } from "../installation/service/services.ts";
import { lockOperator } from "../store/lock.ts";
import { hasOwnWindow } from "../windows/console.ts";
import type { CommandContext } from "./context.ts";

/** Runs the worker as a service that was installed, and again when it fails. */
export async function serviceRun(
  context: CommandContext,
  { untilClosed = false, alone = false }: { readonly untilClosed?: boolean; readonly alone?: boolean },
): Promise<number | undefined> {
  if (!untilClosed && hasOwnWindow()) {
    // The window that a login has opened closes only with its process.
    await launch([...thisProgram().command, ...process.argv.slice(2)], process.env, homedir());
    return undefined;
  }
  const { environment = {}, drainSeconds = 30 } = (alone ? undefined : readNote(serviceFor({}))) ?? {};
  if (!untilClosed) {
    Object.assign(process.env, environment, environmentOf(context.loaded));
    const [program, ...first] = thisProgram().command;
    const worker = [program, ...first, "service", "run", "--until-closed"] as const;
    const folder = alone ? context.loaded.stateDir : notesFolder();
    const lock = lockOperator(folder, "keeper");
    return keepRunning(alone ? [...worker, "--alone"] : worker, folder, context.signal).finally(() => lock.release());
  }
  const signal = AbortSignal.any([context.signal, endOfInput()]);
  // Not for the process above, which only waits.
  const { startCommand } = await import("./start.ts");
  await startCommand({ ...context, signal }, { drainSeconds });
  process.stdin.destroy();
  return undefined;
}

function endOfInput(): AbortSignal {
  const abort = new AbortController();
  process.stdin.once("end", () => abort.abort()).resume();
  return abort.signal;
}
