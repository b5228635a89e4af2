import { BigInt } from "@graphprotocol/graph-ts";
import { ERC20Released, EtherReleased, OwnershipTransferred } from "../../generated/OperationVault/VestingVault";
import { Vault, VaultRelease } from "../../generated/schema";
import { eventId } from "../ids";
import { log } from "../log";

/** Comes when the vault is deployed, and whenever its beneficiary hands the rest over. */
export function handleOwnershipTransferred(event: OwnershipTransferred): void {
  let vault = Vault.load(event.address);
  if (vault === null) {
    vault = new Vault(event.address);
    vault.released = BigInt.zero();
  }
  vault.beneficiary = event.params.newOwner;
  vault.save();
  log(event, "OwnershipTransferred");
}

export function handleERC20Released(event: ERC20Released): void {
  const vault = Vault.load(event.address)!;
  vault.released = vault.released.plus(event.params.amount);
  vault.save();
  const release = new VaultRelease(eventId(event));
  release.vault = vault.id;
  release.amount = event.params.amount;
  release.time = event.block.timestamp;
  release.transaction = event.transaction.hash;
  release.save();
  log(event, "ERC20Released");
}

export function handleEtherReleased(event: EtherReleased): void {
  log(event, "EtherReleased");
}
