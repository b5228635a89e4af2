import { existsSync } from "node:fs";
import { withoutCredentials } from "@conun/sdk/internal";
import { requirePrivate } from "@conun/sdk/internal/node";
import { insteadOfNewKey } from "../commands/key-advice.ts";
import { hasOperator, operatorAddress, unlockOperatorKey } from "../commands/operator.ts";
import type { LoadedConfig } from "../config/load.ts";
import { sharedFiles } from "../config/shared-home.ts";
import { leftOpen } from "../services/status/left-open.ts";
import { readStatus } from "../services/status/status-file.ts";
import { isLocked, lockHolder } from "../store/lock.ts";
import { type Check, type CheckResult, fail, ok, warn } from "./check.ts";
import { stateChecks } from "./state.ts";

/** Windows has a check of its own for that. */
const PRIVATE = process.platform === "win32" ? "" : ", readable by its owner alone";

/** Checks of files: nothing is asked over the network. */
export function localChecks(loaded: LoadedConfig, watch: boolean): readonly Check[] {
  return [
    { name: "config", run: async () => config(loaded) },
    { name: "key", run: () => key(loaded) },
    { name: "password", run: () => password(loaded) },
    { name: "folders", run: async () => folders(loaded) },
    ...stateChecks(loaded),
    { name: "worker", run: () => running(loaded, watch) },
  ];
}

function config({ file, strangers, removedKeys }: LoadedConfig): CheckResult[] {
  const where = file === undefined ? "no file, defaults only" : file;
  const rest = strangers.map((name) =>
    warn("config", `${name} is set, but the worker has no such setting`, "Correct its name or unset it."),
  );
  const removed = removedKeys.map((key) =>
    warn("config", `${key} is no longer a setting, and has no effect`, `Remove it from ${file}.`),
  );
  return [ok("config", where), ...removed, ...rest];
}

function folders(loaded: LoadedConfig): CheckResult[] {
  const shared = sharedFiles(loaded);
  return shared === undefined ? [] : [warn("folders", shared.problem, shared.fix)];
}

async function key(loaded: LoadedConfig): Promise<CheckResult[]> {
  const { keyFile, config } = loaded;
  if (!hasOperator(loaded)) {
    return [
      fail("key", `there is none at ${keyFile}`, insteadOfNewKey(loaded) ?? "Create it with `conun-worker init`."),
    ];
  }
  const operator = await operatorAddress(loaded);
  if (config.key.signer !== undefined)
    return [ok("key", `${operator}, with the signer at ${withoutCredentials(config.key.signer)}`)];
  return [ok("key", `${operator} in ${keyFile}${PRIVATE}`)];
}

async function password(loaded: LoadedConfig): Promise<CheckResult[]> {
  const { password_file: file, signer } = loaded.config.key;
  if (signer !== undefined) return [ok("password", "none: the signer asks for what it needs")];
  if (file === undefined) {
    const given =
      process.env.CREDENTIALS_DIRECTORY === undefined ? "asked for at the terminal" : "a systemd credential";
    return [ok("password", given)];
  }
  if (!existsSync(file)) return [fail("password", `there is no file ${file}`, "Correct key.password_file.")];
  await requirePrivate(file);
  if (hasOperator(loaded)) await unlockOperatorKey(loaded);
  return [ok("password", `in ${file}${PRIVATE}`)];
}

async function running(loaded: LoadedConfig, watch: boolean): Promise<CheckResult[]> {
  const { lockDir } = loaded;
  if (!hasOperator(loaded)) return [];
  const operator = await operatorAddress(loaded);
  if (!isLocked(lockDir, operator)) {
    const status = readStatus(loaded.stateDir);
    const detail = ["does not run", ...(status === undefined ? [] : leftOpen(status))].join("; ");
    return [warn("worker", detail, `conun-worker ${watch ? "watch" : "start"}`)];
  }
  return [ok("worker", `runs as process ${lockHolder(lockDir, operator) ?? "unknown"}`)];
}
