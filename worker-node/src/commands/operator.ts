import { existsSync } from "node:fs";
import { storedPasswords, terminalPassword } from "@conun/cli-kit/internal";
import { type Address, type Client, ConunError, failure, getOwnerOf } from "@conun/sdk";
import type { PasswordSource } from "@conun/sdk/internal/node";
import { assertKeyAllowed, connectExternalSigner, keystoreAddress, unlockKeystore } from "@conun/sdk/node";
import type { Signer } from "ethers";
import type { LoadedConfig } from "../config/load.ts";
import { workerError } from "../errors.ts";
import { remembered } from "../remembered.ts";
import { insteadOfNewKey } from "./key-advice.ts";

/** Name of the systemd credential with the password of the operator's key. */
const CREDENTIAL = "conun-worker";

/** Where the password of the operator's key comes from: file, systemd credential, terminal. */
export function operatorPassword({ config }: LoadedConfig): PasswordSource[] {
  const asked = terminalPassword("Password of the operator's key");
  return [...storedPasswords(config.key.password_file, CREDENTIAL), ...asked];
}

/** The error for a machine without an operator's key. `otherwise` is what helps without one. */
export function keyMissing(loaded: LoadedConfig, otherwise?: string): Error {
  const { keyFile } = loaded;
  return failure("KEYSTORE_MISSING", `There is no operator's key at ${keyFile}.`, {
    hint:
      insteadOfNewKey(loaded) ??
      `Make one with \`conun-worker init\`, name the right file with --key${otherwise ? `, or ${otherwise}` : ""}.`,
  });
}

/** Whether there is an operator's key: in its file, or behind an external signer. */
export function hasOperator({ config, keyFile }: LoadedConfig): boolean {
  return config.key.signer !== undefined || existsSync(keyFile);
}

/** Addresses that were found: some have to be asked for. */
const found = new WeakMap<LoadedConfig, Promise<Address>>();

export function operatorAddress(loaded: LoadedConfig): Promise<Address> {
  const { signer } = loaded.config.key;
  return remembered(found, loaded, async () => {
    if (signer === undefined) return keystoreAddress(loaded.keyFile, operatorPassword(loaded));
    return (await externalOperator(loaded, signer)).getAddress();
  });
}

/** Whom an operator works for. Throws OPERATOR_UNKNOWN. */
export async function requireOwner(client: Client, operator: Address, signal: AbortSignal): Promise<Address> {
  const owner = await getOwnerOf(client, { operator, signal });
  if (owner !== undefined) return owner;
  throw workerError("OPERATOR_UNKNOWN", `No owner has authorised the operator ${operator}.`, {
    hint: "Name an owner with --owner, or have it authorised: conun-worker init --owner ADDRESS.",
  });
}

/** Opens the operator's key, or connects to the external signer that has it. */
export async function unlockOperator(loaded: LoadedConfig, chainId: number, signal?: AbortSignal): Promise<Signer> {
  const { signer } = loaded.config.key;
  if (!hasOperator(loaded)) throw keyMissing(loaded);
  const operator = await (signer === undefined ? unlockOperatorKey(loaded) : externalOperator(loaded, signer, signal));
  assertKeyAllowed(await operator.getAddress(), chainId);
  return operator;
}

/** Opens the operator's keystore. A wrong password is reported with its file, which may be that of the user's wallet. */
export async function unlockOperatorKey(loaded: LoadedConfig): Promise<Signer> {
  const file = loaded.config.key.password_file;
  return unlockKeystore(loaded.keyFile, operatorPassword(loaded)).catch((error: unknown) => {
    if (file === undefined || !(error instanceof ConunError) || error.code !== "PASSWORD_WRONG") throw error;
    const hint = `It was read from ${file}. CONUN_PASSWORD_FILE and --password-file override key.password_file.`;
    throw failure(error.code, error.message, { hint });
  });
}

function externalOperator({ config }: LoadedConfig, url: string, signal?: AbortSignal) {
  return connectExternalSigner(url, { account: config.key.account as Address | undefined, signal });
}
