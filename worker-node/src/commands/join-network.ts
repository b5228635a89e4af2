import { existsSync } from "node:fs";
import type { Settings } from "@conun/cli-kit/internal";
import { getOwnerOf } from "@conun/sdk";
import { getDirectory } from "@conun/sdk/internal/pools";
import { createKeystore, filePassword } from "@conun/sdk/node";
import { changeConfig } from "../config/edit.ts";
import { type LoadedConfig, loadAgain } from "../config/load.ts";
import { claimFiles } from "../config/shared-home.ts";
import { allowsContainers } from "../strategy/container-policy.ts";
import { mountsText, requireNetworkPool, TRUSTS_INVITED } from "./containers.ts";
import { type CommandContext, reading } from "./context.ts";
import { initialise } from "./initialise.ts";
import { joinMachine, untilInPool } from "./join-machine.ts";
import { joinAsService } from "./join-service.ts";
import { mountEntry, withMounts } from "./mount-entries.ts";
import { hasOperator, operatorAddress } from "./operator.ts";
import { passwordBeside } from "./service-password.ts";
import {
  drawMachineStake,
  ensurePassword,
  isFunded,
  QUICK_KEYSTORE,
  stakeFromInvitation,
  termsOf,
} from "./stake-wallet.ts";
import { startCommand } from "./start.ts";
import { localState } from "./status.ts";

const DRAIN_SECONDS = 30;
/** A lab's desktops send each other images of gigabytes over a local network. */
const LAB_SHARE_MBIT = 1000;

export interface NetworkOptions {
  readonly name?: string;
  readonly containers?: boolean;
  readonly mount?: readonly string[];
  readonly service?: boolean;
}

/** Sets up a worker with an invitation, and runs it. */
export async function joinNetwork(given: CommandContext, invitation: string, options: NetworkOptions): Promise<void> {
  if (options.service) {
    const flags = [
      ...(options.containers ? ["--containers"] : []),
      ...(options.mount ?? []).map((one) => `--mount=${mountEntry(one)}`),
      ...(options.name === undefined ? [] : [`--name=${options.name}`]),
    ];
    const join = async (settings: Settings) => (await setUpInvited(given, invitation, options, settings)).context;
    return joinAsService(given, { invitation, flags, drainSeconds: DRAIN_SECONDS, join });
  }
  const { context, name } = await setUpInvited(given, invitation, options);
  if (name !== undefined && (await localState(context)).running) {
    return given.out.result({ name }, "Its worker is already running. Restart it to apply a change.");
  }
  await startCommand(context, { drainSeconds: DRAIN_SECONDS });
}

/** Makes keys and configuration, and draws gas and stake from an invitation unless the lab has a scheduler. Finished steps are skipped. */
export async function setUpInvited(
  given: CommandContext,
  invitation: string,
  options: NetworkOptions,
  settings: Settings = {},
): Promise<{ context: CommandContext; name: string | undefined }> {
  const { out } = given;
  const mounts = options.mount && (await withMounts(given.loaded, options.mount));
  const warning = await claimFiles(given.loaded, Boolean(options.containers || options.service));
  if (warning !== undefined) out.note(warning);
  const invited = withSettings(given, { network: invitation });
  const { user, stake, isForMachines } = await termsOf(invited);
  if (options.containers) await requireNetworkPool(invited);
  const key = await ensureOperator(invited.loaded);
  const machine = isForMachines
    ? await joinMachine(withSettings(invited, key), { invitation, user, name: options.name })
    : undefined;
  const context = await configure(invited, {
    ...settings,
    ...key,
    network: machine?.invitation ?? invitation,
    "containers.invited": options.containers,
    "containers.mounts": mounts,
    "stake.follow_upgrades": machine && true,
  });
  if (machine === undefined) {
    if (!(await isFunded(context))) await stakeFromInvitation(context, stake);
  } else {
    out.note("setting this machine up");
    const directory = await reading(context, (client) => getDirectory(client, context));
    if (directory?.scheduler === undefined || !directory.trusted) await drawMachineStake(context);
  }
  out.note(machine === undefined ? await nextSteps(context) : await untilInPool(context, machine));
  const { config } = context.loaded;
  if (config.containers.invited) out.note(TRUSTS_INVITED);
  else if (machine !== undefined && !allowsContainers(config)) {
    out.note("Containers are off. To run those of all invited users: conun-worker containers allow --invited");
  }
  if (mounts !== undefined) out.note(mountsText(mounts));
  return { context, name: machine?.name };
}

const withSettings = (context: CommandContext, settings: Settings): CommandContext => ({
  ...context,
  loaded: loadAgain(context.loaded, settings),
});

async function nextSteps(context: CommandContext): Promise<string> {
  const operator = await operatorAddress(context.loaded);
  const owner = await reading(context, (client) => getOwnerOf(client, { operator, signal: context.signal }));
  const allow =
    "For its container jobs, then run the `conun-worker containers allow` command that the manager is shown, and restart the worker.";
  return [
    "Set up. From now on, `conun-worker start` or `conun-worker service install` runs this worker.",
    `To work in a pool, ask its manager to run: conun pool add POOL ${owner ?? "OWNER"}`,
    ...(context.loaded.config.containers.invited ? [] : [allow]),
  ].join("\n");
}

/** Makes the operator's key unless there is one. @returns The setting with which it opens. */
async function ensureOperator(loaded: LoadedConfig): Promise<Settings> {
  const named = loaded.config.key.password_file;
  const beside = passwordBeside(loaded);
  if (!hasOperator(loaded)) {
    const isGenerated = (named ?? beside) === beside && !existsSync(beside);
    const password = filePassword(isGenerated ? await ensurePassword(beside) : (named ?? beside));
    await createKeystore(loaded.keyFile, [password], isGenerated ? QUICK_KEYSTORE : {});
  }
  return { "key.password_file": named ?? (existsSync(beside) ? beside : undefined) };
}

/** A lab's tasks write large files. The worker also looks at its free space before it takes a job. */
const LAB_DISK_GIB = 200;
/** A lab's trainings run for days. */
const LAB_TASK_HOURS = 336;

/** The file is written only now, so that a machine that was refused keeps no invitation. */
async function configure(given: CommandContext, settings: Settings): Promise<CommandContext> {
  const context = withSettings(given, { network: settings.network });
  const lab = {
    "containers.max_disk_gib": LAB_DISK_GIB,
    "containers.max_task_hours": LAB_TASK_HOURS,
    "storage.share_mbit": LAB_SHARE_MBIT,
  };
  const initial = settings["containers.invited"] ? { ...lab, ...settings } : settings;
  const { configFile, madeConfig } = await initialise(context, { password: [], settings: initial });
  if (!madeConfig) await changeConfig(configFile, settings);
  return withSettings(context, {});
}
