import { createHash, createHmac } from "node:crypto";
import { hostname } from "node:os";
import { setTimeout as sleep } from "node:timers/promises";
import { type Address, failure, getOwnerOf, isPoolMember, sameAddress } from "@conun/sdk";
import { withoutCredentials } from "@conun/sdk/internal";
import { getNetworkPool, joinAsMachine, MACHINE_NAME } from "@conun/sdk/internal/pools";
import { filePassword, unlockKeystore } from "@conun/sdk/node";
import { workerError } from "../errors.ts";
import { type CommandContext, reading } from "./context.ts";
import { unlockOperator } from "./operator.ts";
import { ensureStakeWallet, stakeWalletOf } from "./stake-wallet.ts";

const POOL_WAIT = { tries: 60, ms: 500 } as const;

export interface JoinedMachine {
  readonly name: string;
  readonly owner: Address;
  /** This machine's own. It ends when the machine is removed, and cannot admit another one. */
  readonly invitation: string;
}

function nameOf(chosen: string | undefined): string {
  const name = (chosen ?? hostname().split(".")[0] ?? "").normalize();
  if (MACHINE_NAME.test(name) && !name.startsWith("0x")) return name;
  if (chosen === undefined) return "machine";
  throw workerError(
    "USAGE",
    '--name takes up to 64 letters, digits, dots, hyphens and underscores, and no "0x" first.',
  );
}

/** Takes a place of an invitation for machines. Repeating it changes nothing, except for a new `name`. */
export async function joinMachine(
  context: CommandContext,
  given: { readonly invitation: string; readonly user: string; readonly name: string | undefined },
): Promise<JoinedMachine> {
  const { loaded, signal } = context;
  const naming = { name: nameOf(given.name), isNameChosen: given.name !== undefined };
  const address = await ensureStakeWallet(loaded);
  const { wallet, walletPasswordFile } = stakeWalletOf(loaded);
  const owner = await unlockKeystore(wallet, [filePassword(walletPasswordFile)]);
  // Derived, so that a repeated join does not lock out the worker that is running.
  const secret = createHmac("sha256", owner.privateKey).update(given.invitation).digest("hex").slice(0, 40);
  const hash = createHash("sha256").update(secret).digest("hex");
  const name = await reading(context, async (client) => {
    const operator = await unlockOperator(loaded, client.chainId, signal);
    const employer = await getOwnerOf(client, { operator: (await operator.getAddress()) as Address, signal });
    if (employer !== undefined && !sameAddress(employer, address)) {
      throw workerError("USAGE", `This worker already works with the stake of ${employer}.`, {
        hint: "Have the administrator add that address with `conun pool add`, and run `conun-worker containers allow --invited`.",
      });
    }
    return joinAsMachine(client, { ...naming, user: given.user, hash, owner, operator, signal });
  });
  if (name === undefined) throw failure("QUOTA_EXCEEDED", "Machines can join only while the network is closed.");
  return { name, owner: address, invitation: `${withoutCredentials(given.invitation)}/invite/${secret}` };
}

/** Waits until a validator has added the machine to the pool. @returns What to tell its owner. */
export function untilInPool(context: CommandContext, { name, owner }: JoinedMachine): Promise<string> {
  const { signal } = context;
  return reading(context, async (client) => {
    for (let tries = 0; tries < POOL_WAIT.tries; tries++) {
      const pool = await getNetworkPool(client, signal);
      if (pool !== undefined && (await isPoolMember(client, { pool: pool.id, owner, signal }))) {
        return `This machine has joined the pool ${pool.name} as ${name}.`;
      }
      await sleep(POOL_WAIT.ms, undefined, { signal });
    }
    return `This machine has joined as ${name}. It enters the pool once the validator that manages the pool is running.`;
  });
}
