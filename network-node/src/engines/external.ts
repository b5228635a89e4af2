// A member's side of engines that others run: script.ts is theirs, and says how they talk.
import { existsSync } from "node:fs";
import { readFile, rm } from "node:fs/promises";
import { setTimeout as sleep } from "node:timers/promises";
import { writePrivate } from "@conun/sdk/internal/node";
import { networkError } from "../errors.ts";
import { dataPath, type MemberFolder } from "../folder/folder.ts";
import type { Logger } from "../log.ts";
import { ENGINES, type EngineName } from "./find.ts";
import { type EngineProcess, STOP_MS, untilWorks } from "./process.ts";

const LOOK_MS = 500;
/** After so long it says what it waits for. */
const PATIENCE_MS = 10_000;

const filesOf = (folder: MemberFolder, name: string) => (state: "asked" | "taken" | "stop" | "ended") =>
  dataPath(folder, "run", `${name}.${state}`);

async function end(folder: MemberFolder, name: string): Promise<void> {
  const file = filesOf(folder, name);
  await rm(file("asked"), { force: true });
  if (!existsSync(file("taken"))) return;
  await writePrivate(file("stop"), "", true);
  for (let waited = 0; existsSync(file("taken")) && waited < 1.5 * STOP_MS; waited += LOOK_MS) await sleep(LOOK_MS);
}

/** Ends engines that a member has left behind when it was killed. */
export async function endExternal(folder: MemberFolder): Promise<void> {
  for (const name of Object.keys(ENGINES).reverse()) await end(folder, name);
}

/** Has an engine's script run it with these arguments. */
export function askExternal(
  folder: MemberFolder,
  args: readonly string[],
  { name, logger, signal }: { readonly name: EngineName; readonly logger: Logger; readonly signal: AbortSignal },
): EngineProcess {
  const file = filesOf(folder, name);
  let isStopped = false;
  const asking = (async () => {
    await end(folder, name);
    await Promise.all([file("stop"), file("ended")].map((path) => rm(path, { force: true })));
    await writePrivate(file("asked"), args.map((word) => `${word}\n`).join(""), true);
  })();
  const watch = async (): Promise<string> => {
    await asking;
    for (let waited = 0; !existsSync(file("ended")); waited += LOOK_MS) {
      if (signal.aborted && existsSync(file("asked"))) await stop();
      if (isStopped) return "stopped";
      if (waited === PATIENCE_MS && existsSync(file("asked"))) logger.warn(`waiting for ${name}: start its container`);
      await sleep(LOOK_MS);
    }
    return `exit code ${(await readFile(file("ended"), "utf8")).trim()}`;
  };
  const stop = async (): Promise<void> => {
    await asking.then(() => end(folder, name)).catch(() => undefined);
    isStopped = true;
  };
  const hint = `Read its log: docker compose logs ${name}`;
  const ended = watch()
    .catch((error: Error) => error.message)
    .then((how) => networkError("ENGINE_FAILED", `${name} has ended (${how}).`, { hint }));
  return { ended, until: untilWorks(ended), stop: () => stop().then(async () => void (await ended)) };
}
