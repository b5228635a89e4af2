import { BigInt, ethereum } from "@graphprotocol/graph-ts";
import { Budget, Payment } from "../../generated/schema";
import {
  BudgetClosed,
  BudgetOpened,
  CouncilSet,
  PaymentAnnounced,
  PaymentCancelled,
  PaymentMade,
} from "../../generated/Treasury/Treasury";
import { numberId } from "../ids";
import { log } from "../log";

const PURPOSES: string[] = ["PLATFORM", "SERVICES", "OPERATION"];

export function handleBudgetOpened(event: BudgetOpened): void {
  const opened = event.params.budget;
  const budget = new Budget(numberId(event.params.id));
  budget.number = event.params.id;
  budget.spender = opened.spender;
  budget.asset = opened.asset;
  budget.purpose = PURPOSES[opened.purpose];
  budget.opensAt = opened.from;
  budget.closesAt = opened.until;
  budget.limit = opened.limit;
  budget.spent = BigInt.zero();
  budget.save();
  log(event, "BudgetOpened");
}

export function handleBudgetClosed(event: BudgetClosed): void {
  const budget = Budget.load(numberId(event.params.id))!;
  budget.closedAt = event.block.timestamp;
  budget.save();
  log(event, "BudgetClosed");
}

export function handleCouncilSet(event: CouncilSet): void {
  log(event, "CouncilSet");
}

export function handlePaymentAnnounced(event: PaymentAnnounced): void {
  const announced = event.params;
  const budget = Budget.load(numberId(announced.budget))!;
  budget.spent = budget.spent.plus(announced.amount);
  budget.save();
  const payment = new Payment(numberId(announced.payment));
  payment.number = announced.payment;
  payment.budget = budget.id;
  payment.to = announced.to;
  payment.amount = announced.amount;
  payment.status = "ANNOUNCED";
  payment.digest = announced.digest;
  payment.hint = announced.hint;
  payment.announcedAt = event.block.timestamp;
  payment.transaction = event.transaction.hash;
  payment.save();
  log(event, "PaymentAnnounced");
}

export function handlePaymentMade(event: PaymentMade): void {
  endPayment(event.params.payment, "PAID", event);
  log(event, "PaymentMade");
}

export function handlePaymentCancelled(event: PaymentCancelled): void {
  const payment = endPayment(event.params.payment, "CANCELLED", event);
  const budget = Budget.load(payment.budget)!;
  budget.spent = budget.spent.minus(payment.amount);
  budget.save();
  log(event, "PaymentCancelled");
}

function endPayment(number: BigInt, status: string, event: ethereum.Event): Payment {
  const payment = Payment.load(numberId(number))!;
  payment.status = status;
  payment.endedAt = event.block.timestamp;
  payment.save();
  return payment;
}
