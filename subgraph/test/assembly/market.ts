// The market's mapping with its structs taken apart: `gnd test` cannot write events that hold structs.
import { ethereum } from "@graphprotocol/graph-ts";
import { JobPosted, OutputShown, TermsSet } from "../../generated/JobMarket/JobMarket";
import { handleJobPosted, handleOutputShown, handleTermsSet } from "../../src/market";
import { group, insertEmpty } from "./structs";

export * from "../../src/market";

export function handleFlatJobPosted(event: ethereum.Event): void {
  group(event, 10, 3, "limits");
  group(event, 3, 27, "spec");
  handleJobPosted(changetype<JobPosted>(event));
}

export function handleFlatOutputShown(event: ethereum.Event): void {
  insertEmpty(event, 5, "shown");
  handleOutputShown(changetype<OutputShown>(event));
}

export function handleFlatTermsSet(event: ethereum.Event): void {
  group(event, 1, 5, "values");
  handleTermsSet(changetype<TermsSet>(event));
}
