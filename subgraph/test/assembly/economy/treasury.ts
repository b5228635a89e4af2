// The treasury's mapping with its struct taken apart: `gnd test` cannot write events that hold structs.
import { ethereum } from "@graphprotocol/graph-ts";
import { BudgetOpened } from "../../../generated/Treasury/Treasury";
import { handleBudgetOpened } from "../../../src/economy/treasury";
import { group } from "../structs";

export * from "../../../src/economy/treasury";

export function handleFlatBudgetOpened(event: ethereum.Event): void {
  group(event, 1, 7, "budget");
  handleBudgetOpened(changetype<BudgetOpened>(event));
}
