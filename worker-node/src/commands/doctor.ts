import { exitCode } from "@conun/sdk";
import { loadAgain } from "../config/load.ts";
import { chainChecks } from "../doctor/chain.ts";
import { type Check, type CheckResult, failed } from "../doctor/check.ts";
import { containersCheck } from "../doctor/containers.ts";
import { coordinatorCheck } from "../doctor/coordinator.ts";
import { groupsCheck, hubsCheck } from "../doctor/hubs.ts";
import { idleCheck } from "../doctor/idle.ts";
import { localChecks } from "../doctor/local.ts";
import { poolCheck } from "../doctor/pool.ts";
import { sleepCheck } from "../doctor/sleep.ts";
import { storageChecks } from "../doctor/storage.ts";
import { windowsKeysCheck } from "../doctor/windows-keys.ts";
import { readNodeRecord } from "../fleet/public/node-record.ts";
import { readStatus } from "../services/status/status-file.ts";
import { type CommandContext, networkOf } from "./context.ts";
import { modeOf } from "./join-public.ts";
import { labChecks, speaksOfLab } from "./lab-shown.ts";
import { hasOperator } from "./operator.ts";

export interface DoctorOptions {
  /** For a machine that only watches. */
  readonly watch?: boolean;
  /** Runs a container on each GPU. */
  readonly gpu?: boolean;
}

/** Checks everything that a worker needs, or a watcher. Returns the exit code: 0 unless a check failed. */
export async function doctorCommand(context: CommandContext, options: DoctorOptions): Promise<number> {
  const { loaded, out, signal } = context;
  const results: CheckResult[] = [];
  for (const check of await checksOf(context, options)) {
    signal.throwIfAborted();
    results.push(...(await run(check)));
  }
  const summary = countsOf(results);
  const shown = speaksOfLab(context, readStatus(loaded.stateDir)) ? labChecks(results) : results;
  const { ok, warn, fail } = countsOf(shown);
  const last = `${ok} ok, ${warn} with warnings, ${fail} failed`;
  out.result({ ...summary, checks: results }, [...shown.map(line), "", last].join("\n"));
  return summary.fail > 0 ? exitCode.unexpected : exitCode.ok;
}

function countsOf(results: readonly CheckResult[]): Record<CheckResult["level"], number> {
  const count = (level: CheckResult["level"]) => results.filter((result) => result.level === level).length;
  return { ok: count("ok"), warn: count("warn"), fail: count("fail") };
}

async function checksOf(
  context: CommandContext,
  { watch = false, gpu = false }: DoctorOptions,
): Promise<readonly Check[]> {
  const { loaded, signal } = context;
  const node = hasOperator(loaded) ? undefined : readNodeRecord(loaded.stateDir);
  if (node !== undefined) {
    const { config } = loadAgain(loaded, { "run.mode": modeOf(loaded, node) });
    const machine = [windowsKeysCheck(loaded), poolCheck(loaded, signal), idleCheck(config), sleepCheck(config)];
    return [...machine, coordinatorCheck(node, signal)];
  }
  const local = [
    ...localChecks(loaded, watch),
    windowsKeysCheck(loaded),
    poolCheck(loaded, signal),
    ...(watch ? [] : [idleCheck(loaded.config)]),
    sleepCheck(loaded.config),
    containersCheck(loaded, gpu),
    hubsCheck(loaded.config),
    groupsCheck(loaded.config),
  ];
  try {
    const network = await networkOf(loaded, context);
    return [
      ...local,
      ...chainChecks(loaded, network, { watch, signal }),
      ...storageChecks(loaded.config, network, signal),
    ];
  } catch (error) {
    return [...local, { name: "network", run: async () => [failed("network", error)] }];
  }
}

async function run(check: Check): Promise<readonly CheckResult[]> {
  try {
    return await check.run();
  } catch (error) {
    return [failed(check.name, error)];
  }
}

function line({ level, name, detail, todo }: CheckResult): string {
  const head = `${level.padEnd(4)}  ${name}: ${detail}`;
  return todo === undefined ? head : `${head}\n        -> ${todo}`;
}
