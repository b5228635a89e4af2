import { type Address, getDefender, getOwnerOf, LOCAL_CHAIN_ID, NOBODY } from "@conun/sdk";
import type { NetworkDefinition } from "@conun/sdk/internal/node";
import { ratesOf } from "@conun/sdk/protocol";
import { networkResolver } from "../chain/resolvers.ts";
import type { LoadedConfig } from "../config/load.ts";
import { workerError } from "../errors.ts";
import { type CommandContext, networkOf, reading } from "./context.ts";
import { hasOperator, operatorAddress } from "./operator.ts";

export interface StaysOnOption {
  /** The owner's statement that the machine is not switched off. `--yes` does not imply it. */
  readonly staysOn?: boolean | undefined;
}

const FLEET_FIRST =
  "On a personal computer, join a fleet instead of staking: conun-worker join URL. A fleet's node needs no stake, and can be switched off at any time. Stake only if this machine stays on.";

export function hasDisplay(): boolean {
  const { DISPLAY, WAYLAND_DISPLAY } = process.env;
  return process.platform !== "linux" || Boolean(DISPLAY || WAYLAND_DISPLAY);
}

/** Whether somebody sits at this machine, and so may switch it off. */
const isHomePc = ({ config }: LoadedConfig): boolean => config.run.mode === "auto" || hasDisplay();

/** The chain of `conun dev`, where nothing can be lost. */
const isPractice = ({ deployment: { chainId, exchange }, money }: NetworkDefinition): boolean =>
  chainId === LOCAL_CHAIN_ID && exchange === undefined && ratesOf(chainId, money).playMoney;

/** Tells the owner of a home PC about fleets, ahead of any advice to stake. */
export function offerFleet({ loaded, out }: CommandContext): void {
  if (isHomePc(loaded) && loaded.config.network !== "local") out.note(FLEET_FIRST);
}

/**
 * Keeps a home PC from its first stake, unless it stays on or its owner has a defender.
 *
 * @param options.owner Undefined while it is not known.
 * @throws WorkerError `MAY_BE_SWITCHED_OFF`.
 */
export async function requireStaysOn(
  context: CommandContext,
  { owner, staysOn }: StaysOnOption & { readonly owner?: Address | undefined },
): Promise<void> {
  const { loaded, signal } = context;
  if (staysOn || !isHomePc(loaded) || isPractice(await networkOf(loaded, context))) return;
  const mayStake = await reading(context, async (client) => {
    const operator = hasOperator(loaded) ? await operatorAddress(loaded) : undefined;
    if (operator !== undefined && (await getOwnerOf(client, { operator, signal })) !== undefined) return true;
    if (owner === undefined || networkResolver(client.deployment) === undefined) return false;
    return (await getDefender(client, { owner, signal })) !== NOBODY;
  });
  if (mayStake) return;
  throw workerError(
    "MAY_BE_SWITCHED_OFF",
    "This looks like a personal computer. Switching it off while its results are open can cost stake, even if they are right.",
  );
}
