import { existsSync, realpathSync } from "node:fs";
import { findFolders, foldersNamed, openFolder } from "@conun/network-node/internal";
import { described, perform, workerError } from "@conun/worker-node/internal";
import { cliError } from "../../../errors.ts";
import type { Context } from "../../../globals.ts";
import { COMMAND } from "../../../name.ts";
import { argumentText } from "../../../output/words.ts";
import { validatorUnit } from "./manager.ts";
import { folderInUnit } from "./unit.ts";

/** `conun network stop [FOLDER]`. A network's name will do, also after its folder was deleted. */
export async function stopCommand({ out, dryRun }: Context, given: string | undefined): Promise<void> {
  const paths = given === undefined ? await foldersNamed().catch(() => []) : await findFolders(given);
  const folders = await Promise.all(paths.map(openFolder));
  const [network = given, ...others] = new Set(folders.map(({ genesis }) => genesis.name));
  if (network === undefined || others.length > 0) {
    const found = network === undefined ? "There is no validator folder here." : "There are several networks here.";
    throw cliError("USAGE", found, { hint: `Name the network or its folder: ${COMMAND} network stop NAME` });
  }
  const unit = validatorUnit(network);
  const text = await unit.current();
  if (text === undefined) {
    throw workerError("SERVICE_UNAVAILABLE", `This user has no service ${unit.name}.`, {
      hint: "Run this as the user who installed it. Stop a validator that runs in a terminal with Ctrl-C.",
    });
  }
  const installed = folderInUnit(text);
  const isMeant = folders.some(({ path }) => `${realpathSync(path)}/`.startsWith(`${installed}/`));
  if (installed !== undefined && folders.length > 0 && !isMeant && existsSync(installed)) {
    throw cliError("USAGE", `The service ${unit.name} runs another folder.`, {
      hint: `To stop it: ${COMMAND} network stop ${argumentText(installed)}`,
    });
  }
  const steps = [...unit.stop(), ...unit.remove()];
  if (dryRun) return out.result({ ok: true, dryRun, unit: unit.name }, described(steps));
  await perform(steps, unit.env);
  out.result(
    { ok: true, unit: unit.name },
    [
      `The service ${unit.name} is stopped and removed. Keys, chain and stored data stay in the validator's folder.`,
      `To resume: ${COMMAND} network start ${argumentText(installed ?? network)} --service`,
    ].join("\n"),
  );
}
