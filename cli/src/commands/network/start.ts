import { findEngines, findFolders, type Logger, openFolder, startMember } from "@conun/network-node";
import { untilAborted } from "@conun/worker-node/cli";
import { cliError } from "../../errors.ts";
import type { Context } from "../../globals.ts";
import { serveEngine } from "../../local/engines.ts";
import { guard } from "../../local/guard.ts";
import { startTogether } from "../../local/together.ts";
import { pairs } from "../../output/output.ts";

function loggerOf({ out }: Context, name: string): Logger {
  const note: Logger["info"] = (message, fields) =>
    out.note(`${name}: ${message}${fields === undefined ? "" : ` ${JSON.stringify(fields)}`}`);
  return { debug: () => undefined, info: note, warn: note };
}

/** `conun network start [FOLDER]`: runs the members whose folders are there, until it is interrupted. */
export async function startCommand(context: Context, path: string | undefined): Promise<void> {
  const { signal } = context;
  const folders = await Promise.all((await findFolders(path ?? ".")).map(openFolder));
  if (folders.length === 0) throw cliError("USAGE", `There is no member's folder in ${path ?? "this folder"}.`);
  const engines = await findEngines();
  await using stage = new AsyncDisposableStack();
  try {
    const starts = folders.map((folder) => (signal: AbortSignal) => {
      const logger = loggerOf(context, folder.settings.name);
      return startMember({ folder, engines, guard, appRoute: serveEngine, logger, signal });
    });
    const members = await startTogether(stage, signal, starts);
    await Promise.all(members.map((member) => member.founded(signal)));
    const rows = members.map(({ folder, url }) => [folder.settings.name, url] as const);
    context.out.result({ ok: true, members: rows.map(([name, url]) => ({ name, url })) }, pairs(rows));
    await untilAborted(signal);
  } catch (error) {
    if (!signal.aborted) throw error; // interrupted while it started: that is an end like any other
  }
}
