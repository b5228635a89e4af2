import { Address, BigInt } from "@graphprotocol/graph-ts";
import { Purchase, Sale, SaleRefund } from "../../generated/schema";
import {
  Bought,
  Claimed,
  Collected,
  EIP712DomainChanged,
  ListingSet,
  PermitsRevoked,
  Refunded,
  SignerSet,
  SuccessorSet,
  UnsoldReleased,
} from "../../generated/TokenSale/TokenSale";
import { eventId } from "../ids";
import { log } from "../log";

function saleOf(address: Address): Sale {
  const known = Sale.load(address);
  if (known !== null) return known;
  const sale = new Sale(address);
  sale.raised = BigInt.zero();
  sale.sold = BigInt.zero();
  return sale;
}

/** Comes when the sale is deployed, and whenever somebody else permits purchases. */
export function handleSignerSet(event: SignerSet): void {
  saleOf(event.address).save();
  log(event, "SignerSet");
}

export function handleBought(event: Bought): void {
  const bought = event.params;
  const sale = saleOf(event.address);
  sale.raised = sale.raised.plus(bought.usd);
  sale.sold = sale.sold.plus(bought.con);
  sale.save();
  const purchase = new Purchase(eventId(event));
  purchase.sale = sale.id;
  purchase.buyer = bought.buyer;
  purchase.region = bought.region;
  purchase.asset = bought.asset;
  purchase.paid = bought.paid;
  purchase.usd = bought.usd;
  purchase.con = bought.con;
  purchase.time = event.block.timestamp;
  purchase.transaction = event.transaction.hash;
  purchase.save();
  log(event, "Bought");
}

export function handleRefunded(event: Refunded): void {
  const refund = new SaleRefund(eventId(event));
  refund.sale = event.address;
  refund.buyer = event.params.buyer;
  refund.asset = event.params.asset;
  refund.amount = event.params.amount;
  refund.time = event.block.timestamp;
  refund.transaction = event.transaction.hash;
  refund.save();
  log(event, "Refunded");
}

export function handleListingSet(event: ListingSet): void {
  const sale = saleOf(event.address);
  sale.listing = event.params.time;
  sale.save();
  log(event, "ListingSet");
}

export function handleUnsoldReleased(event: UnsoldReleased): void {
  const sale = saleOf(event.address);
  sale.unsold = event.params.con;
  sale.save();
  log(event, "UnsoldReleased");
}

export function handleSuccessorSet(event: SuccessorSet): void {
  const sale = saleOf(event.address);
  sale.successor = event.params.successor;
  sale.save();
  log(event, "SuccessorSet");
}

export function handlePermitsRevoked(event: PermitsRevoked): void {
  log(event, "PermitsRevoked");
}

export function handleClaimed(event: Claimed): void {
  log(event, "Claimed");
}

export function handleCollected(event: Collected): void {
  log(event, "Collected");
}

export function handleSaleDomainChanged(event: EIP712DomainChanged): void {
  log(event, "EIP712DomainChanged");
}
