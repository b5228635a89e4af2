import { type Address, sameAddress } from "@conun/sdk";
import { cliError } from "../errors.ts";

/** Names and addresses of the network's own contracts: none of them gives back CON that is just sent to it. */
export function contractsOf(deployment: object): [name: string, address: string][] {
  const { deployer: _, vaults, ...contracts } = deployment as Readonly<Record<string, unknown>>;
  // The members' and the treasury's contracts hold CON, and spend it by votes.
  const all = Object.entries({ ...contracts, ...Object(vaults), members: undefined, treasury: undefined });
  return all.filter((entry): entry is [string, string] => typeof entry[1] === "string");
}

/** Refuses those. */
export function requireReceiver(deployment: object, to: Address): void {
  const found = contractsOf(deployment).find(([, at]) => sameAddress(at, to));
  if (found === undefined) return;
  throw cliError("USAGE", `${to} is the network's contract "${found[0]}": CON sent there would be lost.`, {
    hint: "Give the address of an account.",
  });
}
