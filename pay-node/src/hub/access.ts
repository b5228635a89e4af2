/** Who may ask what: a device by the secret that it shares with the hub, a wallet by a signature that holds for a while. */
import { type Address, chainError, type Hex, sameAddress, silenceOf } from "@conun/sdk";
import { abortable } from "@conun/sdk/internal";
import { accessMessage, isSignedBy, type Message, proofOf } from "@conun/sdk/internal/pay";
import { PayContract, payError } from "@conun/sdk/pay";
import { MAX_GAS } from "../gas-limit.ts";
import { isSameTag } from "./key.ts";
import { type Asker, type HubParts, secretWith } from "./parts.ts";
import type { PurseRow, TillRow } from "./rows.ts";
import { isPurse } from "./watcher.ts";

const WALLET = /^Wallet (0x[0-9a-f]{40}) (\d{1,12}) (0x(?:[0-9a-f]{2})+)$/i;
/** Seconds ahead that a wallet's signature may hold. */
const LONGEST_SECONDS = 3_600;
const ERC1271 = ["function isValidSignature(bytes32, bytes) view returns (bytes4)"];
const VALID = "0x1626ba7e".padEnd(66, "0");

/** By its key, or as a contract (ERC-1271). */
export async function hasSigned({ client, signal }: HubParts, account: Address, message: Message, signature: Hex) {
  if (signature.length === 132 && isSignedBy(account, message, signature)) return true;
  const data = new PayContract(client, account, ERC1271).encode("isValidSignature", [message.digest, signature]);
  const asked = client.provider.call({ to: account, data, gasLimit: MAX_GAS });
  return abortable(asked, signal).then(
    (answer) => answer.startsWith(VALID),
    (cause: unknown) => {
      signal.throwIfAborted();
      const error = chainError(cause, "Checking a signature");
      if (silenceOf(error) !== undefined) throw error;
      return false;
    },
  );
}

/** @throws ConunError `PAY_DENIED`. */
export async function requireWallet(hub: HubParts, account: Address, { authorization }: Asker): Promise<void> {
  const [, named, time, signature = "0x"] = WALLET.exec(authorization) ?? [];
  const left = Number(time) - hub.settings.now() / 1000;
  if (sameAddress(named, account) && left > 0 && left <= LONGEST_SECONDS) {
    const message = accessMessage(hub.venue, hub.address, account, Number(time));
    if (await hasSigned(hub, account, message, signature as Hex)) return;
  }
  throw payError("PAY_DENIED", "The request lacks a signature, still valid, of whom this is for.");
}

/** Whether a request that {@link requireOwner} has accepted came from the device, and not from its wallet. */
export const isDevice = ({ authorization }: Asker): boolean => authorization.startsWith("Device ");

/** The purse or till itself, or its payer or merchant. @throws ConunError `PAY_DENIED`. */
export async function requireOwner(hub: HubParts, row: PurseRow | TillRow, asker: Asker): Promise<void> {
  const proof = proofOf(secretWith(hub, row), asker.path, asker.body);
  if (isSameTag(asker.authorization.replace(/^Device /, ""), proof)) return;
  await requireWallet(hub, isPurse(row) ? row.channel.payer : row.line.merchant, asker);
}
