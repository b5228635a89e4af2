import { rm } from "node:fs/promises";
import type { CommandContext } from "../../commands/context.ts";
import { readJoinCode, writeJoinCode } from "../../fleet/join-code.ts";
import { savedCodeFile } from "../../fleet/saved-code.ts";
import { writeWhole } from "../../store/whole-file.ts";
import type { Asked } from "../requests.ts";
import { start, stop, uninstall } from "./run.ts";

/** Makes this machine a seat, by a hub's code or by the whole line that a terminal takes. */
export async function join(context: CommandContext, { line, withMachine }: Asked<"join">): Promise<void> {
  const code = readJoinCode(/conun:\/\/\S+/.exec(line)?.[0] ?? line);
  await stop(context);
  await writeWhole(savedCodeFile(), Buffer.from(`${writeJoinCode(code)}\n`));
  await start(context, { withMachine });
}

export async function leave(context: CommandContext): Promise<void> {
  await stop(context);
  await uninstall(context);
  await rm(savedCodeFile(), { force: true });
}
